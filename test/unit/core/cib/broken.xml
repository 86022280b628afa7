<cib admin_epoch="0" epoch="x" num_updates="0" validate-with="pacemaker-3.9">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="p1" name="stonith-enable" value="false"/>
        <nvpair id="p2" name="no-quorum-policy" value="ignored"/>
        <nvpair id="p3" name="is-managed-default" value="true"/>
        <nvpair id="p4" name="default-resource-stickiness" value="100"/>
        <nvpair id="p5" name="cluster-recheck-interval" value="soon"/>
        <nvpair id="p6"/>
        <nvpair id="p7" name="fencing-enabled" value="perhaps"/>
      </cluster_property_set>
      <cluster_property_set id="hana">
        <nvpair id="h1" name="anything-goes" value="here"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha"/>
      <node id="2" uname="beta" kind="member"/>
    </nodes>
    <resources>
      <primitive id="vip" class="ocf" type="IPaddr2">
        <meta_attributes id="vip-meta_attributes">
          <nvpair id="m1" name="is-managd" value="true"/>
          <nvpair id="m2" name="target-role" value="Leader"/>
          <nvpair id="m3" name="target-role" value="#default"/>
        </meta_attributes>
        <operations>
          <op id="vip-monitor-10s" name="monitor" interval="10s" timeout="twenty" on-fail="restarts"/>
          <op id="vip-monitor-10" name="monitor" interval="10"/>
          <op id="vip-start" name="start"/>
          <op id="vip-stop" name="stop" interval="0" start-delay="1" interval-origin="2026-01-01"/>
        </operations>
      </primitive>
      <primitive id="9lives" class="lsb" provider="heartbeat" type="cat"/>
      <primitive id="two" class="systemd" type="x" template="bass"/>
      <template id="base" class="ocf" provider="heartbeat" type="Dummy"/>
      <group id="g"/>
      <clone id="c">
        <clone id="inner">
          <primitive id="p" class="systemd" type="x"/>
        </clone>
      </clone>
      <primitve id="typo" class="systemd" type="x"/>
      <primitive id="dev" class="stonith" type="fence_ipmilan"><instance_attributes id="dev-p"><nvpair id="dev-secret" name="password" value="lrm://"/></instance_attributes></primitive>
      <primitive id="vip" class="systemd" type="x"/>
      <bundle id="box">
        <podman image="x"/>
      </bundle>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="vipp" node="alfa" score="lots"/>
      <rsc_location id="l2" rsc="dev" score="1" node="alpha">
        <rule id="l2-rule" score="1" score-attribute="x">
          <expression id="l2-expression" attribute="a" operation="equals" value="1"/>
          <date_expression id="l2-date" operation="gt" end="2026-01-01"/>
          <date_expression id="l2-span" operation="in_range"/>
          <date_expression id="l2-spec" operation="date_spec"/>
          <date_expression id="l2-before" operation="lt" end="2026-01-01">
            <duration id="l2-duration" hours="1"/>
          </date_expression>
        </rule>
        <rule id="l2-empty" role="Promotd"/>
      </rsc_location>
      <rsc_location id="l3" role="Promoted" node="alpha" score="1">
        <resource_set id="l3-0">
          <resource_ref id="dev"/>
        </resource_set>
      </rsc_location>
      <rsc_colocation id="c1" rsc="dev" score="INFINITY"/>
      <rsc_order id="o1" first="dev" then="dev" kind="mandatory" score="1"/>
      <rsc_order id="o2" first="vip-meta_attributes" then="dev" symmetrical="yes"/>
      <rsc_order id="o3">
        <resource_set id-ref="l3-0" sequential="false"/>
      </rsc_order>
      <rsc_ticket id="t1" rsc="dev"/>
    <rsc_location id="at-night" rsc="vip"><rule id="night" score="5"><date_expression id="night-from" operation="gt" start="31.12.2030"/><date_expression id="night-hours" operation="date_spec"><date_spec id="night-spec" hours="22-6" weekdays="mon-fri"/></date_expression></rule></rsc_location></constraints>
    <constraints/>
    <fencing-topology>
      <fencing-level id="f1" target="alpha" index="0" devices="devv"/>
      <fencing-level id="f2" target="gamma" target-pattern=".*" index="1" devices="dev"/>
    </fencing-topology>
  </configuration>
</cib>
