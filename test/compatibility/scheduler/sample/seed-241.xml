<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="0" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-32">
        <nvpair id="cib-bootstrap-options-nv-27" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-28" name="no-quorum-policy" value="ignore"/>
        <nvpair id="cib-bootstrap-options-nv-29" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-30" name="remove-after-stop" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-31" name="placement-strategy" value="minimal"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-35">
          <nvpair id="nodes-ha1-nv-33" name="site" value="a"/>
          <nvpair id="nodes-ha1-nv-34" name="rack" value="2"/>
        </instance_attributes>
        <utilization id="nodes-ha1-set-38">
          <nvpair id="nodes-ha1-nv-36" name="cpu" value="1"/>
          <nvpair id="nodes-ha1-nv-37" name="memory" value="3072"/>
        </utilization>
      </node>
      <node id="uuid2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-41">
          <nvpair id="nodes-ha2-nv-39" name="site" value="b"/>
          <nvpair id="nodes-ha2-nv-40" name="rack" value="1"/>
        </instance_attributes>
        <utilization id="nodes-ha2-set-43">
          <nvpair id="nodes-ha2-nv-42" name="memory" value="0"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <group id="grp1">
        <primitive id="grp1m1" class="lsb" type="tool">
          <meta_attributes id="grp1m1-set-23">
            <nvpair id="grp1m1-nv-22" name="failure-timeout" value="0"/>
          </meta_attributes>
        </primitive>
      </group>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-7">
          <nvpair id="rsc1-nv-6" name="device" value="device-2"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-8" name="target-role" value="Stopped"/>
        </meta_attributes>
        <utilization id="rsc1-set-12">
          <nvpair id="rsc1-nv-10" name="cpu" value="2"/>
          <nvpair id="rsc1-nv-11" name="memory" value="0"/>
        </utilization>
        <operations>
          <op id="rsc1-monitor-5" name="monitor" interval="20" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-18">
          <nvpair id="rsc2-nv-17" name="options" value="options-3"/>
        </instance_attributes>
        <utilization id="rsc2-set-21">
          <nvpair id="rsc2-nv-19" name="cpu" value="2"/>
          <nvpair id="rsc2-nv-20" name="memory" value="2048"/>
        </utilization>
        <operations>
          <op id="rsc2-monitor-13" name="monitor" interval="10"/>
          <op id="rsc2-monitor-14" name="monitor" interval="17" timeout="40" role="Stopped"/>
          <op id="rsc2-start-15" name="start" interval="0" timeout="40"/>
          <op id="rsc2-stop-16" name="stop" interval="0s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-24" rsc-pattern="grp|cln" node="ha2" score="+INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-4" score="19">
        <rule id="rule-2" score="INFINITY" boolean-op="and">
          <date_expression id="expr-1" operation="gt" start="2023-11-14 23:13:20Z"/>
        </rule>
        <nvpair id="rsc-defaults-nv-3" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp1m1" class="lsb" type="tool">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;3:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
            <lrm_rsc_op id="rsc1_monitor_20000" operation_key="rsc1_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="0" op-status="0" interval="20000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="e27e43cf34447ab814c5c7ca8482e401"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="false" crmd="offline" join="down" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-26">
          <nvpair id="status-uuid2-nv-25" name="pingd" value="200"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="grp1m1" class="lsb" type="tool">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;3:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="3" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="5" rc-code="0" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
