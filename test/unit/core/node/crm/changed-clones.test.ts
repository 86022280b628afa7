/** Configuration changes for a clone that runs on both nodes and is promoted on one. */
import { describe, expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { LoneNode } from '../lone-node.ts';
import { type Name, Pair } from './pair.ts';

const role = 'db#promoted';
const state = '<instance_attributes id="p"><nvpair id="p1" name="state" value="other"/></instance_attributes>';
/** `beside` has no parameters, like `db`, so only its name tells it apart. */
const withOtherResource = (resources: string) => cibOf(`${resources}${dummy('beside')}`);
function clone(meta: Record<string, string>, instance = dummy('db')) {
  const pairs = Object.entries(meta).map(([name, value]) => `<nvpair id="m-${name}" name="${name}" value="${value}"/>`);
  return withOtherResource(
    `<clone id="all"><meta_attributes id="m">${pairs.join('')}</meta_attributes>${instance}</clone>`,
  );
}
const promotable = { promotable: 'true' };

function promotedOn(home: Name, cib = clone(promotable)): Pair {
  const pair = new Pair(cib);
  setDampenedAttribute(pair.nodes[home].state, 'master-db', '10', 0);
  pair.nodes[home].heard();
  expect(pair.rounds(14).held[home]).toContain(role);
  return pair;
}

/** Makes the agent refuse to stop a promoted instance, as many do. */
function refuseToStopPromoted(pair: Pair): string[] {
  const refused: string[] = [];
  for (const node of Object.values(pair.nodes)) {
    node.forget().answer = ({ action, group }) => {
      const isPromoted = node.state.groups.some(
        ({ key, ownership }) => key === role && ['running', 'stopping', 'starting'].includes(ownership),
      );
      if (action !== 'stop' || group !== 'db' || !isPromoted) return action === 'status' ? 'not-running' : 'done';
      refused.push(group);
      return 'failed';
    };
  }
  return refused;
}

const later = {
  'is removed': { cib: withOtherResource(''), count: 0 },
  'becomes a plain clone': { cib: clone({}), count: 2 },
  'becomes a single resource': { cib: withOtherResource(dummy('db')), count: 1 },
  'may run once': { cib: clone({ ...promotable, 'clone-max': '1' }), count: 1 },
  'has a resource with another name': { cib: clone(promotable, dummy('db2')), count: 0 },
  'has other parameters': { cib: clone(promotable, dummy('db', state)), count: 2 },
  'is globally unique': { cib: clone({ 'globally-unique': 'true' }), count: 0 },
};

it('an instance that was unmanaged while its promotion was being planned is not promoted', () => {
  const pair = new Pair(clone(promotable));
  const [coordinator, node] = [pair.nodes.node1, pair.nodes.node2.forget()];
  setDampenedAttribute(node.state, 'master-db', '10', 0);
  node.heard();
  const isOffered = () =>
    coordinator.state.groups.some(({ key, ownership }) => key === role && ownership === 'offered');
  for (let round = 0; round < 14 && !isOffered(); round += 1) pair.rounds(1);
  expect([isOffered(), node.changes]).toEqual([true, []]);
  node.command({ verb: 'unmanage', group: 'db', at: 'now' });
  expect(pair.rounds(14).nodes.node2.changes).toEqual([]);
});

describe.each(['node1', 'node2'] as const)('a clone that is promoted on %s', (home) => {
  it.each(Object.entries(later))(
    '%s: it is demoted before it stops, and other resources keep running',
    (_, { cib, count }) => {
      const pair = promotedOn(home);
      const refused = refuseToStopPromoted(pair);
      pair.reload('node1', cib).reload('node2', cib).rounds(60);
      expect(refused).toEqual([]);
      const held = [...pair.held.node1, ...pair.held.node2];
      expect(held.filter((key) => key === 'db')).toHaveLength(count);
      expect(held.filter((key) => key === 'beside')).toEqual(['beside']);
    },
  );

  it.each(['db', role])('and unmanaged as %s keeps its instance and role until it is managed again', (group) => {
    const pair = promotedOn(home);
    const node = pair.nodes[home].forget();
    node.command({ verb: 'unmanage', group, at: 'now' });
    pair.rounds(14).reload('node1', withOtherResource('')).reload('node2', withOtherResource('')).rounds(60);
    expect(node.changes).toEqual([]);
    node.command({ verb: 'manage', group });
    pair.rounds(60);
    expect(node.changes).toEqual([`stop ${role}#0`, 'stop db#0']);
  });

  it('is also restarted there when its parameters change', () => {
    const pair = promotedOn(home);
    const cib = clone(promotable, dummy('db', state));
    pair.nodes[home].forget();
    pair.reload('node1', cib).reload('node2', cib).rounds(80);
    const restart = [`stop ${role}#0`, 'stop db#0', 'start db#0'];
    expect(pair.nodes[home].changes.slice(0, 4)).toEqual(['reload-agent db#0', ...restart]);
  });
});

it('one of two promoted instances is demoted when promoted-max is lowered', () => {
  const pair = promotedOn('node1', clone({ ...promotable, 'promoted-max': '2' }));
  setDampenedAttribute(pair.nodes.node2.state, 'master-db', '10', 0);
  pair.nodes.node2.heard();
  expect(pair.rounds(14).held.node2).toContain(role);
  const cib = clone(promotable);
  pair.reload('node1', cib).reload('node2', cib).rounds(40);
  expect([...pair.held.node1, ...pair.held.node2].filter((key) => key === role)).toHaveLength(1);
});

it('a role that an earlier daemon left is demoted before its instance stops, even if it is no longer configured', () => {
  const { groups } = new Pair(clone(promotable)).nodes.node1.state;
  const inventory = groups.flatMap(({ configuration: { key, resources } }) =>
    resources.map((resource, index) => ({ group: key, index, resource, state: 'running' as const })),
  );
  const node = new LoneNode({ groups: [] });
  node.boot({ adopted: true, lastBeatUs: node.nowUs, inventory }).pass(700);
  expect(node.changes.filter((change) => change.includes('db'))).toEqual([`stop ${role}#0`, 'stop db#0']);
});
