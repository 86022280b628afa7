/** Tests the fencing of a live peer through its own watchdog. The tests play the part of the lease machine. */
import { expect, it } from 'vitest';
import type { LeaseView } from '../../../../../src/core/lease/view.ts';
import type { TwoNodes } from '../two-nodes.ts';
import { evidenceOf, pairWith } from './fenced-pair.ts';

const together: LeaseView = {
  isValid: true,
  hasVote: false,
  canCede: false,
  ability: 'watchdog',
  peerAbility: 'watchdog',
};
const order = { verb: 'fence', node: 'node1', action: 'reset' } as const;
const requests = ({ operations }: TwoNodes): string[] => [...new Set(operations)];

function pairWithWitness(changes: Partial<LeaseView> = {}): TwoNodes {
  const pair = pairWith({ devices: [] }).sendEvent('node1', { type: 'lease', view: together });
  return pair.sendEvent('node2', { type: 'lease', view: { ...together, ...changes } });
}

it('asks the peer to reset itself, and starts nothing before its lease has ended', () => {
  const pair = pairWithWitness().command('node2', order).run(500).crash('node1').run(2000);
  expect([requests(pair), pair.members.node2.replies]).toEqual([['node1 stops feeding its watchdog'], []]);
  pair.sendEvent('node2', { type: 'lease', view: { ...together, hasVote: true, peerEndedBy: 'watchdog' } }).run(100);
  expect(evidenceOf(pair, 'node2', 'vip')).toMatchObject({ kind: 'leaseEnded' });
  expect([pair.members.node2.replies.length, pair.members.node2.problems]).toEqual([1, []]);
});

it('also works for an order that names the local node', () => {
  expect(requests(pairWithWitness().command('node1', order).run(500))).toEqual(['node1 stops feeding its watchdog']);
});

it('fails the order, and starts nothing, if the watchdog never fires', () => {
  const pair = pairWithWitness().command('node2', order).run(60_000);
  expect(pair.members.node2.problems).toMatchObject([{ code: 'fence-order-failed' }]);
  expect(pair.states).toBe('running stopped | stopped running');
});

it.each(['lifetime', 'none', 'ceded', 'unreachable'] as const)('refuses the order with the ability %s', (ability) => {
  const pair = pairWithWitness({ ability }).command('node2', order).run(500);
  expect([requests(pair), pair.members.node2.problems]).toMatchObject([[], [{ code: 'fence-order-no-device' }]]);
});

it('resets only one node if each gets an order against the other', () => {
  const pair = pairWithWitness().command('node2', order);
  pair.command('node1', { ...order, node: 'node2' }).run(5000);
  expect(requests(pair)).toEqual(['node2 stops feeding its watchdog']);
});
