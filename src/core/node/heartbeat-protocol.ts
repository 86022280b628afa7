/**
 * The entry points of Heartbeat's own resource protocol, for step.ts and peer-messages.ts: the handover handshake, and the rules for a
 * peer that runs Heartbeat 3. They depend on what the peer runs, not on this node's mode, so they are called in both modes and are not
 * part of `Manager`. Their code is in haresources/, because the protocol deals in the lines of that file.
 *
 * A manager holds the rules of one mode, haresources or crm.
 */
import { type Message, textOf } from '../transport/codec/message.ts';
import type { StandbyScope } from './groups/command-types.ts';
import { askStandby } from './haresources/handover.ts';
import { askedGroups } from './haresources/handover-scope.ts';
import type { NodeState } from './state.ts';

export { handoverMessage, handoverTimer } from './haresources/handover.ts';
export { settleHeartbeat3Peer } from './haresources/heartbeat3/join.ts';
export { readHeartbeat3Message } from './haresources/heartbeat3/messages.ts';
export { settleHeartbeat3Split } from './haresources/heartbeat3/split.ts';

/** Handles `hb_takeover`: the peer asks for groups, and this node begins to hand them over. */
export function receiveTakeoverRequest(state: NodeState, message: Message): void {
  askStandby(state, mirrorScope(textOf(message, 'rsc_hold')), 'standby', undefined, askedGroups(message));
}

/** Translates a scope of the peer: its `local` groups are this node's `foreign` ones. */
function mirrorScope(scope: string | undefined): StandbyScope {
  if (scope === 'local') return 'foreign';
  return scope === 'foreign' ? 'local' : 'all';
}
