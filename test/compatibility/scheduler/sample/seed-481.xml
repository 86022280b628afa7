<cib validate-with="pacemaker-3.9" crm_feature_set="3.0.10" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-47">
        <nvpair id="cib-bootstrap-options-nv-43" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-44" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-45" name="remove-after-stop" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-46" name="enable-startup-probes" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-49">
          <nvpair id="nodes-ha1-nv-48" name="rack" value="10"/>
        </instance_attributes>
      </node>
      <node id="2" uname="node2">
        <instance_attributes id="nodes-node2-set-54">
          <nvpair id="nodes-node2-nv-50" name="maintenance" value="true"/>
          <nvpair id="nodes-node2-nv-51" name="site" value="a"/>
          <nvpair id="nodes-node2-nv-52" name="rack" value="1"/>
          <nvpair id="nodes-node2-nv-53" name="weight" value="-50"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc2-set-11">
          <nvpair id="rsc2-nv-9" name="state" value="state-3"/>
          <nvpair id="rsc2-nv-10" name="options" value="options-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-14">
          <nvpair id="rsc2-nv-12" name="maintenance" value="true"/>
          <nvpair id="rsc2-nv-13" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-6" name="monitor" interval="10" timeout="90s"/>
          <op id="rsc2-start-7" name="start" interval="0s"/>
          <op id="rsc2-stop-8" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc1-set-2">
          <nvpair id="rsc1-nv-1" name="state" value="state-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-5">
          <nvpair id="rsc1-nv-3" name="allow-migrate" value="true"/>
          <nvpair id="rsc1-nv-4" name="failure-timeout" value="1h"/>
        </meta_attributes>
      </primitive>
      <clone id="prm1">
        <meta_attributes id="prm1-set-23">
          <nvpair id="prm1-nv-22" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
          <instance_attributes id="prm1p-set-18">
            <nvpair id="prm1p-nv-16" name="ip" value="ip-1"/>
            <nvpair id="prm1p-nv-17" name="options" value="options-3"/>
          </instance_attributes>
          <meta_attributes id="prm1p-set-21">
            <nvpair id="prm1p-nv-19" name="maintenance" value="true"/>
            <nvpair id="prm1p-nv-20" name="failure-timeout" value="1h"/>
          </meta_attributes>
          <operations>
            <op id="prm1p-monitor-15" name="monitor" interval="10"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-24" rsc="rsc2" node="ha1" score="50"/>
      <rsc_location id="loc-25" rsc="rsc2" node="node2" score="50"/>
      <rsc_location id="loc-26" rsc="rsc1" node="node2" score="50"/>
      <rsc_location id="loc-27" rsc="prm1">
        <rule id="rule-31" score="-10" boolean-op="or">
          <date_expression id="expr-28" operation="date_spec">
            <date_spec id="spec-29" weekdays="2" hours="-23"/>
          </date_expression>
          <expression id="expr-30" attribute="#kind" operation="eq" value="cluster" type="string"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-32" rsc="rsc2">
        <rule id="rule-34" score="5">
          <expression id="expr-33" attribute="#kind" operation="eq" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-35" rsc="prm1" role="Promoted" node="ha1" score="50"/>
      <rsc_colocation id="col-38" score="-INFINITY">
        <resource_set id="set-37" sequential="false">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="prm1"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-40">
          <nvpair id="status-1-nv-39" name="master-prm1p" value="1000000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="16:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;16:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="16" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="2af5cd44bd1367d36611c75033b80e99" op-force-restart="  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1p_last_0" operation_key="prm1p_promote_0" operation="promote" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999885" exec-time="11" queue-time="0" op-digest="bce0f9f75d341176e5f305ad8557719b" op-force-restart=" options " op-restart-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="2">
        <instance_attributes id="status-2-set-42">
          <nvpair id="status-2-nv-41" name="pingd" value="200"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="e81abe33f7193d488afeece7d8c2055c"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_stop_0" operation_key="rsc1_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="2af5cd44bd1367d36611c75033b80e99" op-force-restart="  " op-restart-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1p_stop_0" operation_key="prm1p_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="bce0f9f75d341176e5f305ad8557719b" op-force-restart=" options " op-restart-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="gone_monitor_10000" operation_key="gone_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.0.10" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999510" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
