/** Tests which groups move when a check fails. `vip` belongs to node1, and `web` to node2. */
import { describe, expect, it } from 'vitest';
import { type Published, published } from '../../checks/attributes.ts';
import { type Name, TwoNodes } from '../two-nodes.ts';

const atHome = 'running stopped | stopped running';
const moved = 'stopped stopped | running running';

function publish(pair: TwoNodes, node: Name, entry: Published = {}): TwoNodes {
  for (const [name, value] of Object.entries(published({ groups: ['vip'], ...entry })))
    pair.command(node, { verb: 'attribute', name, value });
  return pair.run(500);
}

const settled = (autoFailback = true): TwoNodes =>
  publish(publish(TwoNodes.settled({ autoFailback }), 'node1'), 'node2');

const alarms = (pair: TwoNodes, name: Name): string[] =>
  [...pair.members[name].engine.node.alarms.values()].map(({ problem }) => problem.code);

describe('a check without a weight', () => {
  it('moves its group, which returns only when the check has passed for long enough', () => {
    const pair = publish(settled(), 'node1', { state: 'failing' });
    expect([pair.states, alarms(pair, 'node1')]).toEqual([moved, ['check-failed']]);
    publish(pair, 'node1', { state: 'recovering' }).run(20_000);
    expect([pair.states, alarms(pair, 'node1')]).toEqual([moved, []]);
    expect(publish(pair, 'node1').states).toBe(atHome);
    expect(publish(pair, 'node1', { state: 'failing' }).states).toBe(moved);
    expect(pair.ranTwice).toEqual(new Set());
  });

  it('leaves the group on the peer without auto_failback, or with preempt=no', () => {
    const off = publish(settled(false), 'node1', { state: 'failing' });
    expect(publish(off, 'node1').run(20_000).states).toBe(moved);
    const pair = publish(settled(), 'node2', { priority: { value: 100, preempts: false } });
    publish(pair, 'node1', { state: 'failing' });
    expect(publish(pair, 'node1').run(20_000).states).toBe(moved);
  });

  it('moves its group to a peer within its hold, unless the check has failed on both nodes at once', () => {
    const [failing, recovering] = [{ state: 'failing' }, { state: 'recovering' }] as const;
    expect(publish(publish(settled(), 'node2', recovering), 'node1', failing).states).toBe(moved);
    const pair = publish(publish(settled(), 'node2', failing), 'node1', failing);
    expect(publish(pair, 'node2', recovering).run(20_000).operations).toEqual([]);
    expect(publish(pair, 'node2').states).toBe(moved);
  });

  it.each(['failing', 'unknown'] as const)('moves nothing while it is %s on the peer', (state) => {
    const pair = publish(publish(settled(), 'node2', { state }), 'node1', { state: 'failing' }).run(20_000);
    expect(pair.operations).toEqual([]);
    expect(publish(pair, 'node2').states).toBe(moved);
  });

  it('moves nothing to a peer that publishes no checks, and nothing without a result', () => {
    expect(publish(TwoNodes.settled(), 'node1', { state: 'failing' }).run(20_000).operations).toEqual([]);
    expect(publish(settled(), 'node1', { state: 'unknown' }).run(20_000).operations).toEqual([]);
  });

  it('does not prevent a takeover, and holds back the failback to a node that has no result yet', () => {
    const pair = publish(settled(), 'node2', { state: 'failing' });
    expect(pair.crash('node1').run(20_000).states).toMatch(/\| running running$/);
    publish(pair, 'node2').boot('node1');
    expect(publish(pair, 'node1', { state: 'unknown' }).run(20_000).states).toBe(moved);
    expect(publish(pair, 'node1').states).toBe(atHome);
  });

  it('does not move a group to a node without a carrier', () => {
    const reachability = { groups: [{ key: 'vip', device: 'eth0', cable: 'lost' as const, missing: [] }], cutOff: [] };
    const pair = settled().sendEvent('node2', { type: 'network', reachability }).run(500);
    expect(publish(pair, 'node1', { state: 'failing' }).run(20_000).operations).toEqual([]);
  });

  it('does not undo a handover by the administrator while it passes', () => {
    const pair = settled().command('node1', { verb: 'standby', scope: 'all' });
    expect(pair.run(20_000).states).toBe(moved);
  });
});

describe('a check with a weight', () => {
  it.each([
    [-20, 150, true, atHome],
    [-50, 150, true, atHome],
    [-51, 150, true, moved],
    [2, 101, true, moved],
    [2, 103, true, atHome],
    [-60, 150, false, atHome],
  ])('of %i, with the priorities %i and 100 and preempt %s', (weight, value, preempts, expected) => {
    const pair = publish(settled(), 'node2', { weight, priority: { value: 100, preempts } });
    const own = { weight, priority: { value, preempts } };
    expect(publish(pair, 'node1', { ...own, state: 'failing' }).run(20_000).states).toBe(expected);
    expect(publish(pair, 'node1', own).states).toBe(atHome);
  });
});
