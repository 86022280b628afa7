/**
 * The entry points of Heartbeat's own resource protocol, for step.ts and peer-messages.ts: the handover handshake, and
 * the rules for a peer that runs Heartbeat 3. They depend on what the peer runs, not on this node's mode, so they are
 * called in both modes and are not part of `Manager`. Their code is in haresources/, because the protocol deals in the
 * lines of that file.
 *
 * The handshake is the exchange of `ask_resources` messages by which one node gives groups (lines of haresources) to
 * the other. The three Heartbeat 3 functions form the cluster with such a peer, read which groups it holds, and resolve
 * a split brain with it.
 *
 * A `Manager` holds the rules of one mode, haresources or crm.
 */
import { type Message, textOf } from '../transport/codec/message.ts';
import type { StandbyScope } from './groups/command-types.ts';
import { askStandby } from './haresources/handover.ts';
import { askedGroups } from './haresources/handover-scope.ts';
import type { NodeState } from './state.ts';

// These two handle a message of the handshake, and the timers that repeat a request or give up on it.
export { handoverMessage, handoverTimer } from './haresources/handover.ts';
export { settleHeartbeat3Peer } from './haresources/heartbeat3/join.ts';
export { readHeartbeat3Message } from './haresources/heartbeat3/messages.ts';
export { settleHeartbeat3Split } from './haresources/heartbeat3/split.ts';

/**
 * Handles `hb_takeover`: the peer asks for groups, and this node begins to hand them over. It acts like a local
 * `hb_standby` without a command to reply to. `rsc_hold` is the scope, and a Pairbeat peer may narrow it to named
 * groups.
 */
export function receiveTakeoverRequest(state: NodeState, message: Message): void {
  askStandby(state, mirrorScope(textOf(message, 'rsc_hold')), 'standby', undefined, askedGroups(message));
}

/**
 * Translates a scope of the peer: its `local` groups are this node's `foreign` ones. `local` means the groups that
 * haresources assigns to the speaking node.
 */
function mirrorScope(scope: string | undefined): StandbyScope {
  if (scope === 'local') return 'foreign';
  return scope === 'foreign' ? 'local' : 'all';
}
