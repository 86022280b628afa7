/** The final result of each `on-fail` value when a monitor fails once, on two nodes with the real planner. */
import { expect, it } from 'vitest';
import { setDampenedAttribute } from '../../../../src/core/node/attributes/attributes.ts';
import type { FencingSettings } from '../../../../src/core/node/fencing/settings.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

const fencing: FencingSettings = {
  devices: [{ name: 'board', type: 'fence_ipmilan' }],
  action: 'reset',
  timeoutMs: 5000,
  delayMs: 0,
  waitForAll: true,
  probeIntervalMs: 0,
};
const prefers = '<rsc_location id="l" rsc="web" node="node1" score="100"/>';
const monitor = (onFail: string, more = ''): string =>
  `<operations><op id="m" name="monitor" interval="10s" on-fail="${onFail}" ${more}/></operations>`;

/** Lets `key` fail once on node1, with an agent that reports the real state. Returns the actions of node1. */
function dies(pair: Pair, key: string): string[] {
  const dead = new Set([key]);
  for (const node of Object.values(pair.nodes))
    node.answer = ({ action, group }) => {
      if (action !== 'status') {
        dead.delete(group);
        return 'done';
      }
      return dead.has(group) && node === pair.nodes.node1 ? 'not-running' : 'running';
    };
  const node = pair.nodes.node1.forget();
  for (let second = 0; second < 12; second += 1) {
    for (const each of Object.values(pair.nodes)) each.pass(1000);
    pair.rounds(4);
  }
  return node.changes;
}

it.each<[string, string[], Pair['held']]>([
  ['restart', ['stop web#0', 'start web#0'], { node1: ['web'], node2: [] }],
  ['ignore', [], { node1: ['web'], node2: [] }],
  ['block', [], { node1: ['web'], node2: [] }],
  ['standby', ['stop web#0'], { node1: [], node2: ['web'] }],
  ['stop', ['stop web#0'], { node1: [], node2: [] }],
])('on-fail=%s', (word, changes, held) => {
  const pair = new Pair(cibOf(dummy('web', monitor(word)), {}, prefers));
  expect(pair.held.node1).toEqual(['web']);
  expect(dies(pair, 'web')).toEqual(changes);
  expect(pair.held).toEqual(held);
});

it('on-fail=fence: the peer fences the node, and starts the resource once that is confirmed', () => {
  const cib = cibOf(dummy('web', monitor('fence')), { 'stonith-enabled': 'true' }, prefers);
  const pair = new Pair(cib, 'node1', false, { fencing });
  expect(dies(pair, 'web')).toEqual([]);
  const fence = pair.nodes.node2.ofType('fence').at(-1);
  expect(fence).toMatchObject({ device: 'board', target: 'node1' });
  expect(pair.held.node2).toEqual([]);
  const confirmed = { outcome: 'confirmed', verified: true, detail: '' } as const;
  pair.nodes.node2.dispatch({ type: 'fenceResult', attempt: fence!.attempt, ...confirmed });
  expect(pair.cutPower('node1').rounds(60).held.node2).toEqual(['web']);
});

it('on-fail=demote: the instance is demoted and promoted again, and keeps running', () => {
  const meta = '<meta_attributes id="c"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
  const pair = new Pair(cibOf(`<clone id="all">${meta}${dummy('db', monitor('demote', 'role="Promoted"'))}</clone>`));
  setDampenedAttribute(pair.nodes.node1.state, 'master-db', '10', 0);
  pair.nodes.node1.heard();
  expect(pair.rounds(14).held.node1).toContain('db#promoted');
  expect(dies(pair, 'db#promoted')).toEqual(['stop db#promoted#0', 'start db#promoted#0']);
  expect(pair.held).toEqual({ node1: ['db', 'db#promoted'], node2: ['db'] });
});

it('a failed promotion counts as a failed start: it is not repeated, and the other node is promoted', () => {
  const meta = '<meta_attributes id="c"><nvpair id="p" name="promotable" value="true"/></meta_attributes>';
  const pair = new Pair(cibOf(`<clone id="all">${meta}${dummy('db')}</clone>`));
  const { node1, node2 } = pair.nodes;
  node1.answer = ({ action, group }) =>
    action === 'status' ? 'running' : action === 'start' && group === 'db#promoted' ? 'failed' : 'done';
  setDampenedAttribute(node1.state, 'master-db', '10', 0);
  node1.forget().heard();
  pair.rounds(30);
  setDampenedAttribute(node2.state, 'master-db', '5', 0);
  node2.heard();
  pair.rounds(30);
  expect(node1.changes).toEqual(['start db#promoted#0', 'stop db#promoted#0', 'stop db#0']);
  expect(pair.held).toEqual({ node1: [], node2: ['db', 'db#promoted'] });
});
