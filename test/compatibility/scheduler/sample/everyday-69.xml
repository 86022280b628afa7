<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="9" num_updates="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="o-fencing" name="stonith-enabled" value="false"/>
        <nvpair id="set-stop-all-resources" name="stop-all-resources" value="true"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
      <node id="2" uname="node2"/>
    </nodes>
    <resources>
      <primitive id="cron" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="cron-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="batch" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="batch-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
        </operations>
      </primitive>
      <group id="mailing">
        <primitive id="mail-ip" class="ocf" provider="heartbeat" type="IPaddr2">
          <operations>
            <op id="mail-ip-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="mail" class="ocf" provider="heartbeat" type="postfix">
          <operations>
            <op id="mail-monitor-10s" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="batch-not-with-cron" rsc="batch" with-rsc="cron" score="-50"/>
      <rsc_location id="mailing-home" rsc="mailing" node="node1" score="50"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="d-stickiness" name="resource-stickiness" value="1"/>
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
          <lrm_resource id="cron" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="cron_last_0" operation_key="cron_start_0" operation="start" crm_feature_set="3.16.1" transition-key="10:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="cron_monitor_10000" operation_key="cron_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="11:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="batch" class="ocf" provider="heartbeat" type="Dummy">
            <lrm_rsc_op id="batch_last_0" operation_key="batch_start_0" operation="start" crm_feature_set="3.16.1" transition-key="10:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="batch_monitor_10000" operation_key="batch_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="11:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="mail-ip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="mail-ip_last_0" operation_key="mail-ip_start_0" operation="start" crm_feature_set="3.16.1" transition-key="10:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="mail-ip_monitor_10000" operation_key="mail-ip_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="11:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
          <lrm_resource id="mail" class="ocf" provider="heartbeat" type="postfix">
            <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" crm_feature_set="3.16.1" transition-key="10:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="mail_monitor_10000" operation_key="mail_monitor_10000" operation="monitor" crm_feature_set="3.16.1" transition-key="11:1:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;11:1:0:01234567-89ab-cdef-0123-456789abcdef" call-id="11" rc-code="0" op-status="0" interval="10000" last-rc-change="1699996000" exec-time="12" queue-time="0" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
