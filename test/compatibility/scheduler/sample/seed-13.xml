<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-55">
        <nvpair id="cib-bootstrap-options-nv-52" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-53" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-54" name="placement-strategy" value="minimal"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-57">
          <nvpair id="nodes-ha1-nv-56" name="standby" value="off"/>
        </instance_attributes>
        <utilization id="nodes-ha1-set-60">
          <nvpair id="nodes-ha1-nv-58" name="cpu" value="7"/>
          <nvpair id="nodes-ha1-nv-59" name="memory" value="0"/>
        </utilization>
      </node>
      <node id="uuid2" uname="node2">
        <instance_attributes id="nodes-node2-set-62">
          <nvpair id="nodes-node2-nv-61" name="standby" value="on"/>
        </instance_attributes>
        <utilization id="nodes-node2-set-65">
          <nvpair id="nodes-node2-nv-63" name="cpu" value="0"/>
          <nvpair id="nodes-node2-nv-64" name="memory" value="512"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
        <meta_attributes id="rsc3-set-44">
          <nvpair id="rsc3-nv-43" name="container" value="rsc2"/>
        </meta_attributes>
        <instance_attributes id="rsc3-set-20">
          <nvpair id="rsc3-nv-17" name="state" value="state-1"/>
          <nvpair id="rsc3-nv-18" name="options" value="options-2"/>
          <nvpair id="rsc3-nv-19" name="device" value="device-3"/>
        </instance_attributes>
        <utilization id="rsc3-set-22">
          <nvpair id="rsc3-nv-21" name="memory" value="2048"/>
        </utilization>
        <operations>
          <op id="rsc3-monitor-14" name="monitor" interval="30" timeout="20s" on-fail="stop"/>
          <op id="rsc3-start-15" name="start" interval="0s"/>
          <op id="rsc3-stop-16" name="stop" interval="0s" timeout="90s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="lsb" type="tool">
        <meta_attributes id="rsc1-set-2">
          <nvpair id="rsc1-nv-1" name="failure-timeout" value="5min"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-8">
          <nvpair id="rsc2-nv-5" name="ip" value="ip-2"/>
          <nvpair id="rsc2-nv-6" name="state" value="state-3"/>
          <nvpair id="rsc2-nv-7" name="options" value="options-1"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="failure-timeout" value="30s"/>
        </meta_attributes>
        <utilization id="rsc2-set-13">
          <nvpair id="rsc2-nv-11" name="cpu" value="1"/>
          <nvpair id="rsc2-nv-12" name="memory" value="2048"/>
        </utilization>
        <operations>
          <op id="rsc2-monitor-3" name="monitor" interval="30s" timeout="90s" on-fail="block"/>
          <op id="rsc2-start-4" name="start" interval="0"/>
        </operations>
      </primitive>
      <clone id="prm1">
        <meta_attributes id="prm1-set-42">
          <nvpair id="prm1-nv-39" name="promotable" value="true"/>
          <nvpair id="prm1-nv-40" name="interleave" value="true"/>
          <nvpair id="prm1-nv-41" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
          <instance_attributes id="prm1p-set-36">
            <nvpair id="prm1p-nv-35" name="device" value="device-2"/>
          </instance_attributes>
          <utilization id="prm1p-set-38">
            <nvpair id="prm1p-nv-37" name="cpu" value="1"/>
          </utilization>
          <operations>
            <op id="prm1p-promote-34" name="promote" interval="0" on-fail="block"/>
          </operations>
        </primitive>
      </clone>
      <clone id="unq">
        <meta_attributes id="unq-set-33">
          <nvpair id="unq-nv-29" name="globally-unique" value="true"/>
          <nvpair id="unq-nv-30" name="clone-node-max" value="3"/>
          <nvpair id="unq-nv-31" name="interleave" value="false"/>
          <nvpair id="unq-nv-32" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="unqp" class="systemd" type="httpd">
          <meta_attributes id="unqp-set-25">
            <nvpair id="unqp-nv-24" name="failure-timeout" value="1h"/>
          </meta_attributes>
          <utilization id="unqp-set-28">
            <nvpair id="unqp-nv-26" name="cpu" value="1"/>
            <nvpair id="unqp-nv-27" name="memory" value="2048"/>
          </utilization>
          <operations>
            <op id="unqp-monitor-23" name="monitor" interval="30" timeout="40"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-45" rsc="rsc1">
        <rule id="rule-48" score="3">
          <date_expression id="expr-46" operation="lt" end="2023-11-14 22:14:20Z"/>
          <date_expression id="expr-47" operation="lt" end="2023-11-14 22:12:20Z"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-49" rsc="rsc1" with-rsc="rsc2" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-51">
          <nvpair id="status-1-nv-50" name="master-prm1p" value="10"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="55d6c40a43c04131d90bb6fb725a121d"/>
            <lrm_rsc_op id="rsc3_monitor_30000" operation_key="rsc3_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="30000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="aee191198ae77db7313089c476cfcd75"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="b6593538f75f140bde9744e4a4fd7409"/>
          </lrm_resource>
          <lrm_resource id="prm1p" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1p_last_0" operation_key="prm1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="7aa0139e216031954fd120e11693b592"/>
          </lrm_resource>
          <lrm_resource id="unqp:0" class="systemd" type="httpd">
            <lrm_rsc_op id="unqp:0_last_0" operation_key="unqp:0_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
