<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-44">
        <nvpair id="cib-bootstrap-options-nv-39" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-40" name="symmetric-cluster" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-41" name="stop-orphan-resources" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-42" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-43" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-47">
          <nvpair id="nodes-ha1-nv-45" name="site" value="b"/>
          <nvpair id="nodes-ha1-nv-46" name="weight" value="20"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="node2">
        <instance_attributes id="nodes-node2-set-49">
          <nvpair id="nodes-node2-nv-48" name="rack" value="1"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <group id="grp1">
        <primitive id="grp1m1" class="systemd" type="httpd">
          <meta_attributes id="grp1m1-set-14">
            <nvpair id="grp1m1-nv-13" name="priority" value="5"/>
          </meta_attributes>
          <operations>
            <op id="grp1m1-monitor-12" name="monitor" interval="10" timeout="20s" on-fail="block"/>
          </operations>
        </primitive>
      </group>
      <primitive id="rsc1" class="lsb" type="tool">
        <meta_attributes id="rsc1-set-7">
          <nvpair id="rsc1-nv-6" name="target-role" value="Stopped"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="10" on-fail="restart"/>
          <op id="rsc1-start-4" name="start" interval="0s" on-fail="ignore"/>
          <op id="rsc1-stop-5" name="stop" interval="0s" timeout="90s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-11">
          <nvpair id="rsc2-nv-10" name="state" value="state-3"/>
        </instance_attributes>
        <operations>
          <op id="rsc2-monitor-8" name="monitor" interval="10s"/>
          <op id="rsc2-stop-9" name="stop" interval="0s" on-fail="fence"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="cln1-set-28">
          <nvpair id="cln1-nv-27" name="priority" value="7"/>
        </meta_attributes>
        <primitive id="cln1p" class="lsb" type="tool">
          <operations>
            <op id="cln1p-monitor-25" name="monitor" interval="20"/>
            <op id="cln1p-stop-26" name="stop" interval="0s"/>
          </operations>
        </primitive>
      </clone>
      <clone id="cln2">
        <meta_attributes id="cln2-set-24">
          <nvpair id="cln2-nv-21" name="priority" value="7"/>
          <nvpair id="cln2-nv-22" name="target-role" value="Unpromoted"/>
          <nvpair id="cln2-nv-23" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln2p" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="cln2p-set-16">
            <nvpair id="cln2p-nv-15" name="device" value="device-1"/>
          </instance_attributes>
          <meta_attributes id="cln2p-set-20">
            <nvpair id="cln2p-nv-17" name="priority" value="1"/>
            <nvpair id="cln2p-nv-18" name="target-role" value="Started"/>
            <nvpair id="cln2p-nv-19" name="requires" value="unfencing"/>
          </meta_attributes>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-29" rsc="grp1" node="ha1" score="50"/>
      <rsc_location id="loc-30" rsc="rsc1" node="node2" score="0"/>
      <rsc_location id="loc-31" rsc="rsc2" node="node2" score="3"/>
      <rsc_location id="loc-32" rsc="tag2" node="ha1" score="150"/>
      <rsc_location id="loc-33" rsc="cln2" node="node2" score="10"/>
      <rsc_colocation id="col-34" rsc="rsc1" with-rsc="cln1" score="-INFINITY"/>
      <rsc_colocation id="col-35" rsc="grp1" with-rsc="rsc1" score="100" node-attribute="site"/>
      <rsc_colocation id="col-36" rsc="cln2" with-rsc="rsc1" score="-5"/>
    </constraints>
    <tags>
      <tag id="tag1">
        <obj_ref id="grp1"/>
        <obj_ref id="cln1"/>
      </tag>
      <tag id="tag2">
        <obj_ref id="grp1"/>
        <obj_ref id="rsc2"/>
        <obj_ref id="cln1"/>
      </tag>
    </tags>
    <op_defaults>
      <meta_attributes id="op-defaults-set-2">
        <nvpair id="op-defaults-nv-1" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-38">
          <nvpair id="status-1-nv-37" name="shutdown" value="1699999993"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="grp1m1" class="systemd" type="httpd">
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="grp1m1_monitor_10000" operation_key="grp1m1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="af83dd04f4063110bba352f4db38fb5e"/>
          </lrm_resource>
          <lrm_resource id="cln1p" class="lsb" type="tool">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cln1p_monitor_20000" operation_key="cln1p_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="cln2p" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="cln2p_last_0" operation_key="cln2p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="1a7f0662a8fafa9dcb116d3ca7131af8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
