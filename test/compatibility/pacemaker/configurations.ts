/** The configurations that both clusters run: stock agents without dependencies, and every kind of constraint. */

const dummy = (id: string, inner = ''): string =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inner}<operations><op id="${id}-m" name="monitor" interval="10s"/></operations></primitive>`;
const meta = (id: string, values: Readonly<Record<string, string>>): string =>
  `<meta_attributes id="${id}-meta">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</meta_attributes>`;

const cib = (resources: string, constraints = '', options = ''): string =>
  `<cib admin_epoch="0" epoch="2" num_updates="0" validate-with="pacemaker-3.9" crm_feature_set="3.16.1"><configuration>
<crm_config><cluster_property_set id="cib-bootstrap-options"><nvpair id="o1" name="stonith-enabled" value="false"/>${options}</cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources>${resources}</resources><constraints>${constraints}</constraints></configuration><status/></cib>
`;

export const configurations: Readonly<Record<string, string>> = {
  'a group that prefers a node, and what must not be beside it': cib(
    `<group id="web">${dummy('store')}${dummy('site')}</group>${dummy('mail')}${dummy('off', meta('off', { 'target-role': 'Stopped' }))}`,
    `<rsc_location id="l1" rsc="web" node="node2" score="100"/>
     <rsc_colocation id="c1" rsc="mail" with-rsc="web" score="-INFINITY"/>
     <rsc_order id="r1" first="web" then="mail"/>`,
  ),
  'a clone and a promotable clone, with something beside the promoted one': cib(
    `<clone id="everywhere">${dummy('each')}</clone>
     <clone id="db-clone">${meta('db-clone', { promotable: 'true' })}<primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
       <operations><op id="db-m1" name="monitor" interval="10s" role="Promoted"/><op id="db-m2" name="monitor" interval="11s" role="Unpromoted"/></operations></primitive></clone>
     ${dummy('front')}`,
    `<rsc_location id="l1" rsc="db-clone"><rule id="l1-r" role="Promoted" score="50"><expression id="l1-e" attribute="#uname" operation="eq" value="node2"/></rule></rsc_location>
     <rsc_colocation id="c1" rsc="front" with-rsc="db-clone" with-rsc-role="Promoted" score="INFINITY"/>
     <rsc_order id="r1" first="db-clone" first-action="promote" then="front" then-action="start"/>`,
  ),
};
