<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-41">
        <nvpair id="cib-bootstrap-options-nv-37" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-38" name="remove-after-stop" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-39" name="node-health-strategy" value="migrate-on-red"/>
        <nvpair id="cib-bootstrap-options-nv-40" name="node-health-green" value="0"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-43">
          <nvpair id="nodes-ha2-nv-42" name="#health-disk" value="green"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
        <operations>
          <op id="rsc3-start-19" name="start" interval="0s"/>
          <op id="rsc3-stop-20" name="stop" interval="0s"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc4-set-25">
          <nvpair id="rsc4-nv-23" name="state" value="state-2"/>
          <nvpair id="rsc4-nv-24" name="options" value="options-2"/>
        </instance_attributes>
        <meta_attributes id="rsc4-set-27">
          <nvpair id="rsc4-nv-26" name="resource-stickiness" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc4-start-21" name="start" interval="0"/>
          <op id="rsc4-stop-22" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-12">
          <nvpair id="rsc1-nv-10" name="options" value="options-2"/>
          <nvpair id="rsc1-nv-11" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-14">
          <nvpair id="rsc1-nv-13" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-9" name="monitor" interval="10" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="rsc2-set-18">
          <nvpair id="rsc2-nv-17" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-15" name="monitor" interval="20"/>
          <op id="rsc2-start-16" name="start" interval="0" timeout="40"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-28" rsc="rsc3">
        <rule id="rule-30" score="5" boolean-op="or">
          <expression id="expr-29" attribute="rack" operation="ne" value="9" type="string"/>
        </rule>
      </rsc_location>
      <rsc_order id="ord-31" first="rsc3" then="rsc4"/>
      <rsc_order id="ord-32" first="rsc4" then="rsc2"/>
      <rsc_order id="ord-33" first="rsc3" then="rsc2"/>
      <rsc_order id="ord-34" first="rsc4" then="rsc1" first-action="stop"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-4" score="8">
        <rule id="rule-2" score="INFINITY" boolean-op="and">
          <date_expression id="expr-1" operation="lt" end="2022-10-10 22:13:20Z"/>
        </rule>
        <nvpair id="rsc-defaults-nv-3" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-8" score="16">
        <rule id="rule-6" score="0" boolean-op="and">
          <rsc_expression id="expr-5" type="Stateful"/>
        </rule>
        <nvpair id="op-defaults-nv-7" name="enabled" value="false"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-36">
          <nvpair id="status-1-nv-35" name="#health-cpu" value="yellow"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="68a4f3ffa8569d38327d958b1989b9d3"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha2" in_ccm="true" crmd="offline" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_start_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;4:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="0070f6645694b9e175f512c7315b28d5"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
