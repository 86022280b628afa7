<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-75">
        <nvpair id="cib-bootstrap-options-nv-69" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-70" name="stonith-action" value="off"/>
        <nvpair id="cib-bootstrap-options-nv-71" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-72" name="node-health-strategy" value="migrate-on-red"/>
        <nvpair id="cib-bootstrap-options-nv-73" name="node-health-red" value="-INFINITY"/>
        <nvpair id="cib-bootstrap-options-nv-74" name="node-health-green" value="0"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1"/>
    </nodes>
    <resources>
      <primitive id="rsc3" class="lsb" type="tool">
        <operations>
          <op id="rsc3-monitor-25" name="monitor" interval="17" timeout="90s" role="Stopped"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-14">
          <nvpair id="rsc1-nv-12" name="state" value="state-2"/>
          <nvpair id="rsc1-nv-13" name="options" value="options-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-17">
          <nvpair id="rsc1-nv-15" name="resource-stickiness" value="INFINITY"/>
          <nvpair id="rsc1-nv-16" name="priority" value="-3"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-11" name="monitor" interval="20"/>
        </operations>
      </primitive>
      <clone id="cln2">
        <meta_attributes id="cln2-set-40">
          <nvpair id="cln2-nv-37" name="priority" value="7"/>
          <nvpair id="cln2-nv-38" name="clone-max" value="1"/>
          <nvpair id="cln2-nv-39" name="notify" value="true"/>
        </meta_attributes>
        <group id="cln2g">
          <primitive id="cln2gm1" class="ocf" provider="heartbeat" type="IPaddr2">
            <instance_attributes id="cln2gm1-set-28">
              <nvpair id="cln2gm1-nv-27" name="ip" value="ip-3"/>
            </instance_attributes>
            <meta_attributes id="cln2gm1-set-30">
              <nvpair id="cln2gm1-nv-29" name="priority" value="5"/>
            </meta_attributes>
            <operations>
              <op id="cln2gm1-monitor-26" name="monitor" interval="30" timeout="20s"/>
            </operations>
          </primitive>
          <primitive id="cln2gm2" class="systemd" type="httpd">
            <meta_attributes id="cln2gm2-set-36">
              <nvpair id="cln2gm2-nv-32" name="resource-stickiness" value="-5"/>
              <nvpair id="cln2gm2-nv-33" name="priority" value="1"/>
              <nvpair id="cln2gm2-nv-34" name="target-role" value="Stopped"/>
              <nvpair id="cln2gm2-nv-35" name="failure-timeout" value="1h"/>
            </meta_attributes>
            <operations>
              <op id="cln2gm2-stop-31" name="stop" interval="0s" timeout="40"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <clone id="cln1">
        <meta_attributes id="cln1-set-50">
          <nvpair id="cln1-nv-48" name="target-role" value="Promoted"/>
          <nvpair id="cln1-nv-49" name="clone-max" value="1"/>
        </meta_attributes>
        <group id="cln1g">
          <primitive id="cln1gm1" class="ocf" provider="heartbeat" type="Filesystem">
            <instance_attributes id="cln1gm1-set-44">
              <nvpair id="cln1gm1-nv-42" name="state" value="state-3"/>
              <nvpair id="cln1gm1-nv-43" name="device" value="device-2"/>
            </instance_attributes>
            <meta_attributes id="cln1gm1-set-47">
              <nvpair id="cln1gm1-nv-45" name="resource-stickiness" value="100"/>
              <nvpair id="cln1gm1-nv-46" name="priority" value="5"/>
            </meta_attributes>
            <operations>
              <op id="cln1gm1-monitor-41" name="monitor" interval="30"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc2-set-20">
          <nvpair id="rsc2-nv-18" name="ip" value="ip-2"/>
          <nvpair id="rsc2-nv-19" name="state" value="state-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-24">
          <nvpair id="rsc2-nv-21" name="resource-stickiness" value="INFINITY"/>
          <nvpair id="rsc2-nv-22" name="failure-timeout" value="0"/>
          <nvpair id="rsc2-nv-23" name="allow-unhealthy-nodes" value="true"/>
        </meta_attributes>
      </primitive>
      <primitive id="fencer" class="stonith" type="fence_ipmilan">
        <operations>
          <op id="fencer-monitor-10" name="monitor" interval="30s" timeout="40"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-51" rsc="rsc3" node="ha1" score="-10"/>
      <rsc_location id="loc-52" rsc="cln1" node="ha1" score="5"/>
      <rsc_location id="loc-53" rsc="rsc2" node="ha1" score="10"/>
      <rsc_location id="loc-54" rsc="rsc3">
        <rule id="rule-57" score-attribute="weight" boolean-op="and">
          <expression id="expr-55" attribute="#kind" operation="eq" value="cluster"/>
          <expression id="expr-56" attribute="#kind" operation="eq" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-58" rsc="rsc2">
        <rule id="rule-60" score-attribute="absent">
          <expression id="expr-59" attribute="absent" operation="eq" value="cluster" type="string"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-61" rsc="cln2" with-rsc="rsc3" score="-INFINITY" node-attribute="rack"/>
      <rsc_colocation id="col-62" rsc="cln1" with-rsc="rsc2" score="1"/>
      <rsc_order id="ord-63" first="rsc3" then="rsc2" symmetrical="false"/>
      <rsc_order id="ord-66" kind="Mandatory" symmetrical="false">
        <resource_set id="set-64" sequential="false">
          <resource_ref id="rsc3"/>
        </resource_set>
        <resource_set id="set-65">
          <resource_ref id="rsc1"/>
          <resource_ref id="cln2"/>
          <resource_ref id="cln1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="5"/>
      </meta_attributes>
      <meta_attributes id="rsc-defaults-set-7" score="14">
        <rule id="rule-5" score="INFINITY" boolean-op="and">
          <date_expression id="expr-3" operation="date_spec">
            <date_spec id="spec-4" monthdays="14"/>
          </date_expression>
        </rule>
        <nvpair id="rsc-defaults-nv-6" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-9">
        <nvpair id="op-defaults-nv-8" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-68">
          <nvpair id="status-1-nv-67" name="#health-disk" value="green"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="lsb" type="tool">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="9086ed12a76ac0f882fe0e10a9ebcdd0"/>
            <lrm_rsc_op id="rsc1_stop_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="9086ed12a76ac0f882fe0e10a9ebcdd0"/>
          </lrm_resource>
          <lrm_resource id="cln1gm1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="cln1gm1_last_0" operation_key="cln1gm1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="896d66810466180cfb4fe0c658f8bc91"/>
            <lrm_rsc_op id="cln1gm1_monitor_30000" operation_key="cln1gm1_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="ef89e6f606f7c1bc875d9138c30d9a55"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="5646b7559397a3f67cedf2555df49b82"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
