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
      <clone id="storage-clone">
        <meta_attributes id="storage-clone-meta">
          <nvpair id="storage-clone-meta-interleave" name="interleave" value="true"/>
        </meta_attributes>
        <group id="storage">
          <primitive id="dlm" class="ocf" provider="heartbeat" type="controld">
            <operations>
              <op id="dlm-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
            </operations>
          </primitive>
          <primitive id="gfs" class="ocf" provider="heartbeat" type="Filesystem">
            <operations>
              <op id="gfs-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="files" class="ocf" provider="heartbeat" type="nfsserver">
        <operations>
          <op id="files-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <group id="mailing">
        <primitive id="mail-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations>
            <op id="mail-ip-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="mail" class="ocf" provider="heartbeat" type="postfix">
          <operations>
            <op id="mail-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
      <clone id="drbd-clone">
        <meta_attributes id="drbd-clone-meta">
          <nvpair id="drbd-clone-meta-promotable" name="promotable" value="true"/>
          <nvpair id="drbd-clone-meta-notify" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="drbd" class="ocf" provider="linbit" type="drbd">
          <operations>
            <op id="drbd-monitor-11s" name="monitor" interval="11s" timeout="20s" role="Promoted"/>
            <op id="drbd-monitor-10s" name="monitor" interval="10s" timeout="20s" role="Unpromoted"/>
          </operations>
        </primitive>
      </clone>
      <group id="database">
        <primitive id="db-fs" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="db-fs-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="db-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations>
            <op id="db-ip-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="db" class="ocf" provider="heartbeat" type="pgsql">
          <operations>
            <op id="db-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="l-fence-node1" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="l-fence-node2" rsc="fence-node2" node="node2" score="-INFINITY"/>
      <rsc_colocation id="files-with-storage" rsc="files" with-rsc="storage-clone" score="INFINITY"/>
      <rsc_order id="storage-before-files" first="storage-clone" then="files"/>
      <rsc_location id="mailing-home" rsc="mailing" node="node1" score="50"/>
      <rsc_colocation id="database-with-drbd" rsc="database" with-rsc="drbd-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="drbd-before-database" first="drbd-clone" first-action="promote" then="database" then-action="start"/>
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
          <nvpair id="status-1-master-drbd" name="master-drbd" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-drbd" name="master-drbd" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
