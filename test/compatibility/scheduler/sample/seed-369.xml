<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-59">
        <nvpair id="cib-bootstrap-options-nv-53" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-54" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-55" name="node-health-strategy" value="none"/>
        <nvpair id="cib-bootstrap-options-nv-56" name="node-health-yellow" value="-INFINITY"/>
        <nvpair id="cib-bootstrap-options-nv-57" name="node-health-green" value="30"/>
        <nvpair id="cib-bootstrap-options-nv-58" name="node-health-base" value="50"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-62">
          <nvpair id="nodes-ha1-nv-60" name="standby" value="on"/>
          <nvpair id="nodes-ha1-nv-61" name="#health-disk" value="30"/>
        </instance_attributes>
      </node>
      <node id="2" uname="ha2"/>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc3-set-20">
          <nvpair id="rsc3-nv-18" name="options" value="options-3"/>
          <nvpair id="rsc3-nv-19" name="device" value="device-2"/>
        </instance_attributes>
        <instance_attributes id="rsc3-set-22">
          <rule id="rule-25" score="5">
            <date_expression id="expr-23" operation="in_range" start="2023-11-13 22:13:20Z">
              <duration id="dur-24" hours="2"/>
            </date_expression>
          </rule>
          <nvpair id="rsc3-nv-21" name="ruled" value="yes"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-28">
          <nvpair id="rsc3-nv-26" name="priority" value="10"/>
          <nvpair id="rsc3-nv-27" name="failure-timeout" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-15" name="monitor" interval="30s" timeout="90s"/>
          <op id="rsc3-start-16" name="start" interval="0s"/>
          <op id="rsc3-stop-17" name="stop" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-6">
          <nvpair id="rsc1-nv-5" name="options" value="options-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-7" name="requires" value="quorum"/>
          <nvpair id="rsc1-nv-8" name="failure-timeout" value="30s"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="30s"/>
          <op id="rsc1-stop-4" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="systemd" type="httpd">
        <meta_attributes id="rsc4-set-32">
          <nvpair id="rsc4-nv-30" name="priority" value="1"/>
          <nvpair id="rsc4-nv-31" name="failure-timeout" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc4-monitor-29" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="rsc5" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc5-set-39">
          <nvpair id="rsc5-nv-37" name="options" value="options-1"/>
          <nvpair id="rsc5-nv-38" name="device" value="device-1"/>
        </instance_attributes>
        <meta_attributes id="rsc5-set-41">
          <nvpair id="rsc5-nv-40" name="failure-timeout" value="30s"/>
        </meta_attributes>
        <operations>
          <op id="rsc5-monitor-33" name="monitor" interval="20s"/>
          <op id="rsc5-monitor-34" name="monitor" interval="60" timeout="40"/>
          <op id="rsc5-start-35" name="start" interval="0" timeout="40"/>
          <op id="rsc5-stop-36" name="stop" interval="0" timeout="90s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <meta_attributes id="rsc2-set-14">
          <nvpair id="rsc2-nv-11" name="priority" value="-3"/>
          <nvpair id="rsc2-nv-12" name="migration-threshold" value="2"/>
          <nvpair id="rsc2-nv-13" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-stop-10" name="stop" interval="0s" timeout="90s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-42" rsc="rsc3">
        <rule id="rule-46" score-attribute="absent">
          <expression id="expr-43" attribute="#uname" operation="ne" value="ha1"/>
          <rule id="rule-44" score="0">
            <expression id="expr-45" attribute="#kind" operation="ne" value="cluster"/>
          </rule>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-48" score="200">
        <resource_set id="set-47" sequential="false">
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc5"/>
          <resource_ref id="rsc4"/>
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="migration-threshold" value="3"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-50">
          <nvpair id="status-1-nv-49" name="#health-cpu" value="red"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_monitor_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;12:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="7" op-status="0" interval="0" op-digest="678afa3e81c3935be438fe86d811cd5a"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_77000" operation_key="rsc2_monitor_77000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="77000" last-rc-change="1699999940" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha2" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="2">
        <instance_attributes id="status-2-set-52">
          <nvpair id="status-2-nv-51" name="standby" value="true"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:2;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha2" call-id="12" rc-code="2" op-status="2" interval="0" op-digest="678afa3e81c3935be438fe86d811cd5a"/>
            <lrm_rsc_op id="rsc3_last_failure_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:2;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha2" call-id="12" rc-code="2" op-status="2" interval="0" op-digest="678afa3e81c3935be438fe86d811cd5a"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="6" rc-code="0" op-status="0" interval="0" op-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
