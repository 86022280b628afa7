<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-27">
        <nvpair id="cib-bootstrap-options-nv-22" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-23" name="no-quorum-policy" value="freeze"/>
        <nvpair id="cib-bootstrap-options-nv-24" name="stop-orphan-resources" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-25" name="stop-orphan-actions" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-26" name="placement-strategy" value="utilization"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1">
        <utilization id="nodes-node1-set-30">
          <nvpair id="nodes-node1-nv-28" name="cpu" value="2"/>
          <nvpair id="nodes-node1-nv-29" name="memory" value="1024"/>
        </utilization>
      </node>
      <node id="uuid2" uname="ha2">
        <utilization id="nodes-ha2-set-32">
          <nvpair id="nodes-ha2-nv-31" name="cpu" value="2"/>
        </utilization>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc1" class="systemd" type="httpd">
        <meta_attributes id="rsc1-set-3">
          <nvpair id="rsc1-nv-1" name="target-role" value="Stopped"/>
          <nvpair id="rsc1-nv-2" name="migration-threshold" value="3"/>
        </meta_attributes>
        <utilization id="rsc1-set-5">
          <nvpair id="rsc1-nv-4" name="memory" value="1024"/>
        </utilization>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc2-set-8">
          <nvpair id="rsc2-nv-7" name="ip" value="ip-1"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="migration-threshold" value="1"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-6" name="monitor" interval="20" timeout="20s" on-fail="restart"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-11" rsc="rsc2">
        <rule id="rule-13" score-attribute="absent">
          <expression id="expr-12" attribute="absent" operation="ne" value="cluster" type="string"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="col-14" rsc="rsc2" with-rsc="rsc1" score="INFINITY" influence="false"/>
      <rsc_colocation id="col-15" rsc="rsc2" with-rsc="rsc1" score="1" influence="false" node-attribute="site"/>
      <rsc_colocation id="col-16" rsc="rsc1" with-rsc="rsc2" score="INFINITY" node-attribute="#uname"/>
      <rsc_colocation id="col-17" rsc="rsc2" with-rsc="rsc1" score="INFINITY" influence="false" node-attribute="#uname"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1-set-19">
          <nvpair id="status-1-nv-18" name="shutdown" value="1699999993"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_monitor_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699999900" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc2_start_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="15e6da4b32bf5a9b81fe50cb37e7f360"/>
            <lrm_rsc_op id="rsc2_monitor_20000" operation_key="rsc2_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="5d8f918edd78be0918cf96d9e2ff4172"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-21">
          <nvpair id="status-uuid2-nv-20" name="shutdown" value="1699999993"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc1" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="6:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;6:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="6" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
