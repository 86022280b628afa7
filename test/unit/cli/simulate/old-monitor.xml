<!-- web has to leave node1, where a monitor is on record that is configured no more. Written by Pacemaker 2.1. -->
<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="options-fencing" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources><primitive id="web" class="ocf" provider="heartbeat" type="apache"/></resources>
    <constraints><rsc_location id="web-likes-node2" rsc="web" node="node2" score="100"/></constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="web" class="ocf" provider="heartbeat" type="apache">
          <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" interval="0" transition-key="5:1:0:a" transition-magic="0:0;5:1:0:a" call-id="7" rc-code="0" op-status="0" on_node="node1"/>
          <lrm_rsc_op id="web_monitor_10000" operation_key="web_monitor_10000" operation="monitor" interval="10000" transition-key="6:1:0:a" transition-magic="0:0;6:1:0:a" call-id="8" rc-code="0" op-status="0" on_node="node1"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member"/>
  </status>
</cib>
