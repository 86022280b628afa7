/** An order to fence, one situation at a time. */
import { expect, it } from 'vitest';
import type { FencingAbility } from '../../../../../src/core/node/fencing/fencing-report.ts';
import {
  endOrderOnPeerReturn,
  orderFencing,
  receiveFenceRequest,
  settleOrder,
} from '../../../../../src/core/node/fencing/order.ts';
import type { NodeState } from '../../../../../src/core/node/state.ts';
import { messageOf, textOf } from '../../../../../src/core/transport/codec/message.ts';
import {
  after,
  attempting,
  awaitsCib,
  type Change,
  disabled,
  effectsOf,
  joining,
  leased,
  leaving,
  noDevices,
  noFencing,
  ordered,
  proven,
  replies,
  silent,
  twoDevices,
  waiting,
} from '../node-changes.ts';

const given = (node: string, ...changes: Change[]) =>
  after((state) => orderFencing(state, { node, action: 'off' }, 2, 'root'), ...changes);
const received = (fields: Record<string, string>, ...changes: Change[]) =>
  after((state) => receiveFenceRequest(state, messageOf('pbfence', fields)), ...changes);

it('is taken by a joining node only with an agent host and a configuration', () => {
  expect(replies(given('node2', joining))).toEqual([]);
  for (const obstacle of [leaving, awaitsCib, { state: { hostReady: false } }])
    expect(replies(given('node2', joining, obstacle))).toEqual(['not-a-member']);
});

it('is refused without fencing settings, or during another order', () => {
  expect(replies(given('node2', noFencing, leased({ ability: 'watchdog' })))).toEqual(['fence-order-no-device']);
  expect(replies(given('node2', ordered))).toEqual(['fence-order-under-way']);
});

it('does not count the attempts that were made before it', () => {
  expect(given('node2', waiting(3)).fencing.ordered?.before).toBe(3);
});

it('ends when the fenced peer is silent, or this node leaves', () => {
  expect(after(settleOrder, ordered, proven(), silent).fencing.ordered).toBeUndefined();
  expect(replies(after(settleOrder, ordered, leaving))).toEqual(['not-a-member']);
});

it('stays open while a device is untried or an attempt runs', () => {
  expect(replies(after(settleOrder, ordered, twoDevices, waiting(1)))).toEqual([]);
  expect(replies(after(settleOrder, ordered, noDevices, attempting()))).toEqual([]);
});

it('says so if no device is usable any more', () => {
  expect(after(settleOrder, ordered, noDevices, waiting()).effects).toMatchObject([
    { problem: { fields: { detail: 'no device is usable' } } },
  ]);
});

it('fails when the peer returns, unless it has succeeded', () => {
  expect(replies(after(endOrderOnPeerReturn, ordered))).toEqual(['fence-order-came-back']);
  expect(after(endOrderOnPeerReturn, ordered, proven())).toMatchObject({
    effects: [],
    fencing: { ordered: undefined },
  });
  expect(after(endOrderOnPeerReturn).effects).toEqual([]);
});

it('is forwarded only to a peer that is up and may have a device', () => {
  const peerDevice = (ability: FencingAbility): Change => ({
    fencing: { peerReport: { needsProof: true, ability, device: 'ipmi', repliedUs: 0 } },
  });
  for (const change of [peerDevice('works'), peerDevice('unasked'), disabled])
    expect(given('node1', change).effects).toMatchObject([{ type: 'send' }]);
  expect(replies(given('node1', peerDevice('failing')))).toEqual(['fence-order-peer-cannot']);
  expect(replies(given('node1', peerDevice('works'), silent))).toEqual(['fence-order-peer-cannot']);
});

it('keeps the action that the peer has asked for', () => {
  for (const action of ['off', 'reset']) expect(received({ action }).fencing.ordered?.action).toEqual(action);
});

it('ignores a failure of an order that this daemon has not forwarded', () => {
  expect(received({ why: 'broken' }).effects).toEqual([]);
});

it('tells a peer that is up why its order has failed', () => {
  const reasons = (state: NodeState) => effectsOf(state, 'send').map(({ message }) => textOf(message, 'why'));
  expect(reasons(received({}, noDevices))).toEqual(['fence-order-no-device']);
  expect(reasons(received({}, noDevices, silent))).toEqual([]);
  const forwarded = { fencing: { ordered: received({}).fencing.ordered, lastFailure: 'ipmi: failed' } };
  expect(reasons(after(settleOrder, forwarded, waiting(1)))).toEqual(['ipmi: failed']);
});
