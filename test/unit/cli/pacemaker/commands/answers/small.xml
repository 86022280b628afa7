<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="5" num_updates="2" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="o">
        <nvpair id="o-s" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="alpha"/>
      <node id="2" uname="beta"/>
    </nodes>
    <resources>
      <group id="g">
        <primitive id="a" class="lsb" type="a"/>
        <primitive id="b" class="lsb" type="b">
          <meta_attributes id="bm">
            <nvpair id="bm-p" name="priority" value="3"/>
          </meta_attributes>
        </primitive>
      </group>
      <primitive id="c" class="lsb" type="c"/>
    </resources>
    <constraints>
      <rsc_location id="l1" rsc="g" node="alpha" score="100"/>
      <rsc_location id="l2" rsc="c" node="beta" score="5"/>
    </constraints>
  </configuration>
  <status>
    <node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member"/>
  </status>
</cib>
