/**
 * Handles a failed start when the peer runs Heartbeat 3. Heartbeat hands over only whole classes (all groups of one
 * owner), so this node hands over the failed group's class, as Heartbeat does after its own failures. That is tried
 * once for each failure, because a group that neither node can start would otherwise move forever.
 *
 * The daemon settles after each event: it applies its rules in rounds until nothing changes. A report holds the group
 * states that a node sends in every keepalive; the peer's is `fresh` if it was written for the current run of this
 * daemon.
 */

import type { GroupState } from '../../groups/group-state.ts';
import { isHandingOver } from '../../groups/handover-phase.ts';
import { peerStatementOf } from '../../ownership/facts.ts';
import { isHeld, isInTransition } from '../../ownership/ownership-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';
import { askStandby } from '../handover.ts';
import { cannotGive } from './handover.ts';
import { classOf } from './peer.ts';

/** Called by the haresources manager in every settle round. */
export function settleFailedClass(state: NodeState): void {
  if (!isHeartbeat3Peer(state)) return;
  const { peer } = state;
  const failed = state.groups.filter((group) => group.ownership === 'startFailed');
  const keys = new Set(failed.map((group) => group.configuration.key as string));
  // `triedToGive` lists the failed groups whose class was already offered. A group leaves it when its failure is
  // cleared.
  peer.heartbeat3.triedToGive = new Set([...peer.heartbeat3.triedToGive].filter((key) => keys.has(key)));
  const group = failed.find((candidate) => mayGive(state, candidate));
  if (group === undefined) return;
  // The scope `local` is the class that haresources assigns to this node, and `foreign` the peer's.
  const scope = classOf(state, group) === 'ours' ? 'local' : 'foreign';
  // The handover may be impossible for now, for example if a group of the class is unmanaged or has failed to stop.
  // That does not use up the one try.
  if (cannotGive(state, scope) !== undefined) return;
  peer.heartbeat3.triedToGive = new Set([...peer.heartbeat3.triedToGive, group.configuration.key]);
  const fields = { group: group.configuration.key, scope, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'class-follows-failed-group', fields } });
  // This begins the handover as `hb_standby` would. The last argument is the command to reply to, and there is none.
  askStandby(state, scope, 'standby', undefined);
}

/**
 * Returns whether the handover may be tried now: both nodes are members, nothing is starting, stopping or being handed
 * over, the group cannot be running on the peer, and this failure has not been tried before.
 */
function mayGive(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || peer.report?.stage !== 'member') return false;
  if (stageOf(state) !== 'member' || isHandingOver(state)) return false;
  if (state.groups.some((other) => isInTransition(other.ownership))) return false;
  const theirs = peerStatementOf(state, group)?.ownership ?? 'unknown';
  return !isHeld(theirs) && !peer.heartbeat3.triedToGive.has(group.configuration.key);
}
