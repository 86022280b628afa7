<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="uuid1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-32">
        <nvpair id="cib-bootstrap-options-nv-30" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-31" name="symmetric-cluster" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="uuid1" uname="ha1"/>
      <node id="uuid2" uname="node2"/>
    </nodes>
    <resources>
      <clone id="cln1">
        <meta_attributes id="cln1-set-16">
          <nvpair id="cln1-nv-15" name="notify" value="true"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="cln1p-set-14">
            <nvpair id="cln1p-nv-11" name="ip" value="ip-3"/>
            <nvpair id="cln1p-nv-12" name="state" value="state-1"/>
            <nvpair id="cln1p-nv-13" name="device" value="device-2"/>
          </instance_attributes>
          <operations>
            <op id="cln1p-monitor-10" name="monitor" interval="30s" timeout="20s"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc1" class="lsb" type="tool">
        <operations>
          <op id="rsc1-monitor-5" name="monitor" interval="10s" timeout="90s"/>
          <op id="rsc1-start-6" name="start" interval="0s" timeout="40"/>
          <op id="rsc1-stop-7" name="stop" interval="0"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="systemd" type="httpd">
        <meta_attributes id="rsc2-set-9">
          <nvpair id="rsc2-nv-8" name="allow-migrate" value="true"/>
        </meta_attributes>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-17" rsc="tag2" node="node2" score="+INFINITY"/>
      <rsc_location id="loc-18" rsc="cln1">
        <rule id="rule-20" score="-200">
          <expression id="expr-19" attribute="absent" operation="ne" value="cluster" type="string"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-21" rsc="rsc1">
        <rule id="rule-24" score="5" boolean-op="and">
          <expression id="expr-22" attribute="rack" operation="lte" value="9" type="number"/>
          <expression id="expr-23" attribute="#uname" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_location id="loc-25" rsc="rsc2">
        <rule id="rule-28" score="INFINITY" boolean-op="and">
          <expression id="expr-26" attribute="#cluster-name" operation="eq" value="cluster" type="string"/>
          <expression id="expr-27" attribute="absent" operation="defined"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-29" rsc="rsc1" with-rsc="cln1" score="0"/>
    </constraints>
    <tags>
      <tag id="tag1">
        <obj_ref id="cln1"/>
      </tag>
      <tag id="tag2">
        <obj_ref id="cln1"/>
      </tag>
    </tags>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-4" score="9">
        <rule id="rule-2" score="10" boolean-op="and">
          <rsc_expression id="expr-1" class="ocf" type="Dummy"/>
        </rule>
        <nvpair id="rsc-defaults-nv-3" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="uuid1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="uuid1">
        <lrm_resources>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_monitor_0" operation_key="cln1p_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;9:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="9" rc-code="7" op-status="0" interval="0" op-digest="23bf3dcbe1a5b5b5410b8c5d66e1a282"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;7:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="7" op-status="0" interval="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_monitor_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="11:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;11:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="11" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="cln1p" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cln1p_last_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="23bf3dcbe1a5b5b5410b8c5d66e1a282"/>
            <lrm_rsc_op id="cln1p_last_failure_0" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="4:4;8:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node2" call-id="8" rc-code="4" op-status="4" interval="30000" last-rc-change="1699999832" exec-time="11" queue-time="0" op-digest="1e0a85f30b65bbfd76dd602ffc17398b"/>
            <lrm_rsc_op id="cln1p_monitor_30000" operation_key="cln1p_monitor_30000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="4:4;8:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node2" call-id="8" rc-code="4" op-status="4" interval="30000" last-rc-change="1699999832" exec-time="11" queue-time="0" op-digest="1e0a85f30b65bbfd76dd602ffc17398b"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="lsb" type="tool">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="10" rc-code="0" op-status="0" interval="10000" op-digest="8f6a313464b7f9e3a31cb448458b700e"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
