<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="0" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-32">
        <nvpair id="cib-bootstrap-options-nv-30" name="startup-fencing" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-31" name="placement-strategy" value="balanced"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <utilization id="nodes-ha1-set-35">
          <nvpair id="nodes-ha1-nv-33" name="cpu" value="8"/>
          <nvpair id="nodes-ha1-nv-34" name="memory" value="1024"/>
        </utilization>
      </node>
      <node id="2" uname="ha2">
        <utilization id="nodes-ha2-set-37">
          <nvpair id="nodes-ha2-nv-36" name="cpu" value="4"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc1-set-8">
          <nvpair id="rsc1-nv-7" name="state" value="state-2"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-11">
          <nvpair id="rsc1-nv-9" name="resource-stickiness" value="0"/>
          <nvpair id="rsc1-nv-10" name="critical" value="false"/>
        </meta_attributes>
        <utilization id="rsc1-set-14">
          <nvpair id="rsc1-nv-12" name="cpu" value="2"/>
          <nvpair id="rsc1-nv-13" name="memory" value="2048"/>
        </utilization>
        <operations>
          <op id="rsc1-monitor-6" name="monitor" interval="20s" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_dummy"/>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <meta_attributes id="rsc2-set-19">
          <nvpair id="rsc2-nv-17" name="target-role" value="Stopped"/>
          <nvpair id="rsc2-nv-18" name="critical" value="false"/>
        </meta_attributes>
        <utilization id="rsc2-set-21">
          <nvpair id="rsc2-nv-20" name="cpu" value="1"/>
        </utilization>
        <operations>
          <op id="rsc2-monitor-15" name="monitor" interval="10s"/>
          <op id="rsc2-start-16" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="fencer2" class="stonith" type="fence_dummy">
        <operations>
          <op id="fencer2-start-5" name="start" interval="0"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-22" rsc="rsc1">
        <rule id="rule-24" score-attribute="absent">
          <expression id="expr-23" attribute="#kind" operation="ne" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-26" score="-INFINITY">
        <resource_set id="set-25">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-27" first="rsc1" then="rsc2"/>
      <rsc_order id="ord-28" first="rsc1" then="rsc2"/>
      <rsc_order id="ord-29" first="rsc1" then="rsc2"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="1"/>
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
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="-1:193;13:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1699999989" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="fencer2" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer2_start_0" operation_key="fencer2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fencer2_stop_0" operation_key="fencer2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="-1:193;17:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="ha1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1699999996" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="043b2a6fc55fbd5959f479fd2de162c0"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_monitor_0" operation_key="fencer_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="fencer_stop_0" operation_key="fencer_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;15:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="15" rc-code="0" op-status="0" interval="10000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="fencer2" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer2_last_0" operation_key="fencer2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
