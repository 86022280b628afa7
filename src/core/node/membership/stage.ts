/**
 * Advances this node's membership state (membership-machine.ts), and starts the wait for the peer that follows a boot
 * or a rejoin. The handlers of boot, stall and membership events call these functions.
 *
 * A node rejoins after a stall, in which its daemon did not run for longer than the deadtime. The stages are joining,
 * member, paused (after a stall), leaving and left.
 */

import { advance } from '../../base/machine.ts';
import { arm } from '../../base/timers.ts';
import { type NodeState, waitsUntilUs } from '../state.ts';
import type { MembershipEvent } from './membership-machine.ts';
import { membershipMachine } from './membership-machine.ts';
/**
 * Applies an event, such as `joined`, to the membership state. An event that the current stage does not expect changes
 * nothing.
 */
export function sendToMembership(state: NodeState, event: MembershipEvent): void {
  // `advance` computes the transition without side effects, and `snapshot` is the resulting state.
  state.membership = advance(membershipMachine, state.membership, event).snapshot;
}

/** Starts the wait for the peer. Until it ends, the peer's silence permits no start. */
export function waitForPeer(state: NodeState, waitMs: number): void {
  state.waitingSinceUs = state.nowUs;
  state.waitMs = waitMs;
  // The timer only wakes the daemon at the end of the wait. The rules compare the time with `waitsUntilUs` themselves.
  arm(state.timers, 'wait', waitsUntilUs(state));
}

/** Contact needs a synced write of the new generation, which a short deadtime does not make any faster. */
const shortestRejoinWaitMs = 500;

/** The network is already up, so two deadtimes replace initdead as the wait for the peer. */
export function waitForPeerAfterRejoin(state: NodeState): void {
  waitForPeer(state, Math.max(2 * state.options.deadtimeMs, shortestRejoinWaitMs));
}
