<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-46">
        <nvpair id="cib-bootstrap-options-nv-43" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-44" name="stonith-action" value="off"/>
        <nvpair id="cib-bootstrap-options-nv-45" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1">
        <instance_attributes id="nodes-node1-set-48">
          <nvpair id="nodes-node1-nv-47" name="site" value="a"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="ha2"/>
    </nodes>
    <resources>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-15">
          <nvpair id="rsc2-nv-14" name="state" value="state-1"/>
        </instance_attributes>
        <instance_attributes id="rsc2-set-17">
          <rule id="rule-19" score="5">
            <date_expression id="expr-18" operation="gt" start="2023-11-14 22:14:20Z"/>
          </rule>
          <nvpair id="rsc2-nv-16" name="ruled" value="yes"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-13" name="monitor" interval="10" timeout="90s" on-fail="block"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-12">
          <nvpair id="rsc1-nv-11" name="state" value="state-2"/>
        </instance_attributes>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_dummy">
        <operations>
          <op id="fencer-monitor-9" name="monitor" interval="10s"/>
          <op id="fencer-stop-10" name="stop" interval="0"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-20" rsc="rsc1" resource-discovery="always">
        <rule id="rule-22" score="3">
          <expression id="expr-21" attribute="absent" operation="eq" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-23" rsc="rsc1">
        <rule id="rule-25" score="-10">
          <expression id="expr-24" attribute="#cluster-name" operation="ne" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-26" rsc="rsc2" with-rsc="rsc1" score="INFINITY"/>
      <rsc_colocation id="col-27" rsc="rsc1" with-rsc="rsc2" score="1"/>
      <rsc_order id="ord-28" first="rsc2" then="rsc1" symmetrical="false"/>
      <rsc_order id="ord-29" first="rsc2" then="rsc1"/>
      <rsc_order id="ord-30" first="rsc2" then="rsc1" score="0"/>
      <rsc_order id="ord-31" first="rsc2" then="rsc1" symmetrical="false"/>
      <rsc_ticket id="tic-32" rsc="rsc2" ticket="ticketB" loss-policy="demote"/>
      <rsc_ticket id="tic-33" rsc="rsc1" ticket="ticketA" loss-policy="demote"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="0"/>
      </meta_attributes>
      <meta_attributes id="rsc-defaults-set-6" score="13">
        <rule id="rule-4" score="10" boolean-op="and">
          <rsc_expression id="expr-3" class="systemd" provider="pacemaker"/>
        </rule>
        <nvpair id="rsc-defaults-nv-5" name="target-role" value="Stopped"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-8">
        <nvpair id="op-defaults-nv-7" name="timeout" value="30s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-39">
          <nvpair id="status-uuid1-nv-34" name="pingd" value="100"/>
          <nvpair id="status-uuid1-nv-35" name="fail-count-rsc2#start_0" value="INFINITY"/>
          <nvpair id="status-uuid1-nv-36" name="last-failure-rsc2#start_0" value="1699996000"/>
          <nvpair id="status-uuid1-nv-37" name="fail-count-fencer#monitor_10000" value="2"/>
          <nvpair id="status-uuid1-nv-38" name="last-failure-fencer#monitor_10000" value="1699999971"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;8:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="8" rc-code="1" op-status="0" interval="0" last-rc-change="1699996000" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
            <lrm_rsc_op id="rsc2_last_failure_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;8:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="8" rc-code="1" op-status="0" interval="0" last-rc-change="1699996000" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fencer_last_failure_0" operation_key="fencer_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:5;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="12" rc-code="5" op-status="0" interval="10000" last-rc-change="1699999971" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="fencer_monitor_10000" operation_key="fencer_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:5;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="12" rc-code="5" op-status="0" interval="10000" last-rc-change="1699999971" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-42">
          <nvpair id="status-uuid2-nv-40" name="fail-count-rsc2#monitor_10000" value="1"/>
          <nvpair id="status-uuid2-nv-41" name="last-failure-rsc2#monitor_10000" value="1699999700"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999900" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fencer_monitor_10000" operation_key="fencer_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999910" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="true" standby="false" last-granted="1699996000"/>
      <ticket_state id="ticketA" granted="true" standby="false"/>
    </tickets>
  </status>
</cib>
