<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="0" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-32">
        <nvpair id="cib-bootstrap-options-nv-26" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-27" name="no-quorum-policy" value="demote"/>
        <nvpair id="cib-bootstrap-options-nv-28" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-29" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-30" name="shutdown-lock" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-31" name="shutdown-lock-limit" value="1h"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-35">
          <nvpair id="nodes-ha1-nv-33" name="site" value="b"/>
          <nvpair id="nodes-ha1-nv-34" name="rack" value="10"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="node2">
        <instance_attributes id="nodes-node2-set-38">
          <nvpair id="nodes-node2-nv-36" name="site" value="a"/>
          <nvpair id="nodes-node2-nv-37" name="rack" value="1"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="systemd" type="httpd">
        <operations>
          <op id="rsc1-monitor-1" name="monitor" interval="20"/>
        </operations>
      </primitive>
      <primitive id="rsc5" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc5-set-15">
          <nvpair id="rsc5-nv-11" name="ip" value="ip-3"/>
          <nvpair id="rsc5-nv-12" name="state" value="state-3"/>
          <nvpair id="rsc5-nv-13" name="options" value="options-3"/>
          <nvpair id="rsc5-nv-14" name="device" value="device-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc5-start-9" name="start" interval="0"/>
          <op id="rsc5-stop-10" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc4" class="systemd" type="httpd">
        <operations>
          <op id="rsc4-monitor-7" name="monitor" interval="10s" on-fail="ignore"/>
          <op id="rsc4-start-8" name="start" interval="0s" on-fail="standby"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="systemd" type="httpd">
        <operations>
          <op id="rsc2-monitor-2" name="monitor" interval="20s"/>
          <op id="rsc2-start-3" name="start" interval="0" timeout="90s" on-fail="fence"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc3-set-6">
          <nvpair id="rsc3-nv-5" name="device" value="device-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc3-monitor-4" name="monitor" interval="20"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-16" rsc="rsc5" node="node2" score="5"/>
      <rsc_location id="loc-17" rsc="rsc5" node="ha1" score="INFINITY" resource-discovery="never"/>
      <rsc_location id="loc-18" rsc="rsc4" node="ha1" score="10"/>
      <rsc_location id="loc-19" rsc="rsc4" node="node2" score="100"/>
      <rsc_location id="loc-20" rsc="rsc3" node="ha1" score="100"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-23">
          <nvpair id="status-1-nv-21" name="terminate" value="1"/>
          <nvpair id="status-1-nv-22" name="pingd" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc5" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc5_last_0" operation_key="rsc5_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;13:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="dfe59173a42399371eb6797032b3d6c7"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="0f3f4178ade17582bcfc07f47b435c75"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-25">
          <nvpair id="status-uuid2-nv-24" name="terminate" value="1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc5" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc5_monitor_0" operation_key="rsc5_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="dfe59173a42399371eb6797032b3d6c7"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc4_monitor_0" operation_key="rsc4_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_stop_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="1a7f0662a8fafa9dcb116d3ca7131af8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
