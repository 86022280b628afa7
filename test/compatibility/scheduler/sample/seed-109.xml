<cib validate-with="pacemaker-3.9" crm_feature_set="3.0.10" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-46">
        <nvpair id="cib-bootstrap-options-nv-43" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-44" name="startup-fencing" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-45" name="start-failure-is-fatal" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="ha2"/>
    </nodes>
    <resources>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc2-set-17">
          <nvpair id="rsc2-nv-14" name="ip" value="ip-3"/>
          <nvpair id="rsc2-nv-15" name="state" value="state-3"/>
          <nvpair id="rsc2-nv-16" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-22">
          <nvpair id="rsc2-nv-18" name="priority" value="10"/>
          <nvpair id="rsc2-nv-19" name="critical" value="false"/>
          <nvpair id="rsc2-nv-20" name="allow-migrate" value="true"/>
          <nvpair id="rsc2-nv-21" name="multiple-active" value="block"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-12" name="monitor" interval="10s" on-fail="ignore"/>
          <op id="rsc2-start-13" name="start" interval="0s"/>
        </operations>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_dummy">
        <operations>
          <op id="fencer-monitor-3" name="monitor" interval="10s" timeout="20s"/>
          <op id="fencer-monitor-4" name="monitor" interval="60" timeout="20s"/>
          <op id="fencer-stop-5" name="stop" interval="0" on-fail="block"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc3-set-27">
          <nvpair id="rsc3-nv-25" name="state" value="state-3"/>
          <nvpair id="rsc3-nv-26" name="options" value="options-2"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-29">
          <nvpair id="rsc3-nv-28" name="multiple-active" value="stop_only"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-23" name="monitor" interval="30s" on-fail="stop"/>
          <op id="rsc3-start-24" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="systemd" type="httpd">
        <meta_attributes id="rsc1-set-11">
          <nvpair id="rsc1-nv-9" name="priority" value="1"/>
          <nvpair id="rsc1-nv-10" name="multiple-active" value="stop_unexpected"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-6" name="monitor" interval="20s"/>
          <op id="rsc1-monitor-7" name="monitor" interval="60s" enabled="false"/>
          <op id="rsc1-start-8" name="start" interval="0s" timeout="40"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-30" rsc="rsc3">
        <rule id="rule-33" score="-200">
          <expression id="expr-31" attribute="absent" operation="eq" value="cluster"/>
          <expression id="expr-32" attribute="#uname" operation="ne" value="ha2"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-34" rsc="rsc1">
        <rule id="rule-36" score="100">
          <expression id="expr-35" attribute="#cluster-name" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-38" node="node1" score="150">
        <resource_set id="set-37">
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_location>
      <rsc_order id="ord-39" first="rsc3" then="rsc1" symmetrical="false" then-action="start" require-all="false"/>
      <rsc_order id="ord-40" first="rsc3" then="rsc1" symmetrical="false" first-action="start" then-action="start"/>
      <rsc_order id="ord-41" first="rsc3" then="rsc1" kind="Serialize" symmetrical="false" first-action="stop" then-action="start" require-all="false"/>
      <rsc_ticket id="tic-42" rsc="rsc2" ticket="ticketB" loss-policy="fence"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults-set-2">
        <nvpair id="op-defaults-nv-1" name="timeout" value="30s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="3:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;3:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="3c3d53476d173a2dc7aaad0d7bbc8619"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_start_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_20000" operation_key="rsc1_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="622efa23d2e16b5ad4338787db7f8a4e"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="3f31399815594b36dff5800b39b15fe1"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fencer_monitor_10000" operation_key="fencer_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="12" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="fencer_monitor_60000" operation_key="fencer_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="15:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;15:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="15" rc-code="0" op-status="0" interval="60000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="true" standby="true" last-granted="1699996000"/>
    </tickets>
  </status>
</cib>
