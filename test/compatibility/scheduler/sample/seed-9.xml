<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-40">
        <nvpair id="cib-bootstrap-options-nv-38" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-39" name="shutdown-lock" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="node1"/>
    </nodes>
    <resources>
      <template id="tpl-rsc1" class="ocf" provider="heartbeat" type="IPaddr2"/>
      <template id="tpl-rsc2" class="systemd" type="httpd">
        <operations>
          <op id="rsc2-monitor-7" name="monitor" interval="20"/>
        </operations>
      </template>
      <template id="tpl-rsc4" class="ocf" provider="heartbeat" type="IPaddr2"/>
      <primitive id="rsc2" template="tpl-rsc2">
        <meta_attributes id="rsc2-set-9">
          <nvpair id="rsc2-nv-8" name="maintenance" value="true"/>
        </meta_attributes>
      </primitive>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc3-set-14">
          <nvpair id="rsc3-nv-11" name="ip" value="ip-1"/>
          <nvpair id="rsc3-nv-12" name="state" value="state-2"/>
          <nvpair id="rsc3-nv-13" name="options" value="options-2"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-16">
          <nvpair id="rsc3-nv-15" name="multiple-active" value="stop_unexpected"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-stop-10" name="stop" interval="0"/>
        </operations>
      </primitive>
      <clone id="cln1">
        <meta_attributes id="cln1-set-25">
          <nvpair id="cln1-nv-23" name="interleave" value="true"/>
          <nvpair id="cln1-nv-24" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="cln1p-set-20">
            <nvpair id="cln1p-nv-19" name="device" value="device-2"/>
          </instance_attributes>
          <meta_attributes id="cln1p-set-22">
            <nvpair id="cln1p-nv-21" name="multiple-active" value="stop_unexpected"/>
          </meta_attributes>
          <operations>
            <op id="cln1p-monitor-17" name="monitor" interval="30s" on-fail="fence"/>
            <op id="cln1p-stop-18" name="stop" interval="0"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc1" template="tpl-rsc1">
        <instance_attributes id="rsc1-set-4">
          <nvpair id="rsc1-nv-3" name="state" value="state-3"/>
        </instance_attributes>
        <meta_attributes id="rsc1-set-6">
          <nvpair id="rsc1-nv-5" name="maintenance" value="true"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-1" name="monitor" interval="30s"/>
          <op id="rsc1-start-2" name="start" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc4" template="tpl-rsc4"/>
      <clone id="unq">
        <meta_attributes id="unq-set-33">
          <nvpair id="unq-nv-30" name="globally-unique" value="true"/>
          <nvpair id="unq-nv-31" name="interleave" value="true"/>
          <nvpair id="unq-nv-32" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="unqp" class="systemd" type="httpd">
          <meta_attributes id="unqp-set-29">
            <nvpair id="unqp-nv-28" name="multiple-active" value="stop_unexpected"/>
          </meta_attributes>
          <operations>
            <op id="unqp-start-26" name="start" interval="0s"/>
            <op id="unqp-stop-27" name="stop" interval="0s" on-fail="ignore"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="loc-34" rsc="cln1" node="node1" score="-INFINITY"/>
      <rsc_location id="loc-35" rsc="unq" node="node1" score="1"/>
      <rsc_colocation id="col-36" rsc="unq" with-rsc="cln1" score="20" node-attribute="#uname"/>
      <rsc_colocation id="col-37" rsc="cln1" with-rsc="rsc4" score="INFINITY"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="uuid1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc2_monitor_20000" operation_key="rsc2_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999890" exec-time="11" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" op-digest="b90c6d81a1be308d0a5e37413ac74efe"/>
          </lrm_resource>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="0" op-status="0" interval="0" op-digest="7aa0139e216031954fd120e11693b592"/>
            <lrm_rsc_op id="cln1p_monitor_30000" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="30000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="be45286ee84913a45d4305d4ec2b95f7"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="af83dd04f4063110bba352f4db38fb5e"/>
            <lrm_rsc_op id="rsc1_monitor_30000" operation_key="rsc1_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="11" rc-code="0" op-status="0" interval="30000" op-digest="4925bee0909ab1c71c13548f930888cd"/>
          </lrm_resource>
          <lrm_resource id="rsc4" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc4_last_0" operation_key="rsc4_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;10:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="7" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="unqp:0" class="systemd" type="httpd">
            <lrm_rsc_op id="unqp:0_last_0" operation_key="unqp:0_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="7" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
