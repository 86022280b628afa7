/** When the peer's clean shutdown passes to the next daemon. */
import { expect, it } from 'vitest';
import { adoptDeparture, departureOf, noteDeparture } from '../../../../../src/core/node/fencing/departure.ts';
import type { Predecessor } from '../../../../../src/core/node/fencing/predecessor-state.ts';
import {
  after,
  asking,
  type Change,
  departed,
  heartbeatPeer,
  joining,
  leaving,
  leftDbRunning,
  nowUs,
  restarted,
  silent,
  unheard,
} from '../node-changes.ts';

it('notes the shutdown only on a node that stays, and not in the journal of an earlier release', () => {
  const noted = (...changes: Change[]) => after(noteDeparture, ...changes).peer.departedUs;
  const current = { fencing: { storedPeerGeneration: 50 } };
  expect([noted(current), noted(current, joining)]).toEqual([nowUs, nowUs]);
  expect([noted(current, leaving), noted()]).toEqual([undefined, undefined]);
});

it('records only a noted shutdown that has freed every resource', () => {
  const record = asking(departureOf, departed, { peer: { departedUs: 5 } });
  expect(record()).toEqual({ writerUs: 0, generation: 50, atUs: 5 });
  for (const obstacle of [
    silent,
    { peer: { departedUs: undefined } },
    heartbeatPeer,
    leftDbRunning,
    { crm: { locksOnShutdown: true } } as const,
  ])
    expect(record(obstacle)).toBeUndefined();
});

it('adopts only a record of the previous daemon', () => {
  const presence = (writerUs: number, predecessor?: Predecessor) =>
    after((state) => adoptDeparture(state, { writerUs, generation: 50, atUs: 20 }, predecessor), unheard).peer.presence;
  expect([presence(10, restarted), presence(9, restarted), presence(10)]).toEqual(['left', 'never', 'never']);
});
