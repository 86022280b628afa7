<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-46">
        <nvpair id="cib-bootstrap-options-nv-43" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-44" name="node-health-strategy" value="only-green"/>
        <nvpair id="cib-bootstrap-options-nv-45" name="node-health-base" value="0"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-node1-set-50">
          <nvpair id="nodes-node1-nv-47" name="site" value="b"/>
          <nvpair id="nodes-node1-nv-48" name="rack" value="10"/>
          <nvpair id="nodes-node1-nv-49" name="weight" value="20"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="node2">
        <instance_attributes id="nodes-node2-set-55">
          <nvpair id="nodes-node2-nv-51" name="site" value="b"/>
          <nvpair id="nodes-node2-nv-52" name="rack" value="2"/>
          <nvpair id="nodes-node2-nv-53" name="weight" value="-50"/>
          <nvpair id="nodes-node2-nv-54" name="#health-disk" value="green"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="tpl-rsc2" class="lsb" type="tool">
        <meta_attributes id="tpl-rsc2-set-24">
          <nvpair id="tpl-rsc2-nv-23" name="priority" value="2"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-start-20" name="start" interval="0"/>
        </operations>
      </template>
      <group id="grp1">
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="grp1m1-set-29">
            <nvpair id="grp1m1-nv-28" name="device" value="device-1"/>
          </instance_attributes>
          <meta_attributes id="grp1m1-set-32">
            <nvpair id="grp1m1-nv-30" name="requires" value="quorum"/>
            <nvpair id="grp1m1-nv-31" name="allow-unhealthy-nodes" value="true"/>
          </meta_attributes>
          <operations>
            <op id="grp1m1-start-26" name="start" interval="0s" timeout="40" on-fail="fence"/>
            <op id="grp1m1-stop-27" name="stop" interval="0" timeout="90s" on-fail="block"/>
          </operations>
        </primitive>
      </group>
      <primitive id="fencer" class="stonith" type="fence_dummy">
        <operations>
          <op id="fencer-monitor-8" name="monitor" interval="30s" timeout="20s"/>
          <op id="fencer-stop-9" name="stop" interval="0s" timeout="20s" on-fail="fence"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <operations>
          <op id="rsc3-monitor-25" name="monitor" interval="20"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-12">
          <nvpair id="rsc1-nv-11" name="state" value="state-2"/>
        </instance_attributes>
        <instance_attributes id="rsc1-set-14">
          <rule id="rule-16" score="5">
            <date_expression id="expr-15" operation="in_range" start="2022-10-10 22:13:20Z" end="2023-11-14 23:13:20Z"/>
          </rule>
          <nvpair id="rsc1-nv-13" name="ruled" value="yes"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-19">
          <nvpair id="rsc1-nv-17" name="resource-stickiness" value="0"/>
          <nvpair id="rsc1-nv-18" name="migration-threshold" value="INFINITY"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-10" name="monitor" interval="20" timeout="40" on-fail="demote"/>
        </operations>
      </primitive>
      <primitive id="rsc2" template="tpl-rsc2">
        <meta_attributes id="rsc2-set-22">
          <nvpair id="rsc2-nv-21" name="resource-stickiness" value="100"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-33" rsc="rsc3" node="node1" score="150"/>
      <rsc_location id="loc-34" rsc="rsc3" node="node2" score="20"/>
      <rsc_order id="ord-35" first="rsc3" then="rsc2"/>
      <rsc_order id="ord-36" first="grp1" then="rsc1"/>
      <rsc_order id="ord-37" first="rsc3" then="rsc1"/>
      <rsc_order id="ord-38" first="grp1" then="rsc3"/>
      <rsc_order id="ord-40" kind="Mandatory">
        <resource_set id="set-39">
          <resource_ref id="grp1"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="0"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-7" score="0">
        <rule id="rule-5" score="10" boolean-op="and">
          <date_expression id="expr-3" operation="date_spec">
            <date_spec id="spec-4" years="2024-"/>
          </date_expression>
        </rule>
        <nvpair id="op-defaults-nv-6" name="enabled" value="false"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-42">
          <nvpair id="status-1-nv-41" name="#health-cpu" value="green"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp1m1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="1a7f0662a8fafa9dcb116d3ca7131af8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
            <lrm_rsc_op id="rsc1_monitor_20000" operation_key="rsc1_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="20000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="18bd59ab2831c76469ad8bf765d1793f"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
