<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-37">
        <nvpair id="cib-bootstrap-options-nv-36" name="no-quorum-policy" value="stop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-39">
          <nvpair id="nodes-ha1-nv-38" name="standby" value="on"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="rsc4" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="rsc4-monitor-14" name="monitor" interval="10" timeout="90s" enabled="false"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="systemd" type="httpd">
        <meta_attributes id="rsc1-set-7">
          <nvpair id="rsc1-nv-6" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_ipmilan">
        <operations>
          <op id="fencer-start-5" name="start" interval="0s" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="systemd" type="httpd">
        <operations>
          <op id="rsc3-monitor-13" name="monitor" interval="10" enabled="false"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="options" value="options-2"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-12">
          <nvpair id="rsc2-nv-11" name="resource-stickiness" value="5"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-8" name="monitor" interval="30" timeout="90s" enabled="false"/>
        </operations>
      </primitive>
      <primitive id="rsc5" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc5-set-20">
          <nvpair id="rsc5-nv-18" name="options" value="options-3"/>
          <nvpair id="rsc5-nv-19" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc5-set-22">
          <nvpair id="rsc5-nv-21" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="rsc5-monitor-15" name="monitor" interval="17s" timeout="20s" role="Stopped"/>
          <op id="rsc5-start-16" name="start" interval="0" timeout="40"/>
          <op id="rsc5-stop-17" name="stop" interval="0"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-23" rsc="rsc3" node="ha1" score="0"/>
      <rsc_location id="loc-24" rsc="rsc3" node="node2" score="+INFINITY"/>
      <rsc_location id="loc-25" rsc="rsc2" node="ha1" score="INFINITY"/>
      <rsc_location id="loc-26" rsc="rsc5" node="ha1" score="+INFINITY"/>
      <rsc_colocation id="col-27" rsc="rsc3" with-rsc="rsc2" score="20"/>
      <rsc_colocation id="col-28" rsc="rsc1" with-rsc="rsc2" score="INFINITY"/>
      <rsc_order id="ord-29" first="rsc1" then="rsc5"/>
      <rsc_order id="ord-30" first="rsc3" then="rsc2"/>
      <rsc_ticket id="tic-31" rsc="rsc3" ticket="ticketB" loss-policy="stop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="0"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-4">
        <nvpair id="op-defaults-nv-3" name="timeout" value="30s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-35">
          <nvpair id="status-1-nv-32" name="fail-count-rsc5#monitor_10000" value="1"/>
          <nvpair id="status-1-nv-33" name="last-failure-rsc5#monitor_10000" value="1699999700"/>
          <nvpair id="status-1-nv-34" name="shutdown" value="1699999993"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc4" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_stop_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="9ac30d27a057ecd3ce73360b2ed61470"/>
          </lrm_resource>
          <lrm_resource id="rsc5" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc5_last_0" operation_key="rsc5_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="22bd2b2b5b2448cf9790b727906a2b72"/>
            <lrm_rsc_op id="rsc5_monitor_77000" operation_key="rsc5_monitor_77000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="77000" last-rc-change="1699999940" exec-time="11" queue-time="0" op-digest="7c1d056c20077384071940c51d6a5ef9"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="true" standby="true" last-granted="1699996000"/>
    </tickets>
  </status>
</cib>
