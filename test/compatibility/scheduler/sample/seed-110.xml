<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-48">
        <nvpair id="cib-bootstrap-options-nv-47" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc3-set-24">
          <nvpair id="rsc3-nv-22" name="state" value="state-3"/>
          <nvpair id="rsc3-nv-23" name="options" value="options-1"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-26">
          <nvpair id="rsc3-nv-25" name="failure-timeout" value="5min"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-21" name="monitor" interval="30s" on-fail="block"/>
        </operations>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_ipmilan">
        <operations>
          <op id="fencer-monitor-4" name="monitor" interval="20"/>
          <op id="fencer-start-5" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-8" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-13">
          <nvpair id="rsc1-nv-10" name="target-role" value="Started"/>
          <nvpair id="rsc1-nv-11" name="multiple-active" value="stop_unexpected"/>
          <nvpair id="rsc1-nv-12" name="failure-timeout" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-6" name="monitor" interval="10" on-fail="restart"/>
          <op id="rsc1-stop-7" name="stop" interval="0" timeout="20s" on-fail="fence"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-17">
          <nvpair id="rsc2-nv-15" name="state" value="state-3"/>
          <nvpair id="rsc2-nv-16" name="device" value="device-2"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-20">
          <nvpair id="rsc2-nv-18" name="multiple-active" value="stop_only"/>
          <nvpair id="rsc2-nv-19" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-stop-14" name="stop" interval="0s" timeout="40"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-27" rsc="fencer" node="ha1" score="-INFINITY" resource-discovery="exclusive"/>
      <rsc_location id="loc-28" rsc="fencer" node="node2" score="0"/>
      <rsc_location id="loc-29" rsc="rsc1" node="ha1" score="0" resource-discovery="exclusive"/>
      <rsc_location id="loc-30" rsc="rsc1" node="node2" score="-10"/>
      <rsc_location id="loc-31" rsc="rsc2">
        <rule id="rule-34" score="-200">
          <date_expression id="expr-32" operation="in_range" start="2023-11-13 22:13:20Z">
            <duration id="dur-33" years="2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="loc-35" rsc="rsc3">
        <rule id="rule-37" score="INFINITY">
          <expression id="expr-36" attribute="#uname" operation="not_defined"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-38" rsc="rsc2" with-rsc="rsc3" score="INFINITY"/>
      <rsc_colocation id="col-39" rsc="rsc3" with-rsc="rsc1" score="20"/>
      <rsc_colocation id="col-41" score="5">
        <resource_set id="set-40">
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-42" first="rsc3" then="rsc2"/>
      <rsc_order id="ord-43" first="rsc1" then="rsc2"/>
      <rsc_order id="ord-44" first="rsc3" then="rsc1"/>
      <rsc_order id="ord-46" kind="Optional">
        <resource_set id="set-45" sequential="true">
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-3">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="0"/>
        <nvpair id="rsc-defaults-nv-2" name="is-managed" value="true"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="5cd7173aaeb2263e46e1f4a0a1c3f518"/>
            <lrm_rsc_op id="rsc3_monitor_30000" operation_key="rsc3_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="0d451ced8ffad00b619d41b16fce1023"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="99021398e1a8ed2f0bce9195766eea68"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="896d66810466180cfb4fe0c658f8bc91"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="5cd7173aaeb2263e46e1f4a0a1c3f518"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="99021398e1a8ed2f0bce9195766eea68"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="13" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="96a90cb9bf4dea92ef43cab64156d85f"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="896d66810466180cfb4fe0c658f8bc91"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
