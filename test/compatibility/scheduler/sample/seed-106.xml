<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-50">
        <nvpair id="cib-bootstrap-options-nv-45" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-46" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-47" name="enable-startup-probes" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-48" name="concurrent-fencing" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-49" name="placement-strategy" value="minimal"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1">
        <instance_attributes id="nodes-node1-set-54">
          <nvpair id="nodes-node1-nv-51" name="site" value="a"/>
          <nvpair id="nodes-node1-nv-52" name="rack" value="1"/>
          <nvpair id="nodes-node1-nv-53" name="weight" value="INFINITY"/>
        </instance_attributes>
        <utilization id="nodes-node1-set-56">
          <nvpair id="nodes-node1-nv-55" name="cpu" value="1"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-5">
          <nvpair id="rsc1-nv-2" name="state" value="state-2"/>
          <nvpair id="rsc1-nv-3" name="options" value="options-3"/>
          <nvpair id="rsc1-nv-4" name="device" value="device-2"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-6" name="resource-stickiness" value="0"/>
          <nvpair id="rsc1-nv-7" name="requires" value="quorum"/>
          <nvpair id="rsc1-nv-8" name="failure-timeout" value="5min"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-start-1" name="start" interval="0"/>
        </operations>
      </primitive>
      <clone id="prm1">
        <meta_attributes id="prm1-set-28">
          <nvpair id="prm1-nv-27" name="promotable" value="true"/>
        </meta_attributes>
        <group id="prm1g">
          <primitive id="prm1gm1" class="ocf" provider="pacemaker" type="Stateful">
            <instance_attributes id="prm1gm1-set-18">
              <nvpair id="prm1gm1-nv-15" name="ip" value="ip-1"/>
              <nvpair id="prm1gm1-nv-16" name="options" value="options-2"/>
              <nvpair id="prm1gm1-nv-17" name="device" value="device-2"/>
            </instance_attributes>
            <meta_attributes id="prm1gm1-set-20">
              <nvpair id="prm1gm1-nv-19" name="requires" value="quorum"/>
            </meta_attributes>
            <operations>
              <op id="prm1gm1-demote-14" name="demote" interval="0"/>
            </operations>
          </primitive>
          <primitive id="prm1gm2" class="ocf" provider="pacemaker" type="Stateful">
            <instance_attributes id="prm1gm2-set-24">
              <nvpair id="prm1gm2-nv-22" name="options" value="options-2"/>
              <nvpair id="prm1gm2-nv-23" name="device" value="device-1"/>
            </instance_attributes>
            <meta_attributes id="prm1gm2-set-26">
              <nvpair id="prm1gm2-nv-25" name="requires" value="quorum"/>
            </meta_attributes>
            <operations>
              <op id="prm1gm2-stop-21" name="stop" interval="0s"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc2" class="lsb" type="tool">
        <meta_attributes id="rsc2-set-13">
          <nvpair id="rsc2-nv-12" name="requires" value="quorum"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-10" name="monitor" interval="10s" timeout="90s"/>
          <op id="rsc2-monitor-11" name="monitor" interval="60"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-29" rsc="rsc2" with-rsc="rsc1" score="-5"/>
      <rsc_colocation id="col-30" rsc="rsc2" with-rsc="prm1" score="INFINITY"/>
      <rsc_colocation id="col-31" rsc="rsc2" with-rsc="prm1" score="20"/>
      <rsc_colocation id="col-32" rsc="prm1" with-rsc="rsc1" score="INFINITY"/>
      <rsc_order id="ord-33" first="prm1" then="rsc2" first-action="start"/>
      <rsc_order id="ord-34" first="rsc1" then="prm1" first-action="stop" then-action="promote"/>
      <rsc_order id="ord-35" first="prm1" then="rsc2"/>
      <rsc_order id="ord-37">
        <resource_set id="set-36" sequential="true">
          <resource_ref id="rsc1"/>
          <resource_ref id="prm1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="tic-38" rsc="prm1" ticket="ticketA" loss-policy="stop" rsc-role="Promoted"/>
      <rsc_ticket id="tic-39" rsc="rsc1" ticket="ticketB" loss-policy="demote"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-44">
          <nvpair id="status-uuid1-nv-40" name="pingd" value="1000"/>
          <nvpair id="status-uuid1-nv-41" name="fail-count-prm1gm1#demote_0" value="2"/>
          <nvpair id="status-uuid1-nv-42" name="last-failure-prm1gm1#demote_0" value="1699999743"/>
          <nvpair id="status-uuid1-nv-43" name="master-prm1gm1" value="0"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="33d63813b8d89976968c433d0ced967e"/>
            <lrm_rsc_op id="rsc1_monitor_77000" operation_key="rsc1_monitor_77000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="14" rc-code="0" op-status="0" interval="77000" last-rc-change="1699999940" exec-time="11" queue-time="0" op-digest="cd0653d8b4027bb4fd1e01cdfc1b18fe"/>
          </lrm_resource>
          <lrm_resource id="prm1gm1" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1gm1_last_0" operation_key="prm1gm1_demote_0" operation="demote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:7;17:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="17" rc-code="7" op-status="2" interval="0" last-rc-change="1699999743" exec-time="11" queue-time="0" op-digest="9e3aa7c9aafa939a1222377a5648812f"/>
            <lrm_rsc_op id="prm1gm1_last_failure_0" operation_key="prm1gm1_demote_0" operation="demote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="2:7;17:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="17" rc-code="7" op-status="2" interval="0" last-rc-change="1699999743" exec-time="11" queue-time="0" op-digest="9e3aa7c9aafa939a1222377a5648812f"/>
          </lrm_resource>
          <lrm_resource id="prm1gm2" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1gm2_last_0" operation_key="prm1gm2_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699910005" exec-time="11" queue-time="0" op-digest="8f952fd274ee9a7e6feeebd5255993e4"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_10000" operation_key="rsc2_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="15:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;15:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="15" rc-code="0" op-status="0" interval="10000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="8f6a313464b7f9e3a31cb448458b700e"/>
            <lrm_rsc_op id="rsc2_monitor_60000" operation_key="rsc2_monitor_60000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="17:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;17:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="17" rc-code="0" op-status="0" interval="60000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
