<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-33">
        <nvpair id="cib-bootstrap-options-nv-29" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-30" name="no-quorum-policy" value="ignore"/>
        <nvpair id="cib-bootstrap-options-nv-31" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-32" name="enable-startup-probes" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-37">
          <nvpair id="nodes-ha1-nv-34" name="site" value="a"/>
          <nvpair id="nodes-ha1-nv-35" name="rack" value="10"/>
          <nvpair id="nodes-ha1-nv-36" name="weight" value="INFINITY"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-39">
          <nvpair id="nodes-ha2-nv-38" name="site" value="b"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc3-set-16">
          <nvpair id="rsc3-nv-13" name="ip" value="ip-1"/>
          <nvpair id="rsc3-nv-14" name="state" value="state-3"/>
          <nvpair id="rsc3-nv-15" name="device" value="device-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc3-monitor-11" name="monitor" interval="20s" timeout="20s"/>
          <op id="rsc3-start-12" name="start" interval="0s" on-fail="standby"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="lsb" type="tool">
        <operations>
          <op id="rsc1-monitor-7" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <group id="grp1">
        <primitive id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="grp1m1-set-20">
            <nvpair id="grp1m1-nv-18" name="ip" value="ip-1"/>
            <nvpair id="grp1m1-nv-19" name="options" value="options-3"/>
          </instance_attributes>
          <operations>
            <op id="grp1m1-monitor-17" name="monitor" interval="10s" timeout="20s" on-fail="demote"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="device" value="device-2"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-8" name="monitor" interval="10" timeout="90s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-21" rsc="rsc1" node="ha1" score="+INFINITY"/>
      <rsc_location id="loc-22" rsc="grp1" node="ha2" score="20"/>
      <rsc_location id="loc-23" rsc="rsc2" node="ha1" score="50"/>
      <rsc_colocation id="col-24" rsc="rsc2" with-rsc="rsc1" score="INFINITY"/>
      <rsc_colocation id="col-25" rsc="grp1" with-rsc="rsc1" score="100"/>
      <rsc_order id="ord-28" kind="Serialize">
        <resource_set id="set-26" sequential="false">
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="grp1"/>
        </resource_set>
        <resource_set id="set-27" sequential="true">
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-4" score="4">
        <rule id="rule-2" score="INFINITY" boolean-op="and">
          <rsc_expression id="expr-1" provider="pacemaker" type="Stateful"/>
        </rule>
        <nvpair id="rsc-defaults-nv-3" name="target-role" value="Stopped"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-6">
        <nvpair id="op-defaults-nv-5" name="on-fail" value="stop"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_monitor_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;13:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="7" op-status="0" interval="0" op-digest="3ee11fd111f4222b751d87f674b0e92b"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="b2025ad31a51824db7a01fe463eddbf1"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="0" op-status="0" interval="10000" op-digest="9e3c9c92e670a7a2f5d8b840c884eb95"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
