<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-36">
        <nvpair id="cib-bootstrap-options-nv-33" name="stonith-action" value="reboot"/>
        <nvpair id="cib-bootstrap-options-nv-34" name="node-health-strategy" value="migrate-on-red"/>
        <nvpair id="cib-bootstrap-options-nv-35" name="node-health-green" value="0"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1">
        <instance_attributes id="nodes-node1-set-38">
          <nvpair id="nodes-node1-nv-37" name="site" value="b"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="node2">
        <instance_attributes id="nodes-node2-set-41">
          <nvpair id="nodes-node2-nv-39" name="site" value="b"/>
          <nvpair id="nodes-node2-nv-40" name="weight" value="-50"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc1-set-7">
          <nvpair id="rsc1-nv-6" name="device" value="device-1"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-11">
          <nvpair id="rsc1-nv-8" name="multiple-active" value="stop_only"/>
          <nvpair id="rsc1-nv-9" name="migration-threshold" value="1"/>
          <nvpair id="rsc1-nv-10" name="failure-timeout" value="1h"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="20s"/>
          <op id="rsc1-start-4" name="start" interval="0" on-fail="stop"/>
          <op id="rsc1-stop-5" name="stop" interval="0s" timeout="20s" on-fail="block"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-16">
          <nvpair id="rsc2-nv-13" name="ip" value="ip-3"/>
          <nvpair id="rsc2-nv-14" name="state" value="state-3"/>
          <nvpair id="rsc2-nv-15" name="options" value="options-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-20">
          <nvpair id="rsc2-nv-17" name="requires" value="nothing"/>
          <nvpair id="rsc2-nv-18" name="allow-migrate" value="true"/>
          <nvpair id="rsc2-nv-19" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-start-12" name="start" interval="0" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_ipmilan">
        <operations>
          <op id="fencer-monitor-1" name="monitor" interval="17s" timeout="90s" on-fail="stop" role="Stopped"/>
          <op id="fencer-start-2" name="start" interval="0" on-fail="fence"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-21" rsc="fencer" node="node2" score="150"/>
      <rsc_location id="loc-22" rsc="rsc1">
        <rule id="rule-24" score-attribute="pingd" boolean-op="and">
          <expression id="expr-23" attribute="absent" operation="eq" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_order id="ord-26">
        <resource_set id="set-25" sequential="false">
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-29">
          <nvpair id="status-uuid1-nv-27" name="pingd" value="200"/>
          <nvpair id="status-uuid1-nv-28" name="#health-cpu" value="30"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="1a7f0662a8fafa9dcb116d3ca7131af8"/>
            <lrm_rsc_op id="rsc1_monitor_20000" operation_key="rsc1_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="bf34596f31706d0e2de8872f3e880774"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="68d0eb2b13bf1af2d7a4932e7bb63609"/>
            <lrm_rsc_op id="rsc2_stop_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="68d0eb2b13bf1af2d7a4932e7bb63609"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="node2" in_ccm="false" crmd="offline" join="member" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-32">
          <nvpair id="status-uuid2-nv-30" name="pingd" value="1000"/>
          <nvpair id="status-uuid2-nv-31" name="#health-cpu" value="green"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="1a7f0662a8fafa9dcb116d3ca7131af8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;3:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="68d0eb2b13bf1af2d7a4932e7bb63609"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_ipmilan">
            <lrm_rsc_op id="fencer_start_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="9" rc-code="7" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
