<cib validate-with="pacemaker-3.9" crm_feature_set="3.0.10" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-40">
        <nvpair id="cib-bootstrap-options-nv-37" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-38" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-39" name="concurrent-fencing" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-43">
          <nvpair id="nodes-ha1-nv-41" name="site" value="b"/>
          <nvpair id="nodes-ha1-nv-42" name="rack" value="10"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc3" class="systemd" type="httpd">
        <meta_attributes id="rsc3-set-20">
          <nvpair id="rsc3-nv-19" name="failure-timeout" value="30s"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-16" name="monitor" interval="20s" timeout="20s"/>
          <op id="rsc3-start-17" name="start" interval="0"/>
          <op id="rsc3-stop-18" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-7" name="state" value="state-1"/>
          <nvpair id="rsc1-nv-8" name="device" value="device-1"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-11">
          <nvpair id="rsc1-nv-10" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-5" name="monitor" interval="10"/>
          <op id="rsc1-start-6" name="start" interval="0"/>
        </operations>
      </primitive>
      <group id="grp1">
        <primitive id="grp1m1" class="ocf" provider="heartbeat" type="Filesystem">
          <meta_attributes id="grp1m1-set-27">
            <nvpair id="grp1m1-nv-25" name="migration-threshold" value="0"/>
            <nvpair id="grp1m1-nv-26" name="failure-timeout" value="30s"/>
          </meta_attributes>
          <operations>
            <op id="grp1m1-monitor-24" name="monitor" interval="10s" timeout="20s" on-fail="block"/>
          </operations>
        </primitive>
        <meta_attributes id="grp1-set-29">
          <nvpair id="grp1-nv-28" name="failure-timeout" value="5min"/>
        </meta_attributes>
      </group>
      <group id="grp2">
        <primitive id="grp2m1" class="systemd" type="httpd">
          <meta_attributes id="grp2m1-set-23">
            <nvpair id="grp2m1-nv-22" name="migration-threshold" value="0"/>
          </meta_attributes>
          <operations>
            <op id="grp2m1-monitor-21" name="monitor" interval="30s" timeout="90s" on-fail="ignore"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc2" class="lsb" type="tool">
        <meta_attributes id="rsc2-set-15">
          <nvpair id="rsc2-nv-13" name="migration-threshold" value="2"/>
          <nvpair id="rsc2-nv-14" name="failure-timeout" value="5min"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-12" name="monitor" interval="30" timeout="20s" on-fail="block"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_order id="ord-30" first="rsc2" then="grp2m1"/>
      <rsc_order id="ord-31" first="rsc3" then="rsc1"/>
      <rsc_order id="ord-34" kind="Optional">
        <resource_set id="set-32">
          <resource_ref id="rsc3"/>
        </resource_set>
        <resource_set id="set-33">
          <resource_ref id="rsc1"/>
          <resource_ref id="grp1"/>
          <resource_ref id="grp2"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="tic-35" rsc="grp2m1" ticket="ticketA"/>
      <rsc_ticket id="tic-36" rsc="grp1m1" ticket="ticketB"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-4">
        <nvpair id="op-defaults-nv-3" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc3_last_failure_0" operation_key="rsc3_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="7" op-status="0" interval="20000" last-rc-change="1699999998" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="rsc3_monitor_20000" operation_key="rsc3_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="7" op-status="0" interval="20000" last-rc-change="1699999998" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="c2226738cd373294fa8c07ec20799c5b"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="15:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;15:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="15" rc-code="0" op-status="0" interval="10000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="a2c623be39017da21954618c78eb8ebe"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;16:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="16" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" class="systemd" type="httpd">
            <lrm_rsc_op id="grp2m1_last_0" operation_key="grp2m1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="17:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;17:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="17" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_last_failure_0" operation_key="rsc2_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="20:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:6;20:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha1" call-id="20" rc-code="6" op-status="0" interval="30000" last-rc-change="1699999867" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
            <lrm_rsc_op id="rsc2_monitor_30000" operation_key="rsc2_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="20:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:6;20:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha1" call-id="20" rc-code="6" op-status="0" interval="30000" last-rc-change="1699999867" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
