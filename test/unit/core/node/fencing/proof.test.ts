/** What follows from each kind of confirmation that the peer is off. */
import { expect, it } from 'vitest';
import type { FenceProof } from '../../../../../src/core/node/evidence.ts';
import {
  adoptProof,
  fencedGeneration,
  heardFencedPeer,
  isOfFencedIncarnation,
  namesUsAsFenced,
  recordProof,
  takeProof,
  useProof,
} from '../../../../../src/core/node/fencing/proof.ts';
import { unmanagedAtPeer } from '../../../../../src/core/node/ownership/unmanaged-at-peer.ts';
import { messageOf } from '../../../../../src/core/transport/codec/message.ts';
import { uuids } from '../lone-node.ts';
import {
  after,
  asking,
  byDevice,
  byOperator,
  byUnenforcedLease,
  byWatchdog,
  type Change,
  cutOffPeer,
  dbIs,
  heartbeatPeer,
  leftDbRunning,
  logged,
  nodeWith,
  proven,
} from '../node-changes.ts';

const current: Change = { fencing: { storedPeerGeneration: 49 } };
const foundOff = { ...byDevice, peerGeneration: 0 };
const used = (proof: FenceProof, change: Change) => after((state) => useProof(state, proof), change);
const adopted = (proof: FenceProof, change: Change) => after((state) => adoptProof(state, proof, true), change);

it('logs how the peer has ended, and warns if nothing enforced that', () => {
  const log = (proof: FenceProof) => logged(after((state) => takeProof(state, proof)));
  expect([byDevice, byOperator, byWatchdog, byUnenforcedLease].map(log)).toEqual([
    ['notice peer-fenced'],
    [],
    ['notice peer-lease-ended'],
    ['warning peer-lease-ended'],
  ]);
});

it('lifts a failed stop of the peer only if its end was enforced', () => {
  const isBlocked = (proof: FenceProof) =>
    used(proof, dbIs('stopped', { set: { stopFailedAtPeer: true } })).groups[0]?.stopFailedAtPeer;
  expect([byDevice, byWatchdog, byUnenforcedLease].map(isBlocked)).toEqual([false, false, true]);
});

it('lets unmanaged resources outlive a lease, but not a fencing', () => {
  for (const apply of [used, adopted]) {
    expect(unmanagedAtPeer(apply(byWatchdog, leftDbRunning))).toEqual(['db']);
    expect(unmanagedAtPeer(apply(byDevice, leftDbRunning))).toEqual([]);
  }
});

it('does not count a peer as heard that was only found off, except in the journal of an earlier release', () => {
  const isSeen = (proof: FenceProof) => adopted(proof, current).fencing.peerSeen;
  expect([foundOff, byDevice, { ...byOperator, peerGeneration: 0 }].map(isSeen)).toEqual([false, true, true]);
  expect(adopted(foundOff, {}).fencing.peerSeen).toBe(true);
});

it('does not publish a manual confirmation', () => {
  const generation = asking(fencedGeneration);
  expect([generation(proven()), generation(proven(byOperator))]).toEqual([50, 0]);
});

it('ignores the fenced incarnation, but neither a replacement machine nor Heartbeat 3', () => {
  const isIgnored = (uuid: string, change: Change = {}) => isOfFencedIncarnation(nodeWith(proven(), change), 50, uuid);
  expect([isIgnored(uuids.node2), isIgnored('other', { peer: { uuid: '' } })]).toEqual([true, true]);
  expect([isIgnored('other'), isIgnored(uuids.node2, heartbeatPeer)]).toEqual([false, false]);
});

it('warns once about packets of a peer that should have no power', () => {
  expect(logged(after(heardFencedPeer, proven()))).toEqual(['warning fenced-peer-heard']);
  for (const change of [{ alarm: 'fenced-peer-heard' }, proven(byWatchdog), cutOffPeer])
    expect(logged(after(heardFencedPeer, proven(), change))).toEqual([]);
});

it('recognizes only its exact generation as fenced', () => {
  const isNamed = (pbfen: string) => namesUsAsFenced(nodeWith(), messageOf('status', { pbfen }));
  expect(['64', '63', '64x'].map(isNamed)).toEqual([true, false, false]);
});

it('stores the generation from the disk only for a peer that was not heard', () => {
  const stored = (proof: FenceProof) =>
    JSON.parse(after(recordProof, current, proven(proof)).fencing.recorded).unheardGeneration;
  expect([foundOff, byDevice].map(stored)).toEqual([49, undefined]);
});

it('writes nothing while the proof is unchanged', () => {
  expect(after(recordProof).effects).toEqual([]);
});
