<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-56">
        <nvpair id="cib-bootstrap-options-nv-54" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-55" name="enable-startup-probes" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1"/>
      <node id="2" uname="ha2"/>
    </nodes>
    <resources>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-11">
          <nvpair id="rsc2-nv-10" name="state" value="state-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-14">
          <nvpair id="rsc2-nv-12" name="target-role" value="Started"/>
          <nvpair id="rsc2-nv-13" name="multiple-active" value="stop_unexpected"/>
        </meta_attributes>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="cln1-set-32">
          <nvpair id="cln1-nv-31" name="resource-stickiness" value="2"/>
        </meta_attributes>
        <group id="cln1g">
          <primitive id="cln1gm1" class="ocf" provider="pacemaker" type="Dummy">
            <instance_attributes id="cln1gm1-set-23">
              <nvpair id="cln1gm1-nv-21" name="state" value="state-2"/>
              <nvpair id="cln1gm1-nv-22" name="device" value="device-1"/>
            </instance_attributes>
            <meta_attributes id="cln1gm1-set-26">
              <nvpair id="cln1gm1-nv-24" name="target-role" value="Started"/>
              <nvpair id="cln1gm1-nv-25" name="multiple-active" value="block"/>
            </meta_attributes>
            <operations>
              <op id="cln1gm1-monitor-19" name="monitor" interval="20" timeout="90s"/>
              <op id="cln1gm1-stop-20" name="stop" interval="0"/>
            </operations>
          </primitive>
          <primitive id="cln1gm2" class="systemd" type="httpd">
            <meta_attributes id="cln1gm2-set-30">
              <nvpair id="cln1gm2-nv-29" name="multiple-active" value="stop_only"/>
            </meta_attributes>
            <operations>
              <op id="cln1gm2-monitor-27" name="monitor" interval="10"/>
              <op id="cln1gm2-start-28" name="start" interval="0" timeout="40"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-6">
          <nvpair id="rsc1-nv-4" name="ip" value="ip-2"/>
          <nvpair id="rsc1-nv-5" name="state" value="state-2"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-9">
          <nvpair id="rsc1-nv-7" name="resource-stickiness" value="5"/>
          <nvpair id="rsc1-nv-8" name="allow-migrate" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="30" timeout="20s" on-fail="restart"/>
        </operations>
      </primitive>
      <clone id="prm1">
        <meta_attributes id="prm1-set-37">
          <nvpair id="prm1-nv-36" name="promotable" value="true"/>
        </meta_attributes>
        <group id="prm1g">
          <primitive id="prm1gm1" class="ocf" provider="pacemaker" type="Stateful">
            <meta_attributes id="prm1gm1-set-35">
              <nvpair id="prm1gm1-nv-34" name="allow-migrate" value="true"/>
            </meta_attributes>
            <operations>
              <op id="prm1gm1-monitor-33" name="monitor" interval="10" on-fail="block"/>
            </operations>
          </primitive>
        </group>
      </clone>
      <primitive id="rsc3" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="rsc3-set-18">
          <nvpair id="rsc3-nv-17" name="multiple-active" value="stop_start"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-15" name="monitor" interval="10s" timeout="20s" on-fail="fence"/>
          <op id="rsc3-stop-16" name="stop" interval="0s" on-fail="ignore"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-38" rsc-pattern="!^rsc" node="ha2" score="-INFINITY"/>
      <rsc_colocation id="col-39" rsc="cln1" with-rsc="prm1" score="1" with-rsc-role="Started" influence="false" node-attribute="site"/>
      <rsc_colocation id="col-40" rsc="prm1" with-rsc="rsc1" score="0" rsc-role="Promoted"/>
      <rsc_colocation id="col-41" rsc="rsc2" with-rsc="prm1" score="0" with-rsc-role="Promoted" influence="false"/>
      <rsc_colocation id="col-43" score="5">
        <resource_set id="set-42" sequential="true">
          <resource_ref id="prm1"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="cln1"/>
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc3"/>
        </resource_set>
      </rsc_colocation>
      <rsc_order id="ord-44" first="prm1" then="rsc2"/>
      <rsc_order id="ord-45" first="cln1" then="rsc1" score="10"/>
      <rsc_order id="ord-46" first="rsc2" then="cln1"/>
      <rsc_order id="ord-47" first="prm1" then="cln1"/>
    </constraints>
    <op_defaults>
      <meta_attributes id="op-defaults-set-2">
        <nvpair id="op-defaults-nv-1" name="timeout" value="30s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid1">
        <instance_attributes id="status-uuid1-set-49">
          <nvpair id="status-uuid1-nv-48" name="master-prm1gm1" value="100"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="af83dd04f4063110bba352f4db38fb5e"/>
          </lrm_resource>
          <lrm_resource id="cln1gm1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1gm1_monitor_0" operation_key="cln1gm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="8d36e0caaf50d0455d579d80aa8a1424"/>
          </lrm_resource>
          <lrm_resource id="cln1gm2" class="systemd" type="httpd">
            <lrm_rsc_op id="cln1gm2_monitor_0" operation_key="cln1gm2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="13:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;13:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="13" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="prm1gm1" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1gm1_last_0" operation_key="prm1gm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2-set-53">
          <nvpair id="status-2-nv-50" name="fail-count-rsc1#monitor_10000" value="INFINITY"/>
          <nvpair id="status-2-nv-51" name="last-failure-rsc1#monitor_10000" value="1699999700"/>
          <nvpair id="status-2-nv-52" name="master-prm1gm1" value="-1"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="4401e045f436da330e88ed212511c1d6"/>
          </lrm_resource>
          <lrm_resource id="prm1gm1" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="prm1gm1_monitor_0" operation_key="prm1gm1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
