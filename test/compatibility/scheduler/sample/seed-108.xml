<cib validate-with="pacemaker-3.9" crm_feature_set="3.0.10" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-28">
        <nvpair id="cib-bootstrap-options-nv-26" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-27" name="no-quorum-policy" value="stop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="uuid2" uname="node2">
        <instance_attributes id="nodes-node2-set-32">
          <nvpair id="nodes-node2-nv-29" name="standby" value="on"/>
          <nvpair id="nodes-node2-nv-30" name="site" value="b"/>
          <nvpair id="nodes-node2-nv-31" name="weight" value="INFINITY"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-6">
          <nvpair id="rsc1-nv-4" name="state" value="state-1"/>
          <nvpair id="rsc1-nv-5" name="options" value="options-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-7" name="resource-stickiness" value="-5"/>
          <nvpair id="rsc1-nv-8" name="migration-threshold" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="10s" timeout="20s" on-fail="restart"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc2-set-13">
          <nvpair id="rsc2-nv-11" name="options" value="options-1"/>
          <nvpair id="rsc2-nv-12" name="device" value="device-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-10" name="monitor" interval="30"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-14" rsc="rsc1" node="node2" score="INFINITY" resource-discovery="exclusive"/>
      <rsc_location id="loc-15" rsc="rsc1" node="node1" score="-10"/>
      <rsc_location id="loc-16" rsc="rsc2" node="node2" score="INFINITY"/>
      <rsc_location id="loc-17" rsc="rsc2" node="node1" score="0"/>
      <rsc_colocation id="col-18" rsc="rsc1" with-rsc="rsc2" score="100" influence="false"/>
      <rsc_colocation id="col-19" rsc="rsc1" with-rsc="rsc2" score="20" influence="false" node-attribute="absent"/>
      <rsc_order id="ord-20" first="rsc1" then="rsc2" kind="Mandatory"/>
      <rsc_order id="ord-21" first="rsc1" then="rsc2" kind="Mandatory"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="migration-threshold" value="0"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-23">
          <nvpair id="status-1-nv-22" name="pingd" value="100"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="c993eed30aea42e640873dc6e6ade76a"/>
            <lrm_rsc_op id="rsc1_last_failure_0" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:1;11:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="11" rc-code="1" op-status="2" interval="10000" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="d77665f6077875fbea909c0ed5e91b73"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:1;11:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="11" rc-code="1" op-status="2" interval="10000" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="d77665f6077875fbea909c0ed5e91b73"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="a6b6386494784c93c57af686e709340c"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-25">
          <nvpair id="status-uuid2-nv-24" name="pingd" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="c993eed30aea42e640873dc6e6ade76a"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;10:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node2" call-id="10" rc-code="1" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="a6b6386494784c93c57af686e709340c"/>
            <lrm_rsc_op id="rsc2_last_failure_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;10:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node2" call-id="10" rc-code="1" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="a6b6386494784c93c57af686e709340c"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
