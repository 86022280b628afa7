<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-28">
        <nvpair id="cib-bootstrap-options-nv-24" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-25" name="start-failure-is-fatal" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-26" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-27" name="remove-after-stop" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="uuid2" uname="ha2"/>
      <node id="uuid3" uname="ha3">
        <instance_attributes id="nodes-ha3-set-30">
          <nvpair id="nodes-ha3-nv-29" name="maintenance" value="false"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <clone id="cln1">
        <meta_attributes id="cln1-set-21">
          <nvpair id="cln1-nv-19" name="migration-threshold" value="3"/>
          <nvpair id="cln1-nv-20" name="interleave" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="cln1p-set-16">
            <nvpair id="cln1p-nv-12" name="ip" value="ip-2"/>
            <nvpair id="cln1p-nv-13" name="state" value="state-1"/>
            <nvpair id="cln1p-nv-14" name="options" value="options-1"/>
            <nvpair id="cln1p-nv-15" name="device" value="device-3"/>
          </instance_attributes>
          <meta_attributes id="cln1p-set-18">
            <nvpair id="cln1p-nv-17" name="migration-threshold" value="3"/>
          </meta_attributes>
          <operations>
            <op id="cln1p-start-11" name="start" interval="0"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc1" class="lsb" type="tool">
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="20s"/>
          <op id="rsc1-monitor-4" name="monitor" interval="60s"/>
          <op id="rsc1-start-5" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="lsb" type="tool">
        <meta_attributes id="rsc3-set-10">
          <nvpair id="rsc3-nv-9" name="resource-stickiness" value="100"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-7" name="monitor" interval="10s"/>
          <op id="rsc3-stop-8" name="stop" interval="0" timeout="90s"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="lsb" type="tool">
        <operations>
          <op id="rsc2-stop-6" name="stop" interval="0s" on-fail="fence"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_colocation id="col-22" rsc="cln1" with-rsc="rsc1" score="INFINITY"/>
      <rsc_colocation id="col-23" rsc="rsc1" with-rsc="cln1" score="INFINITY"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="resource-stickiness" value="5"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_monitor_0" operation_key="cln1p_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f55457e40af1bf48b1a15ae2ef8bf551"/>
            <lrm_rsc_op id="cln1p_start_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f55457e40af1bf48b1a15ae2ef8bf551"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699998990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="lsb" type="tool">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="lsb" type="tool">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;4:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="gone" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="gone_last_0" operation_key="gone_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="3:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;3:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1699999500" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
