/** A node that leaves stops every managed resource, even where no plan would stop it. */

import { expect, it } from 'vitest';
import { replicated, cibOf as simulatedCib } from '../../../../simulation/simulator/crm-configurations.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { Pair } from './pair.ts';

const links = ['disk', 'database', 'website'];
const chain = (last = '') =>
  `<group id="all">${dummy('disk')}${dummy('database')}${dummy('website', last)}</group>${dummy('beside')}`;
const onNode1 = ['all', 'beside']
  .map((id) => `<rsc_location id="l-${id}" rsc="${id}" node="node1" score="9"/>`)
  .join('');
const notManaged = '<meta_attributes id="m"><nvpair id="m1" name="is-managed" value="false"/></meta_attributes>';

/** Returns the stops of node1 when it leaves, grouped by those that run at the same time. */
function stopsAfter(change: (pair: Pair) => void): string[][] {
  const pair = new Pair(cibOf(chain(), {}, onNode1));
  const { node1 } = pair.nodes;
  node1.answer = ({ action }) => (action === 'stop' ? 'hold' : action === 'status' ? 'running' : 'done');
  change(pair);
  pair.rounds(5);
  node1.dispatch({ type: 'stopRequested' });
  const batches: string[][] = [];
  while (pair.rounds(8).nodes.node1.held.length > 0) {
    batches.push(node1.held.map(({ group }) => group));
    for (const operation of node1.held) node1.result(operation, 'done');
  }
  expect(node1.stage).toBe('left');
  return batches;
}

const reload = (cib: ReturnType<typeof cibOf>) => (pair: Pair) => void pair.reload('node1', cib).reload('node2', cib);
const unmanagedByCommand = (group: string) => (pair: Pair) =>
  void pair.nodes.node1.command({ verb: 'unmanage', group, at: 'now' });
const inMaintenance = reload(cibOf(chain(), { 'maintenance-mode': 'true' }, onNode1));

const ofChain = (batches: readonly string[][]): string[][] =>
  batches.map((batch) => batch.filter((key) => links.includes(key))).filter((batch) => batch.length > 0);

it.each(links)('a chain whose %s is under pairbeat unmanage is stopped from its end', (link) => {
  expect(ofChain(stopsAfter(unmanagedByCommand(link)))).toEqual([['website'], ['database'], ['disk']]);
});

it('a resource outside the chain does not wait', () => {
  expect(stopsAfter(unmanagedByCommand('disk'))[0]).toEqual(['website', 'beside']);
});

it('nothing is stopped in maintenance mode', () => {
  expect(stopsAfter(inMaintenance)).toEqual([]);
});

it('an unmanaged end of a chain keeps running with the whole chain, and the rest is stopped', () => {
  const batches = stopsAfter(reload(cibOf(chain(notManaged), {}, onNode1)));
  expect(ofChain(batches)).toEqual([]);
  expect(batches.flat()).toContain('beside');
});

it('the plan stops a resource under pairbeat unmanage before the role that it depends on', () => {
  const pair = new Pair(simulatedCib(replicated(), false));
  const { node1 } = pair.nodes;
  expect(pair.rounds(20).held.node1).toEqual(['db', 'db#promoted', 'vip']);
  unmanagedByCommand('vip')(pair);
  pair.rounds(5).nodes.node1.forget().dispatch({ type: 'stopRequested' });
  expect(pair.rounds(40).held.node2).toEqual(['db', 'db#promoted', 'vip']);
  expect(node1.changes.filter((change) => change.startsWith('stop'))).toEqual([
    'stop vip#0',
    'stop db#promoted#0',
    'stop db#0',
  ]);
});
