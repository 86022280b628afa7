<!-- before -->
<cib admin_epoch="0" epoch="7" num_updates="3" validate-with="pacemaker-3.9" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <!-- a note about the next pair -->
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="a &lt;b&gt; &amp; &quot;c&quot;&#10;d"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-site" name="site" value="east"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="beta" type="member"/>
    </nodes>
    <resources>
      <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
        <meta_attributes id="vip-meta_attributes">
          <nvpair id="vip-meta_attributes-priority" name="priority" value="10"/>
        </meta_attributes>
        <operations id="vip-ops">
          <op id="vip-monitor-10s" name="monitor" interval="10s" timeout="20s" on-fail="restart">
            <instance_attributes id="vip-monitor-10s-instance_attributes">
              <nvpair id="vip-monitor-10s-instance_attributes-OCF_CHECK_LEVEL" name="OCF_CHECK_LEVEL" value="10"/>
            </instance_attributes>
          </op>
        </operations>
        <instance_attributes id="vip-instance_attributes">
          <nvpair id="vip-instance_attributes-ip" name="ip" value="192.0.2.10"/>
        </instance_attributes>
      </primitive>
      <template id="base" class="ocf" provider="pacemaker" type="Dummy"/>
      <clone id="cl" unheard-of="yes">
        <group id="g">
          <primitive id="a" template="base"/>
          <future id="later">
            <thing/>
          </future>
          <primitive id="b" template="base">
            <operations/>
          </primitive>
        </group>
      </clone>
      <master id="m">
        <primitive id="db" class="ocf" provider="linbit" type="drbd"/>
      </master>
      <clone id="without-child"/>
      <bundle id="box">
        <podman image="box:1" replicas="2"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="vip" resource-discovery="exclusive">
        <rule id="l1-rule" score="INFINITY" boolean-op="or">
          <expression id="l1-rule-expression" attribute="#uname" operation="eq" value="alpha"/>
          <rule id="l1-rule-rule" score="0" boolean-op="and">
            <date_expression id="l1-date" operation="date_spec">
              <date_spec id="l1-date-spec" hours="9-17" weekdays="1-5"/>
            </date_expression>
            <date_expression id="l1-date-0" operation="in_range" start="2026-01-01">
              <duration id="l1-duration" months="1"/>
            </date_expression>
          </rule>
        </rule>
        <lifetime>
          <rule id="l1-life" score="0">
            <expression id="l1-life-expression" attribute="site" operation="defined"/>
          </rule>
        </lifetime>
      </rsc_location>
      <rsc_order id="o1" kind="Mandatory" first="m" first-action="promote" then="vip" then-action="start"/>
      <rsc_colocation id="c1" score="INFINITY">
        <resource_set id="c1-0" sequential="false" role="Promoted">
          <resource_ref id="m"/>
          <resource_ref id="vip"/>
        </resource_set>
      </rsc_colocation>
      <rsc_ticket id="t1" ticket="ticketA" rsc="vip" loss-policy="stop"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fencing" target="alpha" index="1" devices="ipmi-a,sbd"/>
    </fencing-topology>
    <tags>
      <tag id="day">
        <obj_ref id="vip"/>
        <obj_ref id="m" weight="2"/>
      </tag>
    </tags>
    <rsc_defaults>
      <meta_attributes id="rsc-options" score="2">
        <rule id="rsc-options-rule" boolean-op="and">
          <rsc_expression id="rsc-options-rule-expression" class="ocf" type="Dummy"/>
          <op_expression id="rsc-options-rule-expression-0" name="monitor" interval="10s"/>
        </rule>
        <nvpair id="rsc-options-resource-stickiness" name="resource-stickiness" value="1"/>
        <nvpair id-ref="vip-meta_attributes-priority"/>
      </meta_attributes>
    </rsc_defaults>
    <op_defaults>
      <meta_attributes id-ref="elsewhere"/>
    </op_defaults>
    <acls>
      <acl_target id="pete">
        <role id="operator"/>
      </acl_target>
    </acls>
    <alerts/>
    <novelty/>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" crm-debug-origin="x" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-pingd" name="pingd" value="1000"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" type="IPaddr2" class="ocf" provider="heartbeat">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" call-id="5" rc-code="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <tickets>
      <ticket_state id="ticketA" granted="true" standby="false"/>
    </tickets>
  </status>
</cib>
<!-- after -->
