<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-36">
        <nvpair id="cib-bootstrap-options-nv-35" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-node1-set-39">
          <nvpair id="nodes-node1-nv-37" name="site" value="a"/>
          <nvpair id="nodes-node1-nv-38" name="weight" value="INFINITY"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-43">
          <nvpair id="nodes-ha2-nv-40" name="maintenance" value="false"/>
          <nvpair id="nodes-ha2-nv-41" name="site" value="a"/>
          <nvpair id="nodes-ha2-nv-42" name="rack" value="2"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="grp1">
        <primitive id="grp1m1" class="lsb" type="tool">
          <meta_attributes id="grp1m1-set-19">
            <nvpair id="grp1m1-nv-18" name="migration-threshold" value="3"/>
          </meta_attributes>
          <operations>
            <op id="grp1m1-monitor-17" name="monitor" interval="30" timeout="90s" enabled="false"/>
          </operations>
        </primitive>
        <meta_attributes id="grp1-set-21">
          <nvpair id="grp1-nv-20" name="migration-threshold" value="2"/>
        </meta_attributes>
      </group>
      <primitive id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc3-set-14">
          <nvpair id="rsc3-nv-13" name="device" value="device-1"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-16">
          <nvpair id="rsc3-nv-15" name="priority" value="-3"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc2-set-9">
          <nvpair id="rsc2-nv-8" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-12">
          <nvpair id="rsc2-nv-10" name="priority" value="-3"/>
          <nvpair id="rsc2-nv-11" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-7" name="monitor" interval="20" on-fail="stop"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc1-set-3">
          <nvpair id="rsc1-nv-2" name="device" value="device-2"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-6">
          <nvpair id="rsc1-nv-4" name="priority" value="5"/>
          <nvpair id="rsc1-nv-5" name="migration-threshold" value="1"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-1" name="monitor" interval="10" on-fail="demote"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-22" rsc="tag1" node="ha2" score="+INFINITY"/>
      <rsc_location id="loc-23" rsc="rsc3" node="node1" score="-200"/>
      <rsc_location id="loc-24" rsc="rsc1" node="node1" score="20"/>
      <rsc_location id="loc-25" rsc="tag1" node="ha2" score="0"/>
      <rsc_location id="loc-27" node="node1" score="3">
        <resource_set id="set-26">
          <resource_ref id="grp1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_location>
      <rsc_colocation id="col-30" score="-INFINITY">
        <resource_set id="set-28" sequential="false">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc1"/>
        </resource_set>
        <resource_set id="set-29" sequential="true">
          <resource_ref id="grp1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-31" first="rsc1" then="grp1m1"/>
      <rsc_order id="ord-32" first="rsc2" then="grp1m1"/>
    </constraints>
    <tags>
      <tag id="tag1">
        <obj_ref id="grp1"/>
        <obj_ref id="rsc3"/>
        <obj_ref id="rsc1"/>
      </tag>
      <tag id="tag2">
        <obj_ref id="rsc1"/>
        <obj_ref id="rsc2"/>
        <obj_ref id="rsc3"/>
      </tag>
    </tags>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-34">
          <nvpair id="status-1-nv-33" name="pingd" value="200"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_monitor_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="0f3f4178ade17582bcfc07f47b435c75" op-force-restart="  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_start_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="0f3f4178ade17582bcfc07f47b435c75" op-force-restart="  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="99021398e1a8ed2f0bce9195766eea68"/>
            <lrm_rsc_op id="rsc2_monitor_20000" operation_key="rsc2_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="20000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="96a90cb9bf4dea92ef43cab64156d85f"/>
            <lrm_rsc_op id="rsc2_monitor_77000" operation_key="rsc2_monitor_77000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;15:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="77000" last-rc-change="1699999940" exec-time="11" queue-time="0" op-digest="96a90cb9bf4dea92ef43cab64156d85f"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="0f3f4178ade17582bcfc07f47b435c75" op-force-restart="  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
