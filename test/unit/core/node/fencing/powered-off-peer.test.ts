/** When a peer that was powered off counts as silent before its deadtime. */
import { expect, it } from 'vitest';
import { silenceOfPoweredOffPeer } from '../../../../../src/core/node/fencing/powered-off-peer.ts';
import { asking, byDevice, cutOffPeer, heartbeatPeer, nodeWith, proven, silent } from '../node-changes.ts';

it('declares only a peer silent that counts as up, and whose packets would raise an alarm', () => {
  const event = asking(silenceOfPoweredOffPeer, proven());
  expect(event()?.type).toBe('peerSilent');
  for (const obstacle of [silent, cutOffPeer, heartbeatPeer, { alarm: 'fenced-peer-heard' }])
    expect(event(obstacle)).toBeUndefined();
});

it('leaves the whole deadtime to a peer that was not seen to be off', () => {
  expect(silenceOfPoweredOffPeer(nodeWith(proven({ ...byDevice, verified: false })))).toBeUndefined();
});
