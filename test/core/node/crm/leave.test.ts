/** A node that leaves runs nothing, also of what no plan would stop. */

import { expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { replicated, cibOf as simulatedCib } from '../../../sim/crm-configurations.ts';
import { Pair } from './pair.ts';

const links = ['disk', 'database', 'website'];
const chain = (last = '') =>
  `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website', last)}</group>${dummy('beside')}`;
const onNode1 = ['all', 'beside']
  .map((id) => `<rsc_location id="l-${id}" rsc="${id}" node="node1" score="9"/>`)
  .join('');
const notManaged = '<meta_attributes id="m"><nvpair id="m1" name="is-managed" value="false"/></meta_attributes>';

/** What node1 stops at a time when it leaves. */
function stopsAfter(change: (pair: Pair) => void): string[][] {
  const pair = new Pair(cibOf(chain(), {}, onNode1));
  const { node1 } = pair.nodes;
  node1.answer = ({ action }) => (action === 'stop' ? 'hold' : action === 'status' ? 'running' : 'done');
  change(pair);
  pair.rounds(5);
  node1.give({ type: 'stopRequested' });
  const turns: string[][] = [];
  while (pair.rounds(8).nodes.node1.held.length > 0) {
    turns.push(node1.held.map(({ group }) => group));
    for (const operation of node1.held) node1.result(operation, 'done');
  }
  expect(node1.stage).toBe('left');
  return turns;
}

const reload = (cib: ReturnType<typeof cibOf>) => (pair: Pair) => void pair.reload('node1', cib).reload('node2', cib);
const inHand = (group: string) => (pair: Pair) => void pair.nodes.node1.command({ verb: 'unmanage', group, at: 'now' });
const inMaintenance = reload(cibOf(chain(), { 'maintenance-mode': 'true' }, onNode1));

it.each([
  ['in maintenance', inMaintenance],
  ['whose end is not managed', reload(cibOf(chain(notManaged), {}, onNode1))],
  ...links.map((link) => [`whose ${link} is in hand`, inHand(link)] as const),
] as const)('a chain %s is stopped from its end', (_, change) => {
  const ofChain = stopsAfter(change).map((turn) => turn.filter((key) => links.includes(key)));
  expect(ofChain.filter((turn) => turn.length > 0)).toEqual([['website'], ['database'], ['disk']]);
});

it('what is no part of it does not wait', () => {
  expect(stopsAfter(inMaintenance)[0]).toEqual(['website', 'beside']);
});

it('what is in hand there goes by the plan, before the role that it rests on', () => {
  const pair = new Pair(simulatedCib(replicated(), false));
  const { node1 } = pair.nodes;
  expect(pair.rounds(20).held.node1).toEqual(['db', 'db#promoted', 'vip']);
  inHand('vip')(pair);
  pair.rounds(5).nodes.node1.forget().give({ type: 'stopRequested' });
  expect(pair.rounds(40).held.node2).toEqual(['db', 'db#promoted', 'vip']);
  expect(node1.changes.filter((change) => change.startsWith('stop'))).toEqual([
    'stop vip#0',
    'stop db#promoted#0',
    'stop db#0',
  ]);
});
