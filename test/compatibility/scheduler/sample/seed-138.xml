<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-27">
        <nvpair id="cib-bootstrap-options-nv-25" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-26" name="symmetric-cluster" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1"/>
      <node id="2" uname="node2"/>
      <node id="uuid3" uname="node3"/>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-5">
          <nvpair id="rsc1-nv-3" name="ip" value="ip-1"/>
          <nvpair id="rsc1-nv-4" name="state" value="state-3"/>
        </instance_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-8">
          <nvpair id="rsc2-nv-7" name="device" value="device-2"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-6" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-9" rsc="rsc2" node="node3" score="1"/>
      <rsc_location id="loc-10" rsc="rsc2" node="node2" score="-10"/>
      <rsc_colocation id="col-11" rsc="rsc1" with-rsc="rsc2" score="-INFINITY"/>
      <rsc_colocation id="col-12" rsc="rsc2" with-rsc="rsc1" score="INFINITY" influence="false"/>
      <rsc_colocation id="col-13" rsc="rsc1" with-rsc="rsc2" score="INFINITY"/>
      <rsc_colocation id="col-15" score="5">
        <resource_set id="set-14" sequential="false">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc1"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-16" first="rsc1" then="rsc2"/>
      <rsc_order id="ord-17" first="rsc1" then="rsc2"/>
      <rsc_order id="ord-18" first="rsc1" then="rsc2"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="is-managed" value="true"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-21">
          <nvpair id="status-uuid1-nv-19" name="fail-count-rsc2#start_0" value="INFINITY"/>
          <nvpair id="status-uuid1-nv-20" name="last-failure-rsc2#start_0" value="1699999744"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="2781bad895f5fa719b1b52784c101a8d" op-force-restart=" state " op-restart-digest="af83dd04f4063110bba352f4db38fb5e"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:6;9:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="9" rc-code="6" op-status="0" interval="0" last-rc-change="1699999744" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
            <lrm_rsc_op id="rsc2_last_failure_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:6;9:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="9" rc-code="6" op-status="0" interval="0" last-rc-change="1699999744" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="down" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2-set-24">
          <nvpair id="status-2-nv-22" name="fail-count-rsc1#start_0" value="INFINITY"/>
          <nvpair id="status-2-nv-23" name="last-failure-rsc1#start_0" value="1699999977"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;16:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node2" call-id="16" rc-code="1" op-status="0" interval="0" last-rc-change="1699999977" exec-time="11" queue-time="0" op-digest="58c7b6b04cd4d01665ceb88d2a83fff7"/>
            <lrm_rsc_op id="rsc1_last_failure_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;16:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node2" call-id="16" rc-code="1" op-status="0" interval="0" last-rc-change="1699999977" exec-time="11" queue-time="0" op-digest="58c7b6b04cd4d01665ceb88d2a83fff7"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid3" uname="node3" in_ccm="true" crmd="online" join="down" expected="member">
      <lrm id="uuid3">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node3" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="58c7b6b04cd4d01665ceb88d2a83fff7"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node3" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node3" call-id="13" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="be45286ee84913a45d4305d4ec2b95f7"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node3" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node3" call-id="9" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
