/** Failures survive a restart of the daemon only if the agent host keeps running. */
import { expect, it } from 'vitest';
import { groupKey } from '../../../../../src/core/base/types.ts';
import { countFailure } from '../../../../../src/core/node/crm/failures.ts';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { LoneNode } from '../lone-node.ts';
import { Pair } from './pair.ts';

const failure = { resource: 'web', task: 'monitor', intervalMs: 0, exitCode: 7, count: 3, lastUs: 0 } as const;
const recorded = (node: LoneNode): string[] =>
  node
    .ofType('persist')
    .filter(({ name }) => name === 'crm-failures.json')
    .map(({ content }) => content);

const restarted = (adopted: boolean): LoneNode => {
  const { options } = new Pair(cibOf(dummy('web'))).nodes.node1.state;
  return new LoneNode(options, 'node1').boot({ adopted }, { crmFailures: [failure] });
};

it('restores the failures of the previous daemon without writing them again', () => {
  const node = restarted(true);
  expect(node.state.crm!.failures).toEqual([failure]);
  expect(recorded(node)).toEqual([]);
});

it('drops them after a full stop, also from the disk, so that no later daemon counts them', () => {
  const node = restarted(false);
  expect(node.state.crm!.failures).toEqual([]);
  expect(recorded(node)).toEqual(['{"failures":[]}']);
});

it('drops those of a removed resource, so that a later one with that name begins without failures', () => {
  const [both, one] = [cibOf(dummy('web') + dummy('beside')), cibOf(dummy('beside'))];
  const pair = new Pair(both);
  const { node1, node2 } = pair.nodes;
  for (const { state } of [node1, node2]) {
    const start = { group: groupKey('web'), action: 'start' } as const;
    countFailure(state, state.crm!, start, { exitCode: 1 });
  }
  pair.reload('node1', one).reload('node2', one).rounds(12);
  expect([...pair.held.node1, ...pair.held.node2]).toEqual(['beside']);
  pair.reload('node1', both).reload('node2', both).rounds(12);
  expect([...pair.held.node1, ...pair.held.node2].toSorted()).toEqual(['beside', 'web']);
});

it.each([
  [true, 0],
  [false, 1],
])(
  'a failed start of what the peer runs, refused as in use before the nodes met: %s, leaves %i failures',
  (wasRefusedAlone, left) => {
    const pair = new Pair(cibOf(dummy('web'))).rounds(12);
    const idle = [...pair.held.node1].includes('web') ? 'node2' : 'node1';
    const { state } = pair.nodes[idle];
    countFailure(state, state.crm!, { group: groupKey('web'), action: 'start' }, { exitCode: 1 });
    state.groups[0]!.wasRefusedAlone = wasRefusedAlone;
    state.idle = undefined;
    pair.rounds(12);
    expect(state.crm!.failures).toHaveLength(left);
  },
);
