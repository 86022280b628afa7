/** The stages of this node's own life in the cluster. */

import { advance } from '../../base/machine.ts';
import { arm } from '../../base/timers.ts';
import { type NodeState, waitsUntilUs } from '../state.ts';
import type { MembershipEvent } from './membership-machine.ts';
import { membershipMachine } from './membership-machine.ts';
export function sendToMembership(state: NodeState, event: MembershipEvent): void {
  state.membership = advance<undefined, typeof membershipMachine>(membershipMachine, state.membership, event).snapshot;
}

/** Nothing is started on the peer's silence before that is over. */
export function waitForPeer(state: NodeState, waitMs: number): void {
  state.waitingSinceUs = state.nowUs;
  state.waitMs = waitMs;
  arm(state.timers, 'wait', waitsUntilUs(state));
}
