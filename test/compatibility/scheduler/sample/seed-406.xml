<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-49">
        <nvpair id="cib-bootstrap-options-nv-48" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="ha2"/>
    </nodes>
    <resources>
      <clone id="cln1">
        <meta_attributes id="cln1-set-43">
          <nvpair id="cln1-nv-41" name="ordered" value="true"/>
          <nvpair id="cln1-nv-42" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="systemd" type="httpd">
          <meta_attributes id="cln1p-set-40">
            <nvpair id="cln1p-nv-38" name="critical" value="false"/>
            <nvpair id="cln1p-nv-39" name="migration-threshold" value="INFINITY"/>
          </meta_attributes>
          <operations>
            <op id="cln1p-monitor-36" name="monitor" interval="30" on-fail="stop"/>
            <op id="cln1p-start-37" name="start" interval="0"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="cln2-set-35">
          <nvpair id="cln2-nv-33" name="migration-threshold" value="3"/>
          <nvpair id="cln2-nv-34" name="ordered" value="true"/>
        </meta_attributes>
        <primitive id="cln2p" class="lsb" type="tool">
          <meta_attributes id="cln2p-set-32">
            <nvpair id="cln2p-nv-30" name="priority" value="10"/>
            <nvpair id="cln2p-nv-31" name="migration-threshold" value="3"/>
          </meta_attributes>
        </primitive>
      </clone>
      <primitive id="rsc2" class="systemd" type="httpd">
        <meta_attributes id="rsc2-set-21">
          <nvpair id="rsc2-nv-19" name="priority" value="-3"/>
          <nvpair id="rsc2-nv-20" name="critical" value="false"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-17" name="monitor" interval="20s" timeout="40"/>
          <op id="rsc2-stop-18" name="stop" interval="0s" on-fail="ignore"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-12">
          <nvpair id="rsc1-nv-10" name="state" value="state-2"/>
          <nvpair id="rsc1-nv-11" name="device" value="device-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-16">
          <nvpair id="rsc1-nv-13" name="resource-stickiness" value="5"/>
          <nvpair id="rsc1-nv-14" name="critical" value="false"/>
          <nvpair id="rsc1-nv-15" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-8" name="monitor" interval="20" timeout="20s"/>
          <op id="rsc1-stop-9" name="stop" interval="0s" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="systemd" type="httpd">
        <meta_attributes id="rsc4-set-29">
          <nvpair id="rsc4-nv-27" name="resource-stickiness" value="INFINITY"/>
          <nvpair id="rsc4-nv-28" name="migration-threshold" value="2"/>
        </meta_attributes>
        <operations>
          <op id="rsc4-monitor-23" name="monitor" interval="10s" on-fail="ignore"/>
          <op id="rsc4-monitor-24" name="monitor" interval="17" on-fail="standby" role="Stopped"/>
          <op id="rsc4-start-25" name="start" interval="0s" timeout="90s"/>
          <op id="rsc4-stop-26" name="stop" interval="0s"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="systemd" type="httpd">
        <operations>
          <op id="rsc3-monitor-22" name="monitor" interval="30" timeout="20s" on-fail="stop"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord-44" first="cln1" then="cln2" symmetrical="false"/>
      <rsc_order id="ord-45" first="cln2" then="rsc2" score="10" symmetrical="false"/>
      <rsc_ticket id="tic-46" rsc="cln2" ticket="ticketA"/>
      <rsc_ticket id="tic-47" rsc="rsc4" ticket="ticketB" loss-policy="freeze"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-3">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="INFINITY"/>
        <nvpair id="rsc-defaults-nv-2" name="migration-threshold" value="3"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-7" score="6">
        <rule id="rule-5" score="INFINITY" boolean-op="and">
          <op_expression id="expr-4" name="monitor" interval="20s"/>
        </rule>
        <nvpair id="op-defaults-nv-6" name="timeout" value="77s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln1p" class="systemd" type="httpd">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_last_failure_0" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:4;10:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="10" rc-code="4" op-status="0" interval="30000" last-rc-change="1699999717" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="cln1p_monitor_30000" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:4;10:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="10" rc-code="4" op-status="0" interval="30000" last-rc-change="1699999717" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln2p" class="lsb" type="tool">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_20000" operation_key="rsc2_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="c2a712efd2293923763d9f0b4c6bad17"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="6c1415934bf254220cb241e232500219"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc4_monitor_10000" operation_key="rsc4_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:190;16:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="16" rc-code="190" op-status="0" interval="10000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" standby="false" last-granted="1699996000"/>
    </tickets>
  </status>
</cib>
