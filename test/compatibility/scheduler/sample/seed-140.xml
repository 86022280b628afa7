<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-45">
        <nvpair id="cib-bootstrap-options-nv-40" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-41" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-42" name="stop-orphan-resources" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-43" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-44" name="node-health-strategy" value="progressive"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="uuid2" uname="ha2"/>
    </nodes>
    <resources>
      <group id="grp1">
        <primitive id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="grp1m1-set-11">
            <nvpair id="grp1m1-nv-8" name="ip" value="ip-2"/>
            <nvpair id="grp1m1-nv-9" name="state" value="state-2"/>
            <nvpair id="grp1m1-nv-10" name="options" value="options-3"/>
          </instance_attributes>
          <meta_attributes id="grp1m1-set-14">
            <nvpair id="grp1m1-nv-12" name="resource-stickiness" value="100"/>
            <nvpair id="grp1m1-nv-13" name="multiple-active" value="stop_start"/>
          </meta_attributes>
          <operations>
            <op id="grp1m1-monitor-7" name="monitor" interval="30" on-fail="stop"/>
          </operations>
        </primitive>
        <primitive id="grp1m2" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="grp1m2-set-18">
            <nvpair id="grp1m2-nv-16" name="ip" value="ip-2"/>
            <nvpair id="grp1m2-nv-17" name="device" value="device-1"/>
          </instance_attributes>
          <meta_attributes id="grp1m2-set-21">
            <nvpair id="grp1m2-nv-19" name="is-managed" value="false"/>
            <nvpair id="grp1m2-nv-20" name="multiple-active" value="stop_unexpected"/>
          </meta_attributes>
          <operations>
            <op id="grp1m2-stop-15" name="stop" interval="0"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-3">
          <nvpair id="rsc1-nv-1" name="state" value="state-2"/>
          <nvpair id="rsc1-nv-2" name="options" value="options-3"/>
        </instance_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc2-set-6">
          <nvpair id="rsc2-nv-5" name="ip" value="ip-3"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-4" name="monitor" interval="10" timeout="40" on-fail="block"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-22" rsc="rsc2">
        <rule id="rule-25" score="10">
          <expression id="expr-23" attribute="site" operation="not_defined"/>
          <expression id="expr-24" attribute="absent" operation="ne" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-26" rsc="grp1m1">
        <rule id="rule-29" score="50" boolean-op="and">
          <expression id="expr-27" attribute="#cluster-name" operation="eq" value="cluster"/>
          <expression id="expr-28" attribute="rack" operation="ne" value="2"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-30" rsc="rsc1" with-rsc="grp1" score="1"/>
      <rsc_colocation id="col-33" score="5">
        <resource_set id="set-31" sequential="false" score="INFINITY">
          <resource_ref id="rsc1"/>
        </resource_set>
        <resource_set id="set-32" sequential="true">
          <resource_ref id="rsc2"/>
          <resource_ref id="grp1"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-36">
          <nvpair id="status-1-nv-34" name="#health-cpu" value="-10"/>
          <nvpair id="status-1-nv-35" name="#health-disk" value="yellow"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="344c57b85a973c0e66b93c02448de6ac" op-force-restart=" ip " op-restart-digest="7dac537d8692e3b99c820929deefd4a3"/>
            <lrm_rsc_op id="grp1m1_monitor_30000" operation_key="grp1m1_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="b062821ef8bf2ee846d956dddbddf228" op-force-restart=" ip " op-restart-digest="7dac537d8692e3b99c820929deefd4a3"/>
          </lrm_resource>
          <lrm_resource id="grp1m2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="grp1m2_last_0" operation_key="grp1m2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="df791229ad1f98d3fbfeb3f6c87a4e5a"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="d57b5458ec4175ec0a88cde0b7d51fc9"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="7dac537d8692e3b99c820929deefd4a3" op-force-restart=" ip " op-restart-digest="7dac537d8692e3b99c820929deefd4a3"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-39">
          <nvpair id="status-uuid2-nv-37" name="#health-cpu" value="red"/>
          <nvpair id="status-uuid2-nv-38" name="#health-disk" value="-10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="grp1m1_monitor_0" operation_key="grp1m1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;13:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="00875dd21e7d7eef99a9c598da8fe9e8"/>
          </lrm_resource>
          <lrm_resource id="grp1m2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="grp1m2_last_0" operation_key="grp1m2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="91b42d99d4b2166b3f26a4adff3623cf" op-force-restart=" ip " op-restart-digest="7dac537d8692e3b99c820929deefd4a3"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699999900" exec-time="11" queue-time="0" op-digest="9086ed12a76ac0f882fe0e10a9ebcdd0"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="7cc5094be891ee6488a8be4f158d2970"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;16:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="16" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="1c55e39fc979a2762ade40003e2135c3"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
