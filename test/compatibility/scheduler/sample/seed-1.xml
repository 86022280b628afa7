<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-23">
        <nvpair id="cib-bootstrap-options-nv-22" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="ha1">
        <instance_attributes id="nodes-ha1-set-27">
          <nvpair id="nodes-ha1-nv-24" name="site" value="a"/>
          <nvpair id="nodes-ha1-nv-25" name="rack" value="2"/>
          <nvpair id="nodes-ha1-nv-26" name="weight" value="100"/>
        </instance_attributes>
      </node>
      <node id="uuid2" uname="ha2">
        <instance_attributes id="nodes-ha2-set-29">
          <nvpair id="nodes-ha2-nv-28" name="weight" value="nonsense"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="rsc2" class="systemd" type="httpd">
        <meta_attributes id="rsc2-set-10">
          <nvpair id="rsc2-nv-9" name="migration-threshold" value="1"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-7" name="monitor" interval="30"/>
          <op id="rsc2-start-8" name="start" interval="0s" timeout="40"/>
        </operations>
      </primitive>
      <primitive id="rsc3" class="lsb" type="tool">
        <meta_attributes id="rsc3-set-13">
          <nvpair id="rsc3-nv-12" name="migration-threshold" value="3"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-11" name="monitor" interval="30s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="rsc1-set-6">
          <nvpair id="rsc1-nv-4" name="ip" value="ip-1"/>
          <nvpair id="rsc1-nv-5" name="device" value="device-1"/>
        </instance_attributes>
        <operations>
          <op id="rsc1-monitor-3" name="monitor" interval="10s"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-14" rsc="rsc3" node="ha2" score="-10"/>
      <rsc_location id="loc-15" rsc="rsc3" node="ha1" score="INFINITY"/>
      <rsc_location id="loc-16" rsc="tag1" node="ha2" score="+INFINITY"/>
      <rsc_colocation id="col-19" score="200">
        <resource_set id="set-17">
          <resource_ref id="rsc2"/>
          <resource_ref id="rsc1"/>
        </resource_set>
        <resource_set id="set-18" sequential="false">
          <resource_ref id="rsc3"/>
        </resource_set>
      </rsc_colocation>
    </constraints>
    <tags>
      <tag id="tag1">
        <obj_ref id="rsc3"/>
        <obj_ref id="rsc1"/>
      </tag>
      <tag id="tag2">
        <obj_ref id="rsc2"/>
      </tag>
    </tags>
    <rsc_defaults>
      <meta_attributes id="rsc-defaults-set-2">
        <nvpair id="rsc-defaults-nv-1" name="migration-threshold" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="ha1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="rsc2" class="systemd" type="httpd">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="5:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;5:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="5" rc-code="7" op-status="0" interval="0" last-rc-change="1699999870" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="lsb" type="tool">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="4:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;4:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="4" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="91b42d99d4b2166b3f26a4adff3623cf"/>
            <lrm_rsc_op id="rsc1_monitor_10000" operation_key="rsc1_monitor_10000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha1" call-id="8" rc-code="0" op-status="0" interval="10000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="f9aa7babbdf11c2cdfd4099bb832dee1"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="uuid2" uname="ha2" in_ccm="false" crmd="offline" join="down" expected="down">
      <transient_attributes id="uuid2">
        <instance_attributes id="status-uuid2-set-21">
          <nvpair id="status-uuid2-nv-20" name="pingd" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="uuid2">
        <lrm_resources>
          <lrm_resource id="rsc3" class="lsb" type="tool">
            <lrm_rsc_op id="rsc3_stop_0" operation_key="rsc3_stop_0" operation="stop" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="7:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;7:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="ha2" call-id="7" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
