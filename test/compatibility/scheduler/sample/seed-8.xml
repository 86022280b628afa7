<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-28">
        <nvpair id="cib-bootstrap-options-nv-26" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-27" name="start-failure-is-fatal" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1"/>
      <node id="uuid2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-3">
          <nvpair id="rsc1-nv-2" name="ip" value="ip-3"/>
        </instance_attributes>
        <operations>
          <op id="rsc1-start-1" name="start" interval="0" timeout="90s"/>
        </operations>
      </primitive>
      <primitive id="rsc5" class="systemd" type="httpd">
        <operations>
          <op id="rsc5-monitor-9" name="monitor" interval="20s" enabled="false"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="lsb" type="tool"/>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc4-set-8">
          <nvpair id="rsc4-nv-6" name="ip" value="ip-3"/>
          <nvpair id="rsc4-nv-7" name="device" value="device-2"/>
        </instance_attributes>
        <operations>
          <op id="rsc4-monitor-4" name="monitor" interval="20s" timeout="90s" enabled="false"/>
          <op id="rsc4-start-5" name="start" interval="0s" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="lsb" type="tool"/>
    </resources>
    <constraints>
      <rsc_location id="loc-10" rsc="rsc5" node="ha1" score="5"/>
      <rsc_location id="loc-11" rsc="rsc5" node="node2" score="20"/>
      <rsc_location id="loc-12" rsc="rsc2" node="node2" score="3"/>
      <rsc_location id="loc-13" rsc="rsc2" node="ha1" score="1"/>
      <rsc_colocation id="col-14" rsc="rsc1" with-rsc="rsc5" score="INFINITY"/>
      <rsc_colocation id="col-15" rsc="rsc3" with-rsc="rsc2" score="20"/>
      <rsc_colocation id="col-16" rsc="rsc1" with-rsc="rsc2" score="20"/>
      <rsc_order id="ord-19" kind="Mandatory">
        <resource_set id="set-17" sequential="false" require-all="false">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc5"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc4"/>
        </resource_set>
        <resource_set id="set-18" sequential="false" require-all="false">
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-22">
          <nvpair id="status-1-nv-20" name="fail-count-rsc5#monitor_10000" value="1"/>
          <nvpair id="status-1-nv-21" name="last-failure-rsc5#monitor_10000" value="1699999700"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="7cc5094be891ee6488a8be4f158d2970"/>
          </lrm_resource>
          <lrm_resource id="rsc5" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc5_last_0" operation_key="rsc5_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="lsb" type="tool">
            <lrm_rsc_op id="rsc3_start_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_stop_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="-1:193;9:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1699999997" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="272bb101f4f9a1be1f61677f2ed8c788"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-25">
          <nvpair id="status-uuid2-nv-23" name="fail-count-rsc2#monitor_10000" value="INFINITY"/>
          <nvpair id="status-uuid2-nv-24" name="last-failure-rsc2#monitor_10000" value="1699999700"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="7cc5094be891ee6488a8be4f158d2970"/>
          </lrm_resource>
          <lrm_resource id="rsc5" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc5_last_0" operation_key="rsc5_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="lsb" type="tool">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="272bb101f4f9a1be1f61677f2ed8c788"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
