<cib validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-site" name="site" value="cellar"/>
        </instance_attributes>
        <instance_attributes id="more-1">
          <nvpair id="more-1-rack" name="rack" value="7"/>
        </instance_attributes>
      </node>
      <node id="2" uname="beta"/>
    </nodes>
    <resources>
      <group id="g">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-first">
            <nvpair id="vip-first-ip" name="ip" value="192.0.2.10"/>
          </instance_attributes>
          <instance_attributes id="vip-second">
            <nvpair id="vip-second-nic" name="nic" value="eth0"/>
          </instance_attributes>
        </primitive>
        <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
          <meta_attributes id="web-meta">
            <nvpair id="web-meta-is-managed" name="is-managed" value="true"/>
          </meta_attributes>
          <operations>
            <op id="web-monitor" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="d1" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="d1-meta">
          <nvpair id="d1-meta-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <clone id="ms">
        <meta_attributes id="ms-meta">
          <nvpair id="ms-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="heartbeat" type="Stateful"/>
      </clone>
      <clone id="both">
        <primitive id="p" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="o1" first="g" then="d1"/>
    </constraints>
    <tags>
      <tag id="site">
        <obj_ref id="g"/>
        <obj_ref id="ms"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation="start" transition-key="1:1:0:x" call-id="1" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="web_last_failure_0" operation="monitor" transition-key="1:1:0:x" call-id="2" rc-code="7" op-status="0" interval="10000"/>
            <lrm_rsc_op id="web_last_0" operation="start" transition-key="1:1:0:x" call-id="3" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation="promote" transition-key="1:1:0:x" call-id="4" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="p" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="p_last_0" operation="start" transition-key="1:1:0:x" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-db" name="master-db" value="10"/>
          <nvpair id="status-1-fail-count-web.monitor_10000" name="fail-count-web#monitor_10000" value="2"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="beta" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="heartbeat" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation="start" transition-key="1:1:0:x" call-id="1" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="p" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="p_last_0" operation="start" transition-key="1:1:0:x" call-id="2" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-db" name="master-db" value="5"/>
          <nvpair id="status-2-fail-count-db.start_0" name="fail-count-db#start_0" value="1"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
