<cib admin_epoch="0" epoch="7" num_updates="0" validate-with="pacemaker-3.9" crm_feature_set="3.16.1" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="opt-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="node1-utilization"><nvpair id="node1-memory" name="memory" value="2048"/></utilization>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="node2-attributes"><nvpair id="node2-site" name="site" value="east"/></instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="shop">
        <primitive id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations><op id="ip-monitor" name="monitor" interval="10s" timeout="20s"/></operations>
        </primitive>
        <primitive id="web" class="ocf" provider="heartbeat" type="apache"/>
      </group>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="pacemaker" type="ping"/>
      </clone>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta"><nvpair id="db-clone-promotable" name="promotable" value="true"/></meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <primitive id="spare" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="spare-meta"><nvpair id="spare-role" name="target-role" value="Started"/></meta_attributes>
      </primitive>
      <primitive id="other" class="ocf" provider="pacemaker" type="Dummy"/>
    </resources>
    <constraints>
      <rsc_order id="ip-after-spare" first="spare" then="other"/>
      <rsc_order id="spare-after-ip" first="other" then="spare"/>
      <rsc_location id="shop-prefers-node2" rsc="shop" node="node2" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1"><lrm_resources>
        <lrm_resource id="ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <lrm_rsc_op id="ip_last_0" operation_key="ip_start_0" operation="start" interval="0" transition-key="3:1:0:a" transition-magic="0:0;3:1:0:a" call-id="5" rc-code="0" op-status="0"/>
          <lrm_rsc_op id="ip_monitor_10000" operation_key="ip_monitor_10000" operation="monitor" interval="10000" transition-key="4:1:0:a" transition-magic="0:0;4:1:0:a" call-id="6" rc-code="0" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="web" class="ocf" provider="heartbeat" type="apache">
          <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" interval="0" transition-key="5:1:0:a" transition-magic="0:0;5:1:0:a" call-id="7" rc-code="0" op-status="0"/>
        </lrm_resource>
        <lrm_resource id="ping" class="ocf" provider="pacemaker" type="ping">
          <lrm_rsc_op id="ping_last_0" operation_key="ping_start_0" operation="start" interval="0" transition-key="6:1:0:a" transition-magic="0:0;6:1:0:a" call-id="8" rc-code="0" op-status="0"/>
        </lrm_resource>
      </lrm_resources></lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2"><instance_attributes id="status-2"><nvpair id="status-2-db" name="master-db" value="10"/></instance_attributes></transient_attributes>
      <lrm id="2"><lrm_resources/></lrm>
    </node_state>
  </status>
</cib>
