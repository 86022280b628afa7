/** The stages of this node's own life in the cluster. */

import { advance } from '../../base/machine.ts';
import { arm } from '../../base/timers.ts';
import { type NodeState, waitsUntilUs } from '../state.ts';
import type { LifeEvent } from './life-machine.ts';
import { lifeMachine } from './life-machine.ts';
export function sendToLife(state: NodeState, event: LifeEvent): void {
  state.membership = advance<undefined, typeof lifeMachine>(lifeMachine, state.membership, event).snapshot;
}

/** Nothing is started on the peer's silence before that is over. */
export function waitForPeer(state: NodeState, waitMs: number): void {
  state.waitingSinceUs = state.nowUs;
  state.waitMs = waitMs;
  arm(state.timers, 'wait', waitsUntilUs(state));
}
