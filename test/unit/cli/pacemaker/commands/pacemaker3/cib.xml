<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" dc-uuid="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
        <nvpair id="cib-bootstrap-options-batch-limit" name="batch-limit" value="5"/>
        <nvpair id="cib-bootstrap-options-stonith-timeout" name="stonith-timeout" value="2min"/>
      </cluster_property_set>
      <cluster_property_set id="second">
        <nvpair id="second-batch-limit" name="batch-limit" value="6"/>
        <nvpair id="second-cluster-name" name="cluster-name" value="demo"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-site" name="site" value="cellar"/>
          <nvpair id="nodes-1-rack" name="rack" value="3"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="8"/>
        </utilization>
      </node>
      <node id="2" uname="beta"/>
    </nodes>
    <resources>
      <template id="base" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="base-params">
          <nvpair id="base-params-fake" name="fake" value="inherited"/>
        </instance_attributes>
        <meta_attributes id="base-meta">
          <nvpair id="base-meta-priority" name="priority" value="3"/>
        </meta_attributes>
      </template>
      <primitive id="derived" template="base"/>
      <group id="site">
        <meta_attributes id="site-meta">
          <nvpair id="site-meta-resource-stickiness" name="resource-stickiness" value="7"/>
        </meta_attributes>
        <primitive id="vip" class="ocf" provider="pacemaker" type="Dummy">
          <instance_attributes id="vip-params">
            <nvpair id="vip-params-fake" name="fake" value="one"/>
          </instance_attributes>
          <meta_attributes id="vip-meta">
            <nvpair id="vip-meta-is-managed" name="is-managed" value="true"/>
          </meta_attributes>
        </primitive>
        <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <primitive id="solo" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="solo-params">
          <nvpair id="solo-params-fake" name="fake" value="a"/>
        </instance_attributes>
        <utilization id="solo-load">
          <nvpair id="solo-load-cpu" name="cpu" value="2"/>
        </utilization>
      </primitive>
      <primitive id="idle" class="ocf" provider="pacemaker" type="Dummy">
        <meta_attributes id="idle-meta">
          <nvpair id="idle-meta-target-role" name="target-role" value="Stopped"/>
        </meta_attributes>
      </primitive>
      <primitive id="twice" class="ocf" provider="pacemaker" type="Dummy">
        <instance_attributes id="twice-low" score="1">
          <nvpair id="twice-low-fake" name="fake" value="low"/>
        </instance_attributes>
        <instance_attributes id="twice-high" score="9">
          <nvpair id="twice-high-fake" name="fake" value="high"/>
        </instance_attributes>
      </primitive>
      <primitive id="free" class="ocf" provider="pacemaker" type="Dummy"/>
      <primitive id="tagged" class="ocf" provider="pacemaker" type="Dummy"/>
      <group id="single">
        <primitive id="only" class="ocf" provider="pacemaker" type="Dummy"/>
      </group>
      <clone id="db-clone">
        <meta_attributes id="db-clone-meta">
          <nvpair id="db-clone-meta-promotable" name="promotable" value="true"/>
        </meta_attributes>
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
      </clone>
      <clone id="pair-clone">
        <group id="pair">
          <primitive id="left" class="ocf" provider="pacemaker" type="Dummy"/>
          <primitive id="right" class="ocf" provider="pacemaker" type="Dummy"/>
        </group>
      </clone>
    </resources>
    <constraints>
      <rsc_location id="site-home" rsc="site" node="alpha" score="100"/>
      <rsc_colocation id="solo-with-site" rsc="solo" with-rsc="site" score="10"/>
      <rsc_colocation id="idle-with-solo" rsc="idle" with-rsc="solo" score="INFINITY"/>
      <rsc_location id="cli-ban-solo-on-beta" rsc="solo" role="Started">
        <rule id="cli-ban-solo-on-beta-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-solo-on-beta-expr" attribute="#uname" operation="eq" value="beta" type="string"/>
          <date_expression id="cli-ban-solo-on-beta-lifetime" operation="lt" end="2001-01-01 00:00:00Z"/>
        </rule>
      </rsc_location>
      <rsc_location id="cli-ban-idle-on-alpha" rsc="idle" role="Started">
        <rule id="cli-ban-idle-on-alpha-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-idle-on-alpha-expr" attribute="#uname" operation="eq" value="alpha" type="string"/>
          <date_expression id="cli-ban-idle-on-alpha-lifetime" operation="lt" end="2001-01-01 00:00:00Z"/>
        </rule>
      </rsc_location>
      <rsc_location id="cli-ban-idle-on-beta" rsc="idle" role="Started">
        <rule id="cli-ban-idle-on-beta-rule" score="-INFINITY" boolean-op="and">
          <expression id="cli-ban-idle-on-beta-expr" attribute="#uname" operation="eq" value="beta" type="string"/>
          <date_expression id="cli-ban-idle-on-beta-lifetime" operation="lt" end="2099-01-01 00:00:00Z"/>
        </rule>
      </rsc_location>
      <rsc_location id="cli-prefer-twice" rsc="twice" role="Started" node="alpha" score="INFINITY"/>
      <rsc_location id="at-future" rsc="idle">
        <rule id="future" score="1">
          <date_expression id="future-date" operation="gt" start="2099-01-01"/>
        </rule>
      </rsc_location>
      <rsc_location id="at-years" rsc="idle">
        <rule id="years" score="1">
          <date_expression id="years-date" operation="date_spec">
            <date_spec id="years-spec" years="2005-2006"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="at-hours" rsc="idle">
        <rule id="hours" score="1">
          <date_expression id="hours-date" operation="date_spec">
            <date_spec id="hours-spec" hours="1-2"/>
          </date_expression>
        </rule>
      </rsc_location>
      <rsc_location id="at-undated" rsc="idle">
        <rule id="undated" score="1">
          <expression id="undated-site" attribute="site" operation="defined"/>
        </rule>
      </rsc_location>
    </constraints>
    <tags>
      <tag id="some">
        <obj_ref id="tagged"/>
        <obj_ref id="solo"/>
      </tag>
    </tags>
    <rsc_defaults>
      <meta_attributes id="defaults">
        <nvpair id="defaults-migration-threshold" name="migration-threshold" value="4"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="vip" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="solo" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="solo_last_0" operation_key="solo_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="left_last_0" operation_key="left_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="right" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="right_last_0" operation_key="right_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-pingd" name="pingd" value="100"/>
          <nvpair id="status-1-master-db" name="master-db" value="10"/>
          <nvpair id="status-1-failed" name="fail-count-web#monitor_10000" value="2"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
    <node_state id="2" uname="beta" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
            <lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="derived" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="derived_last_0" operation_key="derived_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="left" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="left_last_0" operation_key="left_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
          <lrm_resource id="right" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="right_last_0" operation_key="right_start_0" operation="start" transition-key="5:1:0:0a1b2c3d-0000-4000-8000-000000000001" call-id="5" rc-code="0" op-status="0" interval="0"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-pingd" name="pingd" value="0"/>
        </instance_attributes>
      </transient_attributes>
    </node_state>
  </status>
</cib>
