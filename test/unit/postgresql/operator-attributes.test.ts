/** An operator cannot write the attributes that decide which copy of a database is promoted. */
import { expect, it } from 'vitest';
import type { Cib } from '../../../src/core/cib/model.ts';
import { parseCib } from '../../../src/core/cib/xml.ts';
import { findingsAttribute } from '../../../src/core/findings/report.ts';
import { isRootAttribute } from '../../../src/core/node/attributes/attributes-state.ts';
import { attributeRefusal } from '../../../src/core/node/attributes/reserved-attributes.ts';
import { replicationAttribute } from '../../../src/core/replication/report.ts';
import { checkOperatorChange } from '../../../src/planner/operator-change.ts';
import { messageAttribute } from '../../../src/postgresql/manager/peer-message.ts';
import { TwoNodes } from '../core/node/two-nodes.ts';

const reports = [messageAttribute, replicationAttribute, findingsAttribute].map((nameOf) => nameOf('db'));

function cibWith(name: string): Cib {
  const parsed = parseCib(`<cib><configuration><crm_config/><nodes><node id="1" uname="node1">
    <instance_attributes id="set"><nvpair id="pair" name="${name}" value="1"/></instance_attributes></node></nodes>
    <resources><clone id="both"><primitive id="db" class="ocf" provider="pairbeat" type="PostgreSQL"/></clone></resources>
    <constraints/></configuration><status/></cib>`);
  if (!parsed.ok) throw new Error(parsed.problem.code);
  return parsed.value.cib;
}

it.each(reports)('needs root for %s', (name) => expect(isRootAttribute(name)).toBe(true));

it.each([...reports, 'master-db', 'master-db:0'])('refuses a permanent %s', (name) => {
  expect(checkOperatorChange(cibWith('site'), cibWith('master-other'))).toBeDefined();
  expect(checkOperatorChange(cibWith('site'), cibWith(name))).toBeUndefined();
});

it.each(['master-db', 'master-db:1', 'master-former'])('lets only root set or delete %s, on either node', (name) => {
  const settled = TwoNodes.settled().members.node1.engine.node;
  const resources = [{ kind: 'call', type: 'ocf:pairbeat:PostgreSQL', written: 'former', args: [] }] as const;
  const groups = settled.groups.map((group) => ({
    ...group,
    key: 'db',
    configuration: { ...group.configuration, resources },
  }));
  const state = { ...settled, groups };
  for (const change of [{ name }, { name, value: '9' }, { name, value: '9', node: 'node2' }]) {
    expect(attributeRefusal(state, change, false)?.code).toBe('attribute-reserved');
    expect(attributeRefusal(state, change, true)).toBeUndefined();
    expect(attributeRefusal(state, { ...change, name: 'master-other' }, false)).toBeUndefined();
  }
});
