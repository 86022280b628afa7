/** When the devices are asked for the power of a live or late peer. */
import { expect, it } from 'vitest';
import {
  askAboutLatePeer,
  askAboutLivePeer,
  askAgainIfPeerWasOn,
  isLatePeerOff,
} from '../../../../../src/core/node/fencing/late-peer.ts';
import type { FencePower } from '../../../../../src/core/node/fencing/settings.ts';
import {
  after,
  asking,
  type Change,
  delayed,
  disabled,
  inMaintenance,
  joining,
  leased,
  silent,
  storageDevice,
  unheard,
} from '../node-changes.ts';

const answered = (power: FencePower): Change => ({
  fencing: { lateQuery: { askedUs: 0, peerHeardUs: 0, answers: new Map([['ipmi', power]]) } },
});

it('asks about a live peer only a power device that has never reported it as on', () => {
  const queries = (...changes: Change[]) => after(askAboutLivePeer, ...changes).effects.length;
  expect([queries(delayed), queries({ fencing: { doubtedSinceUs: new Map([['ipmi', 0]]) } }), queries()]).toEqual([
    1, 1, 0,
  ]);
  expect(queries(delayed, storageDevice)).toBe(0);
  expect(queries(delayed, { fencing: { reportedOn: new Set(['ipmi']) } })).toBe(0);
});

it('asks about a late peer only if this node would fence it after a delay', () => {
  expect(after(askAboutLatePeer, delayed).effects.length).toBe(1);
  for (const obstacle of [joining, silent, disabled, inMaintenance, leased()])
    expect(after(askAboutLatePeer, delayed, obstacle).effects).toEqual([]);
});

it('asks again only if the peer was on', () => {
  expect(after(askAgainIfPeerWasOn, silent, answered('on')).effects.length).toBe(1);
  expect(after(askAgainIfPeerWasOn, silent, answered('off')).effects).toEqual([]);
});

it('discards the answer after a stall of this node', () => {
  const isOff = asking(isLatePeerOff, answered('off'));
  expect([isOff(silent), isOff(unheard)]).toEqual([true, false]);
});
