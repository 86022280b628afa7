/** The facts for the gate, one situation at a time. */
import { expect, it } from 'vitest';
import { factsFor, isStalePeerAlive, mayRunAtPeer } from '../../../../../src/core/node/ownership/facts.ts';
import { asking, dbIs, joining, later, leased, ownDevice, proven, silent, stalePeer } from '../node-changes.ts';

const facts = asking((state) => factsFor(state, state.groups[0]!));
const mayRun = asking((state) => mayRunAtPeer(state, state.groups[0]!));

it('lets a node act only with its lease and after its unfencing', () => {
  expect([{}, leased({ isValid: false }), ownDevice()].map((change) => facts(change).mayAct)).toEqual([
    true,
    false,
    false,
  ]);
});

it('shares only a clone instance, whose copy on the peer does not count', () => {
  const clone = dbIs('stopped', { set: { isShared: true }, atPeer: { ownership: 'running' } });
  expect([facts(clone).sharedBy, facts().sharedBy]).toEqual(['1', undefined]);
  expect(mayRun(clone)).toBe(false);
});

it('believes a failed stop of a peer that is up until it is cleared', () => {
  expect(mayRun(dbIs('stopped', { set: { stopFailedAtPeer: true } }))).toBe(true);
});

it('counts a rejected peer as alive for a limited time', () => {
  const isAlive = asking(isStalePeerAlive, stalePeer);
  expect([isAlive(), isAlive(later(1))]).toEqual([true, false]);
});

it('lets only a member with an agent host act', () => {
  expect([facts(joining).mayAct, facts({ state: { hostReady: false } }).mayAct]).toEqual([false, false]);
});

it('uses its own deadtime until the peer has announced one', () => {
  expect([0, 900].map((deadtimeMs) => facts({ peer: { deadtimeMs } }).peer.deadtimeMs)).toEqual([300, 900]);
});

it('believes the last report of a silent peer until it is fenced', () => {
  const running = dbIs('stopped', { atPeer: { ownership: 'running' } });
  expect([mayRun(running, silent), mayRun(running, silent, proven())]).toEqual([true, false]);
});
