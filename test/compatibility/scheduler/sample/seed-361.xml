<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="0" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-53">
        <nvpair id="cib-bootstrap-options-nv-49" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-50" name="no-quorum-policy" value="freeze"/>
        <nvpair id="cib-bootstrap-options-nv-51" name="enable-startup-probes" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-52" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-node1-set-56">
          <nvpair id="nodes-node1-nv-54" name="site" value="b"/>
          <nvpair id="nodes-node1-nv-55" name="rack" value="10"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc3-set-15">
          <nvpair id="rsc3-nv-13" name="ip" value="ip-2"/>
          <nvpair id="rsc3-nv-14" name="options" value="options-3"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-17">
          <nvpair id="rsc3-nv-16" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-11" name="monitor" interval="17s" role="Stopped"/>
          <op id="rsc3-stop-12" name="stop" interval="0" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="lsb" type="tool">
        <meta_attributes id="rsc4-set-22">
          <nvpair id="rsc4-nv-20" name="target-role" value="Started"/>
          <nvpair id="rsc4-nv-21" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="rsc4-monitor-18" name="monitor" interval="30"/>
          <op id="rsc4-stop-19" name="stop" interval="0s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="systemd" type="httpd">
        <meta_attributes id="rsc1-set-5">
          <nvpair id="rsc1-nv-3" name="target-role" value="Started"/>
          <nvpair id="rsc1-nv-4" name="migration-threshold" value="1"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-1" name="monitor" interval="30"/>
          <op id="rsc1-stop-2" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc2-set-8">
          <nvpair id="rsc2-nv-7" name="state" value="state-1"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="migration-threshold" value="1"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-6" name="monitor" interval="20"/>
        </operations>
      </primitive>
      <group id="grp1">
        <primitive id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="grp1m1-set-27">
            <nvpair id="grp1m1-nv-24" name="ip" value="ip-2"/>
            <nvpair id="grp1m1-nv-25" name="options" value="options-2"/>
            <nvpair id="grp1m1-nv-26" name="device" value="device-3"/>
          </instance_attributes>
          <meta_attributes id="grp1m1-set-29">
            <nvpair id="grp1m1-nv-28" name="migration-threshold" value="1"/>
          </meta_attributes>
          <operations>
            <op id="grp1m1-monitor-23" name="monitor" interval="20" timeout="20s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_location id="loc-30" rsc="rsc1">
        <rule id="rule-36" score="50" boolean-op="and">
          <date_expression id="expr-31" operation="date_spec">
            <date_spec id="spec-32" hours="22"/>
          </date_expression>
          <expression id="expr-33" attribute="#cluster-name" operation="defined"/>
          <rule id="rule-34" score="0">
            <expression id="expr-35" attribute="#kind" operation="defined"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_location id="loc-37" rsc="grp1">
        <rule id="rule-40" score="+INFINITY">
          <date_expression id="expr-38" operation="in_range" start="2022-10-10 22:13:20Z">
            <duration id="dur-39" weeks="1"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-41" rsc="rsc1" with-rsc="rsc2" score="100"/>
      <rsc_colocation id="col-42" rsc="rsc3" with-rsc="grp1" score="INFINITY"/>
      <rsc_colocation id="col-45" score="INFINITY">
        <resource_set id="set-43" sequential="true">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc3"/>
        </resource_set>
        <resource_set id="set-44" score="INFINITY">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc4"/>
          <resource_ref id="grp1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-46" first="rsc4" then="rsc1"/>
      <rsc_order id="ord-47" first="rsc3" then="rsc2" first-action="stop" then-action="start"/>
      <rsc_ticket id="tic-48" rsc="rsc4" ticket="ticketB" loss-policy="stop"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="82fa9f066c93687d7e9442298d759c27"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="lsb" type="tool">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;12:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
            <lrm_rsc_op id="rsc2_stop_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="e81edbafd7671ce3679dfe3e14fcff52"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="true" standby="false" last-granted="1699996000"/>
    </tickets>
  </status>
</cib>
