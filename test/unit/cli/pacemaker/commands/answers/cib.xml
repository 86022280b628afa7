<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="12" num_updates="3" admin_epoch="0" cib-last-written="Tue Dec 22 00:00:00 2026" update-origin="alpha" update-client="crm_resource" update-user="root" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-have-watchdog" name="have-watchdog" value="false"/>
        <nvpair id="cib-bootstrap-options-dc-version" name="dc-version" value="2.1.5-a3f44794f94"/>
        <nvpair id="cib-bootstrap-options-cluster-infrastructure" name="cluster-infrastructure" value="corosync"/>
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="demo"/>
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-site" name="site" value="cellar"/>
        </instance_attributes>
      </node>
      <node id="2" uname="beta"/>
    </nodes>
    <resources>
      <group id="g">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-ia">
            <nvpair id="vip-ia-ip" name="ip" value="10.0.0.10"/>
          </instance_attributes>
          <operations>
            <op id="vip-m" name="monitor" interval="10s"/>
          </operations>
        </primitive>
        <primitive id="web" class="systemd" type="nginx">
          <operations>
            <op id="web-m" name="monitor" interval="10s"/>
          </operations>
        </primitive>
      </group>
      <primitive id="st" class="stonith" type="fence_dummy"/>
      <primitive id="d1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="d1-meta">
          <nvpair id="d1-meta-tr" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <clone id="ms">
        <meta_attributes id="ms-meta">
          <nvpair id="ms-meta-p" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-m1" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-m2" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="g" node="alpha" score="100"/>
      <rsc_colocation id="c1" rsc="d1" with-rsc="g" score="INFINITY"/>
      <rsc_order id="o1" first="g" then="d1"/>
      <rsc_location id="ban1" rsc="st" node="beta" score="-INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" crm-debug-origin="x" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="1:1:0:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:0;1:1:0:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="" on_node="alpha" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1797900000" exec-time="55" queue-time="0" op-digest="x"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="2:1:0:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:0;2:1:0:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="" on_node="alpha" call-id="12" rc-code="0" op-status="0" interval="10000" last-rc-change="1797900001" exec-time="31" queue-time="0" op-digest="y"/>
          </lrm_resource>
          <lrm_resource id="web" type="nginx" class="systemd">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="3:1:0:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:0;3:1:0:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="" on_node="alpha" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1797900002" exec-time="200" queue-time="0" op-digest="x"/>
            <lrm_rsc_op id="web_last_failure_0" operation_key="web_monitor_10000" operation="monitor" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="4:1:0:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:7;4:1:0:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="it went away" on_node="alpha" call-id="16" rc-code="7" op-status="0" interval="10000" last-rc-change="1797900100" exec-time="12" queue-time="0" op-digest="y"/>
          </lrm_resource>
          <lrm_resource id="db" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:0;5:1:0:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="" on_node="alpha" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1797900003" exec-time="20" queue-time="0" op-digest="x"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-pingd" name="pingd" value="1000"/>
          <nvpair id="status-1-master-db" name="master-db" value="10"/>
          <nvpair id="status-1-fail-count-web.monitor_10000" name="fail-count-web#monitor_10000" value="1"/>
          <nvpair id="status-1-last-failure-web.monitor_10000" name="last-failure-web#monitor_10000" value="1797900100"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="beta" in_ccm="true" crmd="online" crm-debug-origin="x" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="1:1:7:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:7;1:1:7:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="" on_node="beta" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1797900000" exec-time="25" queue-time="0" op-digest="x"/>
          </lrm_resource>
          <lrm_resource id="db" type="Stateful" class="ocf" provider="pacemaker">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" crm-debug-origin="x" crm_feature_set="3.16.1" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" transition-magic="0:0;5:1:0:0a1b2c3d-0000-4000-8000-000000000001" exit-reason="" on_node="beta" call-id="18" rc-code="0" op-status="0" interval="0" last-rc-change="1797900003" exec-time="20" queue-time="0" op-digest="x"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-pingd" name="pingd" value="0"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
