<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-42">
        <nvpair id="cib-bootstrap-options-nv-40" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-41" name="stop-orphan-resources" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1">
        <instance_attributes id="nodes-node1-set-45">
          <nvpair id="nodes-node1-nv-43" name="site" value="b"/>
          <nvpair id="nodes-node1-nv-44" name="rack" value="1"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-47">
          <nvpair id="nodes-ha2-nv-46" name="site" value="b"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-7">
          <nvpair id="rsc1-nv-6" name="state" value="state-3"/>
        </instance_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="10s"/>
          <op id="rsc1-start-4" name="start" interval="0"/>
          <op id="rsc1-stop-5" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="state" value="state-2"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-14">
          <nvpair id="rsc2-nv-11" name="resource-stickiness" value="5"/>
          <nvpair id="rsc2-nv-12" name="maintenance" value="true"/>
          <nvpair id="rsc2-nv-13" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-8" name="monitor" interval="10s" timeout="90s"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
        <meta_attributes id="rsc3-set-17">
          <nvpair id="rsc3-nv-16" name="resource-stickiness" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-15" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="heartbeat" type="Filesystem">
        <meta_attributes id="rsc4-set-19">
          <nvpair id="rsc4-nv-18" name="maintenance" value="true"/>
        </meta_attributes>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="cln1-set-24">
          <nvpair id="cln1-nv-21" name="resource-stickiness" value="INFINITY"/>
          <nvpair id="cln1-nv-22" name="interleave" value="false"/>
          <nvpair id="cln1-nv-23" name="ordered" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
          <operations>
            <op id="cln1p-monitor-20" name="monitor" interval="30s" timeout="40"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-25" rsc="rsc3" node="node1" score="INFINITY"/>
      <rsc_location id="loc-26" rsc="rsc3" node="ha2" score="5"/>
      <rsc_location id="loc-27" rsc="cln1" node="ha2" score="-INFINITY"/>
      <rsc_colocation id="col-28" rsc="rsc4" with-rsc="cln1" score="INFINITY"/>
      <rsc_colocation id="col-29" rsc="cln1" with-rsc="rsc4" score="20" influence="true"/>
      <rsc_colocation id="col-30" rsc="rsc4" with-rsc="rsc2" score="20"/>
      <rsc_colocation id="col-31" rsc="rsc4" with-rsc="cln1" score="0"/>
      <rsc_colocation id="col-33" score="-INFINITY">
        <resource_set id="set-32" sequential="true">
          <resource_ref id="rsc3"/>
          <resource_ref id="cln1"/>
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc4"/>
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-34" first="cln1" then="rsc4" kind="Serialize" then-action="start"/>
      <rsc_order id="ord-35" first="rsc3" then="cln1" kind="Optional"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="INFINITY"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-37">
          <nvpair id="status-uuid1-nv-36" name="pingd" value="200"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="af83dd04f4063110bba352f4db38fb5e"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
          </lrm_resource>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_30000" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="c2a712efd2293923763d9f0b4c6bad17"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-39">
          <nvpair id="status-uuid2-nv-38" name="pingd" value="0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="2af5cd44bd1367d36611c75033b80e99" op-force-restart="  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_30000" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="9" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="c2a712efd2293923763d9f0b4c6bad17"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
