<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-43">
        <nvpair id="cib-bootstrap-options-nv-36" name="stonith-enabled" value="true"/>
        <nvpair id="cib-bootstrap-options-nv-37" name="stonith-action" value="off"/>
        <nvpair id="cib-bootstrap-options-nv-38" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-39" name="enable-startup-probes" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-40" name="node-health-strategy" value="progressive"/>
        <nvpair id="cib-bootstrap-options-nv-41" name="node-health-red" value="-100"/>
        <nvpair id="cib-bootstrap-options-nv-42" name="node-health-base" value="0"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-45">
          <nvpair id="nodes-ha1-nv-44" name="#health-disk" value="green"/>
        </instance_attributes>
      </node>
      <node id="2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-48">
          <nvpair id="nodes-ha2-nv-46" name="#health-cpu" value="green"/>
          <nvpair id="nodes-ha2-nv-47" name="#health-disk" value="red"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="rsc2-set-16">
          <nvpair id="rsc2-nv-15" name="failure-timeout" value="30s"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-13" name="monitor" interval="20s"/>
          <op id="rsc2-monitor-14" name="monitor" interval="17s" role="Stopped"/>
        </operations>
      </primitive>
      <group id="grp2">
        <primitive id="grp2m1" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="grp2m1-set-21">
            <nvpair id="grp2m1-nv-20" name="ip" value="ip-2"/>
          </instance_attributes>
          <meta_attributes id="grp2m1-set-23">
            <nvpair id="grp2m1-nv-22" name="allow-unhealthy-nodes" value="true"/>
          </meta_attributes>
        </primitive>
        <meta_attributes id="grp2-set-25">
          <nvpair id="grp2-nv-24" name="failure-timeout" value="5min"/>
        </meta_attributes>
      </group>
      <primitive id="fencer" class="stonith" type="fence_dummy">
        <operations>
          <op id="fencer-monitor-3" name="monitor" interval="20"/>
          <op id="fencer-start-4" name="start" interval="0" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc1-set-10">
          <nvpair id="rsc1-nv-7" name="state" value="state-2"/>
          <nvpair id="rsc1-nv-8" name="options" value="options-2"/>
          <nvpair id="rsc1-nv-9" name="device" value="device-2"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-12">
          <nvpair id="rsc1-nv-11" name="failure-timeout" value="30s"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-5" name="monitor" interval="10s"/>
          <op id="rsc1-start-6" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <operations>
          <op id="rsc3-stop-17" name="stop" interval="0s"/>
        </operations>
      </primitive>
      <group id="grp1">
        <primitive id="grp1m1" class="systemd" type="httpd">
          <operations>
            <op id="grp1m1-monitor-26" name="monitor" interval="30"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc4" class="systemd" type="httpd">
        <operations>
          <op id="rsc4-monitor-18" name="monitor" interval="10s"/>
          <op id="rsc4-stop-19" name="stop" interval="0" timeout="90s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-27" rsc="rsc3">
        <rule id="rule-30" score="1" boolean-op="or">
          <expression id="expr-28" attribute="site" operation="ne" value="a" type="string"/>
          <expression id="expr-29" attribute="#kind" operation="ne" value="cluster"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-31" rsc="rsc1" with-rsc="rsc2" score="1"/>
      <rsc_colocation id="col-32" rsc="grp1m1" with-rsc="rsc2" score="100"/>
      <rsc_colocation id="col-33" rsc="grp2" with-rsc="rsc4" score="100"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="failure-timeout" value="10min"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-35">
          <nvpair id="status-uuid1-nv-34" name="#health-cpu" value="30"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="grp2m1_last_0" operation_key="grp2m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="aa77ab2633dadcafd759d8d1a6123f0c"/>
          </lrm_resource>
          <lrm_resource id="fencer" class="stonith" type="fence_dummy">
            <lrm_rsc_op id="fencer_last_0" operation_key="fencer_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;13:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="13" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="32628d7b7de6ec3f16217ae7b9e300cc"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="14" rc-code="0" op-status="0" interval="10000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="40fd201018a22effe04cf6935bcddce0"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_start_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;4:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" class="systemd" type="httpd">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_30000" operation_key="grp1m1_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="14:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;14:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="14" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
