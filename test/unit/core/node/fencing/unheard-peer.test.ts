/** When a peer that was never heard is fenced. */
import { expect, it } from 'vitest';
import { fencesUnheardPeer, offWhileJoining } from '../../../../../src/core/node/fencing/unheard-peer.ts';
import { asking, justBooted, later, leased, nowUs, unheard } from '../node-changes.ts';

it('fences it with the vote, or if wait_for_all was off from the start', () => {
  const fences = asking(fencesUnheardPeer, unheard);
  const waitsForNobody = { settings: { waitForAll: false } };
  expect([fences(leased({ peerEndedBy: 'none' })), fences(waitsForNobody)]).toEqual([true, true]);
  expect([fences(), fences(waitsForNobody, { fencing: { waitsOn: true } })]).toEqual([false, false]);
});

it('believes a report of OFF only after listening for three keepalives', () => {
  const off = asking(offWhileJoining, justBooted, {
    fencing: { power: { is: 'off', device: 'ipmi', repliedUs: nowUs } },
  });
  expect([off(later(299_999)), off(later(300_000))?.device]).toEqual([undefined, 'ipmi']);
});
