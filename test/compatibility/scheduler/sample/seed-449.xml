<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-25">
        <nvpair id="cib-bootstrap-options-nv-19" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-20" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-21" name="stop-orphan-resources" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-22" name="remove-after-stop" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-23" name="shutdown-lock" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-24" name="node-health-strategy" value="only-green"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1">
        <instance_attributes id="nodes-node1-set-27">
          <nvpair id="nodes-node1-nv-26" name="#health-disk" value="-10"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc2" class="systemd" type="httpd">
        <meta_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-8" name="multiple-active" value="stop_unexpected"/>
          <nvpair id="rsc2-nv-9" name="failure-timeout" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-6" name="monitor" interval="20"/>
          <op id="rsc2-stop-7" name="stop" interval="0s" on-fail="fence"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-5">
          <nvpair id="rsc1-nv-4" name="options" value="options-3"/>
        </instance_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="20s" on-fail="ignore"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-11" rsc="rsc2" with-rsc="rsc1" score="-INFINITY"/>
      <rsc_colocation id="col-12" rsc="rsc1" with-rsc="rsc2" score="-100"/>
      <rsc_colocation id="col-13" rsc="rsc1" with-rsc="rsc2" score="0"/>
      <rsc_order id="ord-14" first="rsc2" then="rsc1"/>
      <rsc_order id="ord-15" first="rsc2" then="rsc1"/>
      <rsc_order id="ord-16" first="rsc2" then="rsc1"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults-set-2">
        <nvpair id="op-defaults-nv-1" name="timeout" value="30s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-18">
          <nvpair id="status-uuid1-nv-17" name="#health-cpu" value="red"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_start_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_20000" operation_key="rsc2_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;16:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="16" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
            <lrm_rsc_op id="rsc1_monitor_20000" operation_key="rsc1_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="607d86953cc85b6eb267ce5d4593ea6e"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
