<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-29">
        <nvpair id="cib-bootstrap-options-nv-25" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-26" name="remove-after-stop" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-27" name="node-health-strategy" value="none"/>
        <nvpair id="cib-bootstrap-options-nv-28" name="node-health-green" value="0"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-node1-set-31">
          <nvpair id="nodes-node1-nv-30" name="site" value="b"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-34">
          <nvpair id="nodes-ha2-nv-32" name="site" value="a"/>
          <nvpair id="nodes-ha2-nv-33" name="#health-disk" value="-10"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="systemd" type="httpd">
        <meta_attributes id="rsc1-set-7">
          <nvpair id="rsc1-nv-6" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-5" name="monitor" interval="20s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc2-set-11">
          <nvpair id="rsc2-nv-10" name="state" value="state-1"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-13">
          <nvpair id="rsc2-nv-12" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-8" name="monitor" interval="30s"/>
          <op id="rsc2-stop-9" name="stop" interval="0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-15" score="200">
        <resource_set id="set-14" sequential="true" score="10">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-17" kind="Mandatory">
        <resource_set id="set-16" sequential="false">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults-set-4" score="5">
        <rule id="rule-2" score="10" boolean-op="and">
          <op_expression id="expr-1" name="monitor"/>
        </rule>
        <nvpair id="op-defaults-nv-3" name="on-fail" value="stop"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-22">
          <nvpair id="status-1-nv-18" name="pingd" value="0"/>
          <nvpair id="status-1-nv-19" name="#health-disk" value="-10"/>
          <nvpair id="status-1-nv-20" name="fail-count-rsc1#start_0" value="INFINITY"/>
          <nvpair id="status-1-nv-21" name="last-failure-rsc1#start_0" value="1699999936"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:1;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="12" rc-code="1" op-status="2" interval="0" last-rc-change="1699999936" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_last_failure_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:1;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="12" rc-code="1" op-status="2" interval="0" last-rc-change="1699999936" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="true" crmd="offline" join="down" expected="down">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-24">
          <nvpair id="status-uuid2-nv-23" name="#health-cpu" value="-10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_start_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;3:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_20000" operation_key="rsc1_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:190;4:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha2" call-id="4" rc-code="190" op-status="0" interval="20000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="rsc1_monitor_77000" operation_key="rsc1_monitor_77000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="5" rc-code="0" op-status="0" interval="77000" last-rc-change="1699999940" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
            <lrm_rsc_op id="rsc2_monitor_30000" operation_key="rsc2_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="11" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="25c2de3be40f1ebe63726c0ceeb1f4c8"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
