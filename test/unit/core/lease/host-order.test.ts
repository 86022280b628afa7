/** Tests which unmanaged resources the lease machine lets outlive the lease. */
import { expect, it } from 'vitest';
import type { LeaseEvent, LeaseFacts } from '../../../../src/core/lease/events.ts';
import { emptyRecord } from '../../../../src/core/lease/record.ts';
import { createLease } from '../../../../src/core/lease/state.ts';
import { stepLease } from '../../../../src/core/lease/step.ts';
import { situation } from './situation.ts';

/** Returns the exempt groups of a node that is alone, has won the vote, and has since put `vip` into maintenance. */
function exemptWhileAlone(keepsState: boolean) {
  const facts: LeaseFacts = {
    ...situation().facts,
    ...{ self: 'node1', peer: 'node2', witness: { id: 'w', keepsState }, deadtimeMs: 1000, peerIs: 'absent' },
    ...{ peerGeneration: 1, isPeerLeaving: false, peerConfirmedOffBy: undefined, hasSeenPeer: true, serves: 0 },
    ...{ hasWaitedForPeer: true, waitsForAll: true, isLeaving: false, isCutOff: false },
    resources: { areAllAddresses: true, unmanaged: ['vip'], isKnownToPeer: false },
  };
  const state = createLease();
  const record = { ...emptyRecord, bound: { witness: 'w', deadtimeMs: 1000 } };
  const events: LeaseEvent[] = [
    { type: 'boot', nowUs: 1e6, record, hostLease: { untilUs: 2e6, limitsAddresses: true, exemptGroups: [] } },
    { type: 'timer', nowUs: 1.5e6 },
    { type: 'witnessAnswer', nowUs: 1.5e6, id: 1, answer: { ok: true, holder: 'self' } },
  ];
  for (const event of events) stepLease(state, event, facts);
  expect(state.view?.hasVote).toBe(true);
  return state.host.lease?.exemptGroups;
}

it('exempts them without the knowledge of the peer only under a vote that the peer cannot win later', () => {
  expect(exemptWhileAlone(true)).toEqual(['vip']);
  expect(exemptWhileAlone(false)).toEqual([]);
});
