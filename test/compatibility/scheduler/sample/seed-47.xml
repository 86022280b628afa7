<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="0" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-53">
        <nvpair id="cib-bootstrap-options-nv-48" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-49" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-50" name="stop-all-resources" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-51" name="stop-orphan-resources" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-52" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1">
        <instance_attributes id="nodes-node1-set-56">
          <nvpair id="nodes-node1-nv-54" name="site" value="a"/>
          <nvpair id="nodes-node1-nv-55" name="rack" value="10"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc2-set-20">
          <nvpair id="rsc2-nv-18" name="options" value="options-1"/>
          <nvpair id="rsc2-nv-19" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-23">
          <nvpair id="rsc2-nv-21" name="allow-migrate" value="true"/>
          <nvpair id="rsc2-nv-22" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-17" name="monitor" interval="10" timeout="90s"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="cln1-set-35">
          <nvpair id="cln1-nv-32" name="resource-stickiness" value="INFINITY"/>
          <nvpair id="cln1-nv-33" name="interleave" value="true"/>
          <nvpair id="cln1-nv-34" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="cln1p-set-28">
            <nvpair id="cln1p-nv-25" name="ip" value="ip-1"/>
            <nvpair id="cln1p-nv-26" name="state" value="state-2"/>
            <nvpair id="cln1p-nv-27" name="device" value="device-3"/>
          </instance_attributes>
          <meta_attributes id="cln1p-set-31">
            <nvpair id="cln1p-nv-29" name="multiple-active" value="stop_start"/>
            <nvpair id="cln1p-nv-30" name="failure-timeout" value="1h"/>
          </meta_attributes>
          <operations>
            <op id="cln1p-stop-24" name="stop" interval="0s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc1" class="lsb" type="tool">
        <meta_attributes id="rsc1-set-16">
          <nvpair id="rsc1-nv-13" name="target-role" value="Stopped"/>
          <nvpair id="rsc1-nv-14" name="allow-migrate" value="true"/>
          <nvpair id="rsc1-nv-15" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-11" name="monitor" interval="10"/>
          <op id="rsc1-stop-12" name="stop" interval="0" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_dummy">
        <operations>
          <op id="fencer-monitor-9" name="monitor" interval="20s" timeout="20s"/>
          <op id="fencer-start-10" name="start" interval="0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-36" rsc="rsc1" node="node1" score="1"/>
      <rsc_location id="loc-37" rsc="rsc1" node="node2" score="10"/>
      <rsc_location id="loc-38" rsc="fencer" node="node1" score="-INFINITY"/>
      <rsc_location id="loc-39" rsc="fencer" node="node2" score="150"/>
      <rsc_location id="loc-40" rsc="rsc2">
        <rule id="rule-42" score="1" boolean-op="and">
          <date_expression id="expr-41" operation="gt" start="2023-11-15 22:13:20Z"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-45" score="5">
        <resource_set id="set-43" sequential="true">
          <resource_ref id="rsc2"/>
        </resource_set>
        <resource_set id="set-44">
          <resource_ref id="rsc1"/>
          <resource_ref id="cln1"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-4" score="5">
        <rule id="rule-2" score="0" boolean-op="and">
          <date_expression id="expr-1" operation="lt" end="2023-11-14 22:14:20Z"/>
        </rule>
        <nvpair id="rsc-defaults-nv-3" name="target-role" value="Stopped"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-8" score="10">
        <rule id="rule-6" score="INFINITY" boolean-op="and">
          <rsc_expression id="expr-5" type="Dummy"/>
        </rule>
        <nvpair id="op-defaults-nv-7" name="enabled" value="false"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-47">
          <nvpair id="status-uuid1-nv-46" name="pingd" value="100"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="5182e28594fc5a6b227e497583d12f89"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="10000" op-digest="66b84fb4dfbcaff39f854bae8f8b7e76"/>
          </lrm_resource>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;3:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="782bd1ce2052210312c892ea8aeadd31"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="10000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fencer_monitor_20000" operation_key="fencer_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="20000" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" op-digest="782bd1ce2052210312c892ea8aeadd31"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="7" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
