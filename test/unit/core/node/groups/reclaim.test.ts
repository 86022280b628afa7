/** Tests that the node which keeps `vip` after a split draws the clients back, after the other has given it up. */
import { expect, it } from 'vitest';
import { type Name, TwoNodes } from '../two-nodes.ts';

const settled = (): TwoNodes => TwoNodes.settled({ autoFailback: false, afterSplit: { notified: [] } });
const reclaimedUs = (pair: TwoNodes, name: Name): number => pair.members[name].engine.node.groups[0]?.reclaimedUs ?? 0;

function connect(pair: TwoNodes, senders: readonly Name[], durationMs = 1500): TwoNodes {
  pair.network = (from) => senders.includes(from);
  pair.timeline.length = 0;
  return pair.run(durationMs);
}

it('waits until the peer has stopped the group', () => {
  const pair = connect(settled(), []);
  pair.durationMs = () => 1000;
  expect(reclaimedUs(connect(pair, ['node1', 'node2'], 900), 'node1')).toBe(0);
  expect(reclaimedUs(pair.run(3000), 'node1')).toBeGreaterThan(0);
  expect(reclaimedUs(pair, 'node2')).toBe(0);
});

it.each<[string, Name, (pair: TwoNodes) => unknown]>([
  ['the peer has yielded behind a one-way link', 'node2', (pair) => connect(pair, ['node2'])],
  [
    'the peer has rebooted during the split',
    'node1',
    (pair) => connect(pair, []).crash('node2').restartDaemon('node2'),
  ],
  [
    'the peer dies while it yields',
    'node1',
    (pair) => {
      connect(pair, []).durationMs = () => 1000;
      connect(pair, ['node1', 'node2'], 500).crash('node2');
    },
  ],
])('announces the address if %s', (_, keeper, split) => {
  const pair = settled();
  split(pair);
  const endUs = pair.nowUs;
  connect(pair, ['node1', 'node2']);
  expect(reclaimedUs(pair, keeper)).toBeGreaterThan(endUs);
  expect(pair.operations).toContain(`${keeper} announce vip#0`);
});

it('announces the address for ten minutes while the peer is silent, because the peer may drop it unheard', () => {
  const pair = TwoNodes.settled({ announceIntervalMs: 3_600_000, afterSplit: { notified: [] } });
  connect(pair, []).crash('node2');
  expect(connect(pair, [], 10_000).operations).toEqual(['node1 announce vip#0', 'node1 announce vip#0']);
  expect(connect(pair.run(600_000), [], 10_000).operations).toEqual([]);
  expect(reclaimedUs(pair, 'node1')).toBe(0);
});

it('repeats nothing after an ordinary failover, or a restart of the peer in place', () => {
  expect(reclaimedUs(settled().crash('node1').run(1500).restartDaemon('node1').run(1500), 'node2')).toBe(0);
  expect(reclaimedUs(settled().restartDaemon('node2').run(1500), 'node1')).toBe(0);
});

it.each([[['vip']], [[]]])('records the split of a lone address only if it has notify scripts: %j', (notified) => {
  const [vip] = settled().members.node1.engine.node.options.groups;
  const groups = [{ ...vip!, resources: [vip!.resources[0]] as const }];
  const pair = connect(connect(TwoNodes.settled({ groups, afterSplit: { notified } }), []), ['node1', 'node2']);
  expect(pair.members.node1.engine.node.split?.groups ?? []).toEqual(notified);
});
