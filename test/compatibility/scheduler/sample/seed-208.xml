<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="7" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options-set-43">
        <nvpair id="cib-bootstrap-options-nv-41" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-nv-42" name="stop-orphan-resources" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="node1"/>
    </nodes>
    <resources>
      <clone id="cln1">
        <meta_attributes id="cln1-set-26">
          <nvpair id="cln1-nv-24" name="ordered" value="true"/>
          <nvpair id="cln1-nv-25" name="clone-min" value="2"/>
        </meta_attributes>
        <primitive id="cln1p" class="ocf" provider="heartbeat" type="Filesystem">
          <instance_attributes id="cln1p-set-21">
            <nvpair id="cln1p-nv-20" name="options" value="options-3"/>
          </instance_attributes>
          <meta_attributes id="cln1p-set-23">
            <nvpair id="cln1p-nv-22" name="failure-timeout" value="30s"/>
          </meta_attributes>
          <operations>
            <op id="cln1p-monitor-18" name="monitor" interval="20"/>
            <op id="cln1p-stop-19" name="stop" interval="0" timeout="40"/>
          </operations>
        </primitive>
      </clone>
      <primitive id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
        <instance_attributes id="rsc3-set-13">
          <nvpair id="rsc3-nv-12" name="ip" value="ip-2"/>
        </instance_attributes>
        <meta_attributes id="rsc3-set-17">
          <nvpair id="rsc3-nv-14" name="priority" value="-3"/>
          <nvpair id="rsc3-nv-15" name="multiple-active" value="block"/>
          <nvpair id="rsc3-nv-16" name="failure-timeout" value="5min"/>
        </meta_attributes>
        <operations>
          <op id="rsc3-monitor-10" name="monitor" interval="20s" timeout="90s"/>
          <op id="rsc3-start-11" name="start" interval="0s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="rsc1-set-3">
          <nvpair id="rsc1-nv-2" name="multiple-active" value="stop_unexpected"/>
        </meta_attributes>
        <operations>
          <op id="rsc1-monitor-1" name="monitor" interval="30"/>
        </operations>
      </primitive>
      <primitive id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="rsc2-set-7">
          <nvpair id="rsc2-nv-6" name="ip" value="ip-3"/>
        </instance_attributes>
        <meta_attributes id="rsc2-set-9">
          <nvpair id="rsc2-nv-8" name="failure-timeout" value="0"/>
        </meta_attributes>
        <operations>
          <op id="rsc2-monitor-4" name="monitor" interval="20s" timeout="90s"/>
          <op id="rsc2-stop-5" name="stop" interval="0"/>
        </operations>
      </primitive>
    </resources>
    <constraints>
      <rsc_location id="loc-27" rsc="cln1" node="node1" score="-INFINITY"/>
      <rsc_colocation id="col-28" rsc="rsc2" with-rsc="cln1" score="100"/>
      <rsc_colocation id="col-29" rsc="cln1" with-rsc="rsc2" score="-5" influence="false"/>
      <rsc_colocation id="col-30" rsc="cln1" with-rsc="rsc1" score="-INFINITY"/>
      <rsc_colocation id="col-31" rsc="rsc3" with-rsc="rsc2" score="INFINITY" influence="false"/>
      <rsc_order id="ord-32" first="cln1" then="rsc1"/>
      <rsc_order id="ord-33" first="rsc1" then="rsc2"/>
      <rsc_order id="ord-34" first="cln1" then="rsc1"/>
      <rsc_order id="ord-35" first="cln1" then="rsc2"/>
      <rsc_order id="ord-38" kind="Serialize">
        <resource_set id="set-36" sequential="false">
          <resource_ref id="cln1"/>
        </resource_set>
        <resource_set id="set-37">
          <resource_ref id="rsc3"/>
          <resource_ref id="rsc1"/>
          <resource_ref id="rsc2"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="tic-39" rsc="rsc1" ticket="ticketB" loss-policy="fence"/>
      <rsc_ticket id="tic-40" rsc="rsc3" ticket="ticketA" loss-policy="fence"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="node1" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cln1p" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="cln1p_start_0" operation_key="cln1p_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="9:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;9:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="9" rc-code="0" op-status="0" interval="0" last-rc-change="1699999000" exec-time="11" queue-time="0" op-digest="e5e9b2d93c2a37dc5349876e79199aff"/>
            <lrm_rsc_op id="cln1p_monitor_20000" operation_key="cln1p_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="20000" last-rc-change="1699999010" exec-time="11" queue-time="0" op-digest="607d86953cc85b6eb267ce5d4593ea6e"/>
          </lrm_resource>
          <lrm_resource id="rsc3" class="ocf" provider="heartbeat" type="Filesystem">
            <lrm_rsc_op id="rsc3_last_0" operation_key="rsc3_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;8:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="0" op-status="0" interval="0" last-rc-change="1699999880" exec-time="11" queue-time="0" op-digest="aa77ab2633dadcafd759d8d1a6123f0c"/>
            <lrm_rsc_op id="rsc3_monitor_20000" operation_key="rsc3_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="-1:193;12:3:0:01234567-89ab-cdef-0123-456789abcdef" exit-reason="drawn" on_node="node1" call-id="-1" rc-code="193" op-status="-1" interval="20000" last-rc-change="1699999991" exec-time="11" queue-time="0" op-digest="70509e1a642a3d49700b60c2404fe13d"/>
          </lrm_resource>
          <lrm_resource id="rsc1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="rsc1_last_0" operation_key="rsc1_monitor_0" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="8:3:7:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:7;8:3:7:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="8" rc-code="7" op-status="0" interval="0" last-rc-change="1699909990" exec-time="11" queue-time="0" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
          <lrm_resource id="rsc2" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="rsc2_last_0" operation_key="rsc2_start_0" operation="start" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="10:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;10:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="10" rc-code="0" op-status="0" interval="0" last-rc-change="1699910000" exec-time="11" queue-time="0" op-digest="7cc5094be891ee6488a8be4f158d2970"/>
            <lrm_rsc_op id="rsc2_monitor_20000" operation_key="rsc2_monitor_20000" operation="monitor" crm-debug-origin="do_update_resource" crm_feature_set="3.16.1" transition-key="12:3:0:01234567-89ab-cdef-0123-456789abcdef" transition-magic="0:0;12:3:0:01234567-89ab-cdef-0123-456789abcdef" on_node="node1" call-id="12" rc-code="0" op-status="0" interval="20000" last-rc-change="1699910010" exec-time="11" queue-time="0" op-digest="c894dfa456a3e67847e0c38ccfc26382"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketB" granted="true" standby="false" last-granted="1699996000"/>
      <ticket_state id="ticketA" granted="true" standby="true" last-granted="1699996000"/>
    </tickets>
  </status>
</cib>
