<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o-fencing" name="stonith-enabled" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="fence-node1" class="stonith" type="fence_ipmilan"/>
      <primitive id="fence-node2" class="stonith" type="fence_ipmilan"/>
      <primitive id="dns-ip" class="ocf" provider="heartbeat" type="IPaddr2">
        <operations>
          <op id="dns-ip-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="dns" class="ocf" provider="heartbeat" type="named">
        <operations>
          <op id="dns-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <clone id="ntp-clone">
        <primitive id="ntp" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="ntp-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cache-clone">
        <meta_attributes id="cache-clone-meta">
          <nvpair id="cache-clone-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="cache" class="ocf" provider="linbit" type="drbd">
          <operations>
            <op id="cache-monitor-11s" name="monitor" interval="11s" timeout="20s" role="Promoted"/>
            <op id="cache-monitor-10s" name="monitor" interval="10s" timeout="20s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="l-fence-node1" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="l-fence-node2" rsc="fence-node2" node="node2" score="-INFINITY"/>
      <rsc_colocation id="dns-with-ip" rsc="dns" with-rsc="dns-ip" score="INFINITY"/>
      <rsc_order id="ip-before-dns" first="dns-ip" then="dns"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="d-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-cache" name="master-cache" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="down"/>
  </status>
</cib>
