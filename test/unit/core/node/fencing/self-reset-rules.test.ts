/** The request that the peer reset itself, one situation at a time. */
import { expect, it } from 'vitest';
import {
  askPeerToReset,
  canResetByWatchdog,
  receiveResetRequest,
} from '../../../../../src/core/node/fencing/self-reset.ts';
import {
  after,
  asking,
  type Change,
  departed,
  later,
  leased,
  nowUs,
  silent,
  unheard,
  waiting,
} from '../node-changes.ts';

it('relies only on the watchdog of a peer that is up or silent', () => {
  const can = asking(canResetByWatchdog, leased({ ability: 'watchdog' }));
  expect([can(), can(silent), can(unheard), can(departed)]).toEqual([true, true, false, false]);
});

it('asks a peer that is up when that is due, and logs only the first request', () => {
  const effects = (change: Change) => after(askPeerToReset, waiting(0, nowUs), change).effects.map(({ type }) => type);
  expect(effects({ fencing: { requestedUs: nowUs } })).toEqual(['log', 'send']);
  expect([effects({}), effects(later(-1)), effects(silent)]).toEqual([['send'], [], []]);
});

it('obeys the request only with a witness', () => {
  expect(after(receiveResetRequest, leased()).effects).toEqual([{ type: 'resetByWatchdog' }]);
  expect(after(receiveResetRequest).effects).toEqual([]);
});
