/** A globally unique clone with one Promoted role: `db:0#promoted` and `db:1#promoted` exclude each other. */

import { expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../../src/core/node/attributes/attributes.ts';
import { encodeReport } from '../../../../../src/core/node/ownership/report.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { holdOf } from '../../../../../src/core/transport/liveness/guardian-state.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { type Name, other, Pair } from './pair.ts';

const pairs = Object.entries({ promotable: 'true', 'globally-unique': 'true', 'clone-max': '2' });
const clone = `<clone id="all"><meta_attributes id="m">${pairs
  .map(([name, value]) => `<nvpair id="m-${name}" name="${name}" value="${value}"/>`)
  .join('')}</meta_attributes>${dummy('db')}</clone>`;
const cib = cibOf(clone);

const promotedIn = ({ held }: Pair): string[] =>
  [...held.node1, ...held.node2].filter((key) => key.endsWith('#promoted'));

function want(pair: Pair, at: Name, score: string): void {
  for (const number of [0, 1]) {
    const name = `master-db:${number}`;
    setDampenedAttribute(pair.nodes[at].state, name, score, 0);
    // Attributes travel in their own messages, which this pair does not deliver.
    const { attributes, peer } = pair.nodes[other(at)].state;
    Object.assign(attributes.incoming, { generation: peer.generation, upTo: 1 });
    attributes.peer = new Map([...attributes.peer, [name, score]]);
  }
  for (const node of Object.values(pair.nodes)) node.heard();
}

it('runs each instance on its own node, and promotes one at a time whatever the scores are', () => {
  const pair = new Pair(cib);
  expect([...pair.held.node1, ...pair.held.node2].sort()).toEqual(['db:0', 'db:1']);
  let moves = 0;
  let last = '';
  for (const at of ['node1', 'node2', 'node1', 'node2'] as const) {
    want(pair, at, '100');
    want(pair, other(at), '5');
    for (let round = 0; round < 60; round += 1) {
      expect(promotedIn(pair.rounds(1)).length).toBeLessThan(2);
    }
    expect(pair.held[at].filter((key) => key.endsWith('#promoted'))).toHaveLength(1);
    if (promotedIn(pair)[0] !== last) moves += 1;
    last = promotedIn(pair)[0]!;
  }
  expect(moves).toBe(4);
});

it('promotes an instance here only if the peer does not hold the role of the other one', () => {
  const pair = new Pair(cib);
  want(pair, 'node2', '100');
  pair.rounds(30);
  expect(pair.held.node2.some((key) => key.endsWith('#promoted'))).toBe(true);
  // Its demotion fails, so no other instance is promoted.
  pair.nodes.node2.answer = ({ action, group }) =>
    action === 'status' ? 'running' : action === 'stop' && group.endsWith('#promoted') ? 'hold' : 'done';
  want(pair, 'node1', '1000');
  pair.rounds(60);
  expect(promotedIn(pair)).toHaveLength(1);
  expect(pair.held.node1.some((key) => key.endsWith('#promoted'))).toBe(false);
});

/** Returns a pair whose status checks report the real state. */
function promotedOn(at: Name): Pair {
  const pair = new Pair(cib);
  for (const node of Object.values(pair.nodes))
    node.answer = ({ action, group }) => {
      if (action !== 'status') return 'done';
      return node.state.groups.some(({ key, ownership }) => key === group && ownership === 'running')
        ? 'running'
        : 'not-running';
    };
  want(pair, at, '100');
  want(pair, other(at), '50');
  pair.rounds(60);
  return pair;
}

it.each(['node1', 'node2'] as const)(
  'keeps the role where it was before a split brain, without a plan: %s',
  (first) => {
    const pair = promotedOn(first);
    const [role] = promotedIn(pair);
    // Both nodes keep running, but exchange no reports.
    pair.off.add('neither' as Name);
    for (const node of Object.values(pair.nodes)) node.pass(300).silent();
    pair.rounds(30);
    expect(promotedIn(pair)).toHaveLength(2);
    pair.answers.clear();
    pair.off.clear();
    for (const node of Object.values(pair.nodes)) node.heard(true);
    pair.rounds(20);
    expect(promotedIn(pair)).toEqual([role]);
  },
);

it.each(['node1', 'node2'] as const)('waits until the guardian of %s has demoted the other instance', (lost) => {
  const pair = promotedOn(lost);
  const held = pair.held[lost];
  expect(held.some((key) => key.endsWith('#promoted'))).toBe(true);
  const left = pair.nodes[other(lost)];
  const word = (number: number, keys: readonly string[]): void => {
    const said = { generation: left.peerGeneration, incarnation: 'a', number, certain: true };
    const holds = keys.map((key) => holdOf(key, 'stopping'));
    left.dispatch({ type: 'guardianReport', node: left.state.options.peer, ...said, holds });
  };
  pair.off.add(lost);
  word(1, held);
  left.silent();
  for (let number = 2; number < 12; number += 1) {
    word(number, held);
    pair.rounds(6);
  }
  const isPromoted = (): boolean => pair.held[other(lost)].some((key) => key.endsWith('#promoted'));
  expect(isPromoted()).toBe(false);
  word(12, []);
  pair.rounds(30);
  expect(isPromoted()).toBe(true);
});

it('yields its role over a one-way link to a restarted peer that has promoted the other instance', () => {
  const pair = new Pair(cib);
  want(pair, 'node1', '100');
  const [own] = promotedIn(pair.rounds(30));
  const node = pair.nodes.node1;
  expect(pair.held.node1).toContain(own);
  node.peerGeneration += 1;
  node.heard(true);
  const key = own === 'db:0#promoted' ? 'db:1#promoted' : 'db:0#promoted';
  const groups = [{ key, ownership: 'running', takenUnfenced: true, owner: 'node1' }] as const;
  const report = encodeReport({ version: 3, ack: 0, ackGeneration: 0, stage: 'member', groups });
  const { fields } = messageOf('status', { st: 'active', dt: '12c', pbver: '1', pbsees: 'init' });
  for (let count = 0; count < 10; count += 1) node.pass(100).message({ fields: [...fields, ...report] });
  expect(promotedIn(pair)).toEqual([]);
});

it.each([
  ['node1', 'in turn'],
  ['node2', 'in turn'],
  ['node1', 'at once'],
  ['node2', 'at once'],
] as const)('keeps only the primary on %s if the nodes probe %s and find a second one', (at, order) => {
  const pair = promotedOn(at);
  const [chosen] = promotedIn(pair);
  const second = `${pair.held[other(at)][0]}#promoted`;
  const maintenance = cibOf(clone, { 'maintenance-mode': 'true' });
  const calls: string[] = [];
  const active = { node1: new Set(pair.held.node1), node2: new Set(pair.held.node2) };
  for (const name of ['node1', 'node2'] as const)
    pair.nodes[name].answer = ({ action, group }) => {
      if (action === 'status') return active[name].has(group) ? 'running' : 'not-running';
      if (action === 'stop') active[name].delete(group);
      if (action === 'start') active[name].add(group);
      calls.push(`${name} ${action} ${group}`);
      return 'done';
    };
  pair.reload('node1', maintenance).reload('node2', maintenance).rounds(5);
  active[other(at)].add(second);
  // Without reports, neither probe ends before the other has begun.
  if (order === 'at once') pair.off.add('neither' as Name);
  pair.reload(at, cib).rounds(5).reload(other(at), cib);
  pair.off.clear();
  if (order === 'at once')
    for (let round = 0; round < 5; round += 1) expect(promotedIn(pair.rounds(1))).not.toContain(second);
  for (let round = 0; round < 30; round += 1) expect(promotedIn(pair.rounds(1))).toEqual([chosen]);
  expect(calls).toEqual([`${other(at)} stop ${second}`]);
});
