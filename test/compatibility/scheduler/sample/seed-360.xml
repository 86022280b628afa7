<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-52">
        <nvpair id="cib-bootstrap-options-nv-51" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <template id="tpl-cln1p" class="lsb" type="tool">
        <meta_attributes id="tpl-cln1p-set-37">
          <nvpair id="tpl-cln1p-nv-36" name="priority" value="2"/>
        </meta_attributes>
        <operations>
          <op id="cln1p-monitor-31" name="monitor" interval="30" timeout="90s"/>
          <op id="cln1p-start-32" name="start" interval="0s"/>
        </operations>
      </template>
      <clone id="cln1">
        <meta_attributes id="cln1-set-39">
          <nvpair id="cln1-nv-38" name="clone-max" value="2"/>
        </meta_attributes>
        <primitive id="cln1p" template="tpl-cln1p">
          <meta_attributes id="cln1p-set-35">
            <nvpair id="cln1p-nv-33" name="resource-stickiness" value="5"/>
            <nvpair id="cln1p-nv-34" name="priority" value="10"/>
          </meta_attributes>
        </primitive>
      </clone>
      <clone id="prm1">
        <meta_attributes id="prm1-set-49">
          <nvpair id="prm1-nv-45" name="resource-stickiness" value="2"/>
          <nvpair id="prm1-nv-46" name="promotable" value="true"/>
          <nvpair id="prm1-nv-47" name="clone-max" value="1"/>
          <nvpair id="prm1-nv-48" name="master-max" value="2"/>
        </meta_attributes>
        <primitive id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
          <meta_attributes id="prm1p-set-44">
            <nvpair id="prm1p-nv-43" name="requires" value="nothing"/>
          </meta_attributes>
          <operations>
            <op id="prm1p-monitor-40" name="monitor" interval="10s" on-fail="standby"/>
            <op id="prm1p-start-41" name="start" interval="0"/>
            <op id="prm1p-promote-42" name="promote" interval="0" on-fail="demote"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc3-set-21">
          <nvpair id="rsc3-nv-19" name="ip" value="ip-2"/>
          <nvpair id="rsc3-nv-20" name="options" value="options-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc3-monitor-17" name="monitor" interval="30s"/>
          <op id="rsc3-stop-18" name="stop" interval="0s" on-fail="fence"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="lsb" type="tool">
        <meta_attributes id="rsc1-set-8">
          <nvpair id="rsc1-nv-6" name="resource-stickiness" value="INFINITY"/>
          <nvpair id="rsc1-nv-7" name="target-role" value="Started"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="30"/>
          <op id="rsc1-start-4" name="start" interval="0" timeout="20s"/>
          <op id="rsc1-stop-5" name="stop" interval="0s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc2-set-14">
          <nvpair id="rsc2-nv-10" name="ip" value="ip-1"/>
          <nvpair id="rsc2-nv-11" name="state" value="state-2"/>
          <nvpair id="rsc2-nv-12" name="options" value="options-1"/>
          <nvpair id="rsc2-nv-13" name="device" value="device-1"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-16">
          <nvpair id="rsc2-nv-15" name="requires" value="unfencing"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-9" name="monitor" interval="10" timeout="40"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <primitive id="cln2p" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="cln2p-set-26">
            <nvpair id="cln2p-nv-24" name="options" value="options-1"/>
            <nvpair id="cln2p-nv-25" name="device" value="device-2"/>
          </instance_attributes>
          <meta_attributes id="cln2p-set-30">
            <nvpair id="cln2p-nv-27" name="priority" value="1"/>
            <nvpair id="cln2p-nv-28" name="target-role" value="Started"/>
            <nvpair id="cln2p-nv-29" name="requires" value="unfencing"/>
          </meta_attributes>
          <operations>
            <op id="cln2p-monitor-22" name="monitor" interval="20s" on-fail="stop"/>
            <op id="cln2p-start-23" name="start" interval="0s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_order id="ord-50" first="cln1" then="cln2" score="INFINITY" symmetrical="false"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="5"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="cln1p" class="lsb" type="tool">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_30000" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="8f6a313464b7f9e3a31cb448458b700e"/>
          </lrm_resource>
          <lrm_resource id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1p_last_0" operation_key="prm1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="prm1p_monitor_10000" operation_key="prm1p_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="13" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc3_monitor_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="c4411245bbcf2a3bdb3d8b745db46095"/>
            <lrm_rsc_op id="rsc3_start_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="c4411245bbcf2a3bdb3d8b745db46095"/>
            <lrm_rsc_op id="rsc3_monitor_30000" operation_key="rsc3_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="13" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="47af48174426bf0912b0cabf04fe7977"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="4573fc0b5e1deab7a5385fe12f873c33"/>
          </lrm_resource>
          <lrm_resource id="cln2p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="d31f6b450f3fece5545bae4b9bf61a95"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
