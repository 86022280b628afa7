/**
 * What both modes need for a resource that fails on both nodes. It is retried in place, because each try on the other
 * node would interrupt the healthy services that run with it. That node still gets a try at long intervals, since it
 * may be the only one that was repaired.
 */

import { traitsOf } from '../agent-kit/traits.ts';
import type { Microseconds } from '../base/types.ts';
import { actionableSymptom } from '../health/report.ts';
import type { GroupState } from './groups/group-state.ts';
import { countOf, freeMoves, pauseUsAfter, writeEntry } from './recovery/ledger.ts';
import { isLeftOnSickHost } from './recovery/recovery-state.ts';
import { serviceOf } from './recovery/services.ts';
import type { NodeState } from './state.ts';

/** Like storage, these agents serve no client by themselves, so moving them without their service interrupts nothing. */
const supportingAgents = /(^|:)(IPaddr2?|IPv6addr|IPsrcaddr|Route|SendArp|portblock|MailTo|Delay)$/;

export const isServiceAgent = (agent: string): boolean => !supportingAgents.test(agent) && !traitsOf(agent).storage;

/** The services are not healthy on such a peer, so no failure of this node may keep them there. */
export const isPeerSick = ({ attributes, peer, recovery }: NodeState): boolean =>
  peer.presence === 'up' &&
  actionableSymptom(attributes.peerHidden, attributes.hidden) !== undefined &&
  !isLeftOnSickHost(recovery, 'peer');

/** A stop here may end in the fencing that the ledger forbids. */
export const isLeftHere = ({ recovery }: NodeState): boolean => isLeftOnSickHost(recovery, 'self');

const ledgerKeyOf = (state: NodeState, { key }: GroupState): string => serviceOf(state, key)?.ledgerKey ?? key;

/** Both nodes have had their try, so the moves without a pause are used up. */
const movesBefore = (state: NodeState, group: GroupState, sinceUs: Microseconds): number =>
  Math.max(freeMoves, countOf(state, ledgerKeyOf(state, group), sinceUs));

/** Returns when the other node gets its next try, if its last one was at `sinceUs`. */
export const nextTryUs = (state: NodeState, group: GroupState, sinceUs: Microseconds): Microseconds =>
  sinceUs + pauseUsAfter(movesBefore(state, group, sinceUs));

/** Doubles the next pause if this one has run out. */
export function countTry(state: NodeState, group: GroupState, sinceUs: Microseconds): void {
  if (state.nowUs < nextTryUs(state, group, sinceUs)) return;
  writeEntry(state, ledgerKeyOf(state, group), { count: movesBefore(state, group, sinceUs) + 1, lastUs: state.nowUs });
}
