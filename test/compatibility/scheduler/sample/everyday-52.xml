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
      <group id="shop">
        <primitive id="shop-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations>
            <op id="shop-ip-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="shop-fs" class="ocf" provider="heartbeat" type="Filesystem">
          <operations>
            <op id="shop-fs-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="shop-web" class="ocf" provider="heartbeat" type="apache">
          <operations>
            <op id="shop-web-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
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
    </resources>
    <constraints>
      <rsc_location id="l-fence-node1" rsc="fence-node1" node="node1" score="-INFINITY"/>
      <rsc_location id="l-fence-node2" rsc="fence-node2" node="node2" score="-INFINITY"/>
      <rsc_colocation id="dns-with-ip" rsc="dns" with-rsc="dns-ip" score="INFINITY"/>
      <rsc_order id="ip-before-dns" first="dns-ip" then="dns"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="d-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-cache" name="master-cache" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-node1" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-node1_last_0" operation_key="fence-node1_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:1:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:1:7:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="fence-node2" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fence-node2_last_0" operation_key="fence-node2_start_0" operation="start" crm_feature_set="3.16.1" transition-key="10:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="shop-ip_last_0" operation_key="shop-ip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:1:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:1:7:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop-fs" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="shop-fs_last_0" operation_key="shop-fs_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:1:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:1:7:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="shop-web" class="ocf" provider="heartbeat" type="apache">
            <lrm_rsc_op id="shop-web_last_0" operation_key="shop-web_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:1:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:1:7:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cache" class="ocf" provider="linbit" type="drbd">
            <lrm_rsc_op id="cache_last_0" operation_key="cache_start_0" operation="start" crm_feature_set="3.16.1" transition-key="10:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cache_monitor_10000" operation_key="cache_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="11:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="dns-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="dns-ip_last_0" operation_key="dns-ip_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:1:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:1:7:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="dns" class="ocf" provider="heartbeat" type="named">
            <lrm_rsc_op id="dns_last_0" operation_key="dns_monitor_0" operation="monitor" crm_feature_set="3.16.1" transition-key="10:1:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:1:7:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-cache" name="master-cache" value="10000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources/>
      </lrm>
    </node_state>
  </status>
</cib>
