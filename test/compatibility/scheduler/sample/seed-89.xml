<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-37">
        <nvpair id="cib-bootstrap-options-nv-34" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-35" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-36" name="placement-strategy" value="utilization"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-39">
          <nvpair id="nodes-ha1-nv-38" name="standby" value="on"/>
        </instance_attributes>
        <utilization id="nodes-ha1-set-42">
          <nvpair id="nodes-ha1-nv-40" name="cpu" value="7"/>
          <nvpair id="nodes-ha1-nv-41" name="memory" value="2560"/>
        </utilization>
      </node>
      <node id="2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-44">
          <nvpair id="nodes-ha2-nv-43" name="standby" value="on"/>
        </instance_attributes>
        <utilization id="nodes-ha2-set-46">
          <nvpair id="nodes-ha2-nv-45" name="memory" value="2560"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc3-set-12">
          <nvpair id="rsc3-nv-11" name="options" value="options-1"/>
        </instance_attributes>
        <utilization id="rsc3-set-14">
          <nvpair id="rsc3-nv-13" name="cpu" value="2"/>
        </utilization>
        <operations>
          <op id="rsc3-monitor-9" name="monitor" interval="20s"/>
          <op id="rsc3-monitor-10" name="monitor" interval="60"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc2-set-8">
          <nvpair id="rsc2-nv-6" name="state" value="state-2"/>
          <nvpair id="rsc2-nv-7" name="device" value="device-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-5" name="monitor" interval="30"/>
        </operations>
      </primitive>
      <clone id="prm1">
        <meta_attributes id="prm1-set-25">
          <nvpair id="prm1-nv-23" name="promotable" value="true"/>
          <nvpair id="prm1-nv-24" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
          <instance_attributes id="prm1p-set-20">
            <nvpair id="prm1p-nv-18" name="state" value="state-3"/>
            <nvpair id="prm1p-nv-19" name="options" value="options-3"/>
          </instance_attributes>
          <utilization id="prm1p-set-22">
            <nvpair id="prm1p-nv-21" name="cpu" value="1"/>
          </utilization>
          <operations>
            <op id="prm1p-monitor-15" name="monitor" interval="10" timeout="20s"/>
            <op id="prm1p-stop-16" name="stop" interval="0s"/>
            <op id="prm1p-demote-17" name="demote" interval="0" timeout="90s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc1" class="lsb" type="tool">
        <utilization id="rsc1-set-4">
          <nvpair id="rsc1-nv-3" name="cpu" value="0"/>
        </utilization>
        <operations>
          <op id="rsc1-monitor-1" name="monitor" interval="10s"/>
          <op id="rsc1-stop-2" name="stop" interval="0"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-26" rsc="prm1" node="ha1" score="INFINITY" resource-discovery="always"/>
      <rsc_location id="loc-27" rsc="prm1" role="Promoted" node="ha1" score="-10"/>
      <rsc_colocation id="col-29" rsc="rsc3" with-rsc="rsc1" score="INFINITY"/>
      <rsc_order id="ord-30" first="rsc2" then="rsc3" kind="Optional"/>
      <rsc_order id="ord-31" first="prm1" then="rsc1" kind="Mandatory"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="uuid1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-33">
          <nvpair id="status-uuid1-nv-32" name="master-prm1p" value="0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_monitor_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="88209fb50f5986cfeb618df334f81823"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_start_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="8d36e0caaf50d0455d579d80aa8a1424"/>
            <lrm_rsc_op id="rsc2_monitor_30000" operation_key="rsc2_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="30000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="1e462f732b55a9ca3e83dc900953ba54"/>
          </lrm_resource>
          <lrm_resource id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1p_monitor_0" operation_key="prm1p_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="e81abe33f7193d488afeece7d8c2055c"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="14" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="88209fb50f5986cfeb618df334f81823"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
