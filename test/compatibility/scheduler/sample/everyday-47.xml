<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o-fencing" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <clone id="ntp-clone">
        <primitive id="ntp" class="ocf" provider="heartbeat" type="Dummy">
          <operations>
            <op id="ntp-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </clone>
    </resources>
    <constraints/>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="d-stickiness" name="resource-stickiness" value="100"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources/>
      </lrm>
    </node_state>
    <node_state id="2" uname="node2" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="ntp" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="ntp_last_failure_0" operation_key="ntp_start_0" operation="start" crm_feature_set="3.16.1" transition-key="20:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;20:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="20" rc-code="1" op-status="0" interval="0" last-rc-change="1699999995" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="ntp_last_0" operation_key="ntp_start_0" operation="start" crm_feature_set="3.16.1" transition-key="20:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:1;20:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="20" rc-code="1" op-status="0" interval="0" last-rc-change="1699999995" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="changed-instance_attributes-2">
          <nvpair id="changed-instance_attributes-2-fail-count-ntp-start_0" name="fail-count-ntp#start_0" value="INFINITY"/>
          <nvpair id="changed-instance_attributes-2-last-failure-ntp-start_0" name="last-failure-ntp#start_0" value="1699999995"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
