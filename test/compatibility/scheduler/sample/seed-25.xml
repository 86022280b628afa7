<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-54">
        <nvpair id="cib-bootstrap-options-nv-52" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-53" name="no-quorum-policy" value="ignore"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <instance_attributes id="nodes-node1-set-57">
          <nvpair id="nodes-node1-nv-55" name="site" value="b"/>
          <nvpair id="nodes-node1-nv-56" name="rack" value="2"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <template id="tpl-grp2m2" class="systemd" type="httpd"/>
      <template id="tpl-grp1m1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="tpl-grp1m1-set-29">
          <nvpair id="tpl-grp1m1-nv-28" name="priority" value="2"/>
        </meta_attributes>
      </template>
      <primitive id="rsc1" class="systemd" type="httpd">
        <meta_attributes id="rsc1-set-8">
          <nvpair id="rsc1-nv-7" name="failure-timeout" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-5" name="monitor" interval="20s"/>
          <op id="rsc1-start-6" name="start" interval="0s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="lsb" type="tool">
        <meta_attributes id="rsc2-set-11">
          <nvpair id="rsc2-nv-10" name="priority" value="10"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-9" name="monitor" interval="30s" timeout="20s"/>
        </operations>
      </primitive>
      <group id="grp1">
        <primitive id="grp1m1" template="tpl-grp1m1">
          <instance_attributes id="grp1m1-set-27">
            <nvpair id="grp1m1-nv-26" name="ip" value="ip-2"/>
          </instance_attributes>
          <operations>
            <op id="grp1m1-monitor-23" name="monitor" interval="10s" timeout="90s"/>
            <op id="grp1m1-start-24" name="start" interval="0s"/>
            <op id="grp1m1-stop-25" name="stop" interval="0s"/>
          </operations>
        </primitive>
        <primitive id="grp1m2" class="lsb" type="tool">
          <meta_attributes id="grp1m2-set-34">
            <nvpair id="grp1m2-nv-32" name="priority" value="-3"/>
            <nvpair id="grp1m2-nv-33" name="failure-timeout" value="5min"/>
          </meta_attributes>
          <operations>
            <op id="grp1m2-monitor-30" name="monitor" interval="10s" timeout="20s"/>
            <op id="grp1m2-start-31" name="start" interval="0s"/>
          </operations>
        </primitive>
      </group>
      <group id="grp2">
        <primitive id="grp2m1" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="grp2m1-set-15">
            <nvpair id="grp2m1-nv-14" name="state" value="state-1"/>
          </instance_attributes>
          <meta_attributes id="grp2m1-set-17">
            <nvpair id="grp2m1-nv-16" name="failure-timeout" value="0"/>
          </meta_attributes>
          <operations>
            <op id="grp2m1-monitor-12" name="monitor" interval="10s"/>
            <op id="grp2m1-stop-13" name="stop" interval="0" timeout="40"/>
          </operations>
        </primitive>
        <primitive id="grp2m2" template="tpl-grp2m2">
          <meta_attributes id="grp2m2-set-20">
            <nvpair id="grp2m2-nv-19" name="failure-timeout" value="0"/>
          </meta_attributes>
          <operations>
            <op id="grp2m2-start-18" name="start" interval="0s" timeout="20s"/>
          </operations>
        </primitive>
        <meta_attributes id="grp2-set-22">
          <nvpair id="grp2-nv-21" name="priority" value="2"/>
        </meta_attributes>
      </group>
    </resources>
    <constraints>
      <rsc_location id="loc-35" rsc="rsc1" node="node1" score="-10"/>
      <rsc_location id="loc-36" rsc="grp1" node="node1" score="50"/>
      <rsc_location id="loc-37" rsc-pattern="grp|cln" node="node1" score="20"/>
      <rsc_colocation id="col-38" rsc="grp1" with-rsc="grp2m2" score="-INFINITY" node-attribute="site"/>
      <rsc_order id="ord-39" first="rsc2" then="grp2m2" kind="Serialize"/>
      <rsc_order id="ord-40" first="rsc1" then="grp1m2" kind="Optional"/>
      <rsc_order id="ord-43">
        <resource_set id="set-41" sequential="false">
          <resource_ref id="rsc1"/>
        </resource_set>
        <resource_set id="set-42" sequential="false">
          <resource_ref id="rsc2"/>
          <resource_ref id="grp1"/>
          <resource_ref id="grp2"/>
        </resource_set>
      </rsc_order>
    </constraints>
    <tags>
      <tag id="tag1">
        <obj_ref id="rsc2"/>
        <obj_ref id="rsc1"/>
      </tag>
      <tag id="tag2">
        <obj_ref id="rsc2"/>
        <obj_ref id="grp2"/>
      </tag>
    </tags>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="failure-timeout" value="2h"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id="op-defaults-set-4">
        <nvpair id="op-defaults-nv-3" name="timeout" value="60s"/>
      </meta_attributes>
    </op_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-51">
          <nvpair id="status-1-nv-44" name="pingd" value="100"/>
          <nvpair id="status-1-nv-45" name="fail-count-rsc1#monitor_10000" value="2"/>
          <nvpair id="status-1-nv-46" name="last-failure-rsc1#monitor_10000" value="1699999700"/>
          <nvpair id="status-1-nv-47" name="fail-count-grp1m1#monitor_0" value="2"/>
          <nvpair id="status-1-nv-48" name="last-failure-grp1m1#monitor_0" value="1699910000"/>
          <nvpair id="status-1-nv-49" name="fail-count-grp1m2#monitor_10000" value="2"/>
          <nvpair id="status-1-nv-50" name="last-failure-grp1m2#monitor_10000" value="1699999700"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp1m1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="grp1m1_last_failure_0" operation_key="grp1m1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:4;6:3:7:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="6" rc-code="4" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="aa77ab2633dadcafd759d8d1a6123f0c"/>
            <lrm_rsc_op id="grp1m1_last_0" operation_key="grp1m1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:4;6:3:7:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="6" rc-code="4" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="aa77ab2633dadcafd759d8d1a6123f0c"/>
          </lrm_resource>
          <lrm_resource id="grp1m2" class="lsb" type="tool">
            <lrm_rsc_op id="grp1m2_monitor_0" operation_key="grp1m2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="-1:193;3:3:7:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1699999995" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="grp2m1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="grp2m1_monitor_0" operation_key="grp2m1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;12:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="c1b0e870dfd7447fe9cd4b42b5105488"/>
          </lrm_resource>
          <lrm_resource id="grp2m2" class="systemd" type="httpd">
            <lrm_rsc_op id="grp2m2_last_0" operation_key="grp2m2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
