/**
 * The parts of the handover handshake (../handover.ts) that are specific to a Heartbeat 3 peer. Heartbeat hands over
 * whole classes (all groups of one owner), and the giver's `done` is the permission to start. So this node sends `done`
 * only when it holds nothing of the class, and never after a failed stop: S9 (a failed stop blocks every start).
 *
 * Heartbeat handles groups by class: `ours` are those that haresources assigns to this node, `theirs` the peer's. A
 * claim is the `resource` message in which a node names the classes that it holds. In `peer.heartbeat3`, `handed` are
 * the classes that this node has given to the peer, and `offered` those that the peer has given to this node.
 */

import type { Problem } from '../../../base/result.ts';
import type { NodeEvent } from '../../events.ts';
import type { StandbyScope } from '../../groups/command-types.ts';
import type { GroupState } from '../../groups/group-state.ts';
import { type ClassFlags, noClass } from '../../heartbeat3-state.ts';
import { peerStatementOf } from '../../ownership/facts.ts';
import { isHeld } from '../../ownership/ownership-state.ts';
import { type NodeState, stageOf } from '../../state.ts';
import { holdsEmptyClass } from '../held-classes.ts';
import { noteGiven, noteTaken } from './messages.ts';
import { classesInScope, classOf, eitherOf } from './peer.ts';
import { isTakingOver } from './takeover-under-way.ts';

type MessageEvent = Extract<NodeEvent, { type: 'message' }>;

/** Returns the groups that move when this node gives the scope: those that the peer does not already hold. */
export function groupsToGive(state: NodeState, scope: StandbyScope): GroupState[] {
  // The second argument of `classesInScope` names the giver, because the scope `local` means the giver's own groups.
  return groupsOf(state, classesInScope(scope, 'us')).filter((group) => !heldByPeer(state, group));
}

/** Returns the groups that move when the peer gives the scope: those that do not already run here. */
export function groupsToTake(state: NodeState, scope: StandbyScope): GroupState[] {
  return groupsOf(state, classesInScope(scope, 'peer')).filter((group) => group.ownership !== 'running');
}

/** Returns why the scope cannot be handed to a Heartbeat 3 peer now. */
export function cannotGive(state: NodeState, scope: StandbyScope): Problem | undefined {
  const fields = { peer: state.options.peer, scope };
  // With `auto_failback legacy`, which both nodes must share, Heartbeat has no standby handshake.
  if (state.options.legacyFailback === true) return { code: 'peer-legacy', fields };
  const groups = groupsToGive(state, scope);
  const stopFailed = groups.find((group) => group.ownership === 'stopFailed');
  if (stopFailed !== undefined) {
    const reason = stopFailed.lastFailure ?? '';
    return { code: 'group-stop-failed', fields: { group: stopFailed.configuration.key, reason } };
  }
  // The peer would start the whole class, including the unmanaged group that keeps running here.
  const unmanaged = groups.find((group) => group.unmanaged !== undefined);
  if (unmanaged !== undefined)
    return { code: 'class-unmanaged', fields: { ...fields, group: unmanaged.configuration.key } };
  // Heartbeat tracks who holds a class even if it has no groups, so an empty class is worth handing over. A group whose
  // start failed here still counts as ours, and only a handover lets the peer try it.
  const holds = groups.some((group) => group.ownership === 'running' || group.ownership === 'startFailed');
  const classes = classesInScope(scope, 'us');
  const empty = (['ours', 'theirs'] as const).some(
    (resourceClass) => classes[resourceClass] && holdsEmptyClass(state, resourceClass),
  );
  return holds || empty ? undefined : { code: 'nothing-to-give', fields };
}

/**
 * Returns whether this node accepts the peer's request, which requires that all its groups can be started here. An
 * empty or already running scope is accepted too, because without a reply Heartbeat ignores all requests for 10 s. It
 * refuses unless an agent can run here (`hostReady`) and the peer's claim is current (`fresh`), and while the peer is
 * still starting groups that it took over.
 */
export function canTake(state: NodeState, scope: StandbyScope): boolean {
  if (stageOf(state) !== 'member' || !state.hostReady || !state.peer.fresh || isTakingOver(state)) return false;
  return groupsToTake(state, scope).every((group) => group.ownership === 'stopped' || group.ownership === 'offered');
}

/** Returns whether the peer has sent `done` for the whole scope that it gives. */
export function givenByPeer(state: NodeState, scope: StandbyScope): boolean {
  const { offered } = state.peer.heartbeat3;
  const { ours, theirs } = classesInScope(scope, 'peer');
  return (!ours || offered.ours) && (!theirs || offered.theirs);
}

/** Records that this node has sent `done` as the giver, so the peer may now start the scope. */
export function noteHanded(state: NodeState, scope: StandbyScope): void {
  const { heartbeat3 } = state.peer;
  // `eitherOf` is the union of two sets of classes.
  heartbeat3.handed = eitherOf(heartbeat3.handed, classesInScope(scope, 'us'));
  // This is set again by the peer's own `done`, to that message's sequence number.
  heartbeat3.takenSequence = undefined;
}

/** Ends the peer's offer when this node has finished taking, successfully or not. */
export function noteTakingEnded(state: NodeState): void {
  state.peer.heartbeat3.offered = noClass;
}

/** Handles the peer's `ask_resources done`. */
export function receiveHeartbeat3Done(state: NodeState, event: MessageEvent): void {
  const phase = state.handoverPhase.value;
  const { handover } = state;
  const { handed } = state.peer.heartbeat3;
  // The peer has taken what this node handed over: in an ordinary handover, or by a `done` outside one (unfinished.ts).
  if (phase !== 'taking' && (handed.ours || handed.theirs)) return noteTaken(state, event);
  if (handover === undefined) return;
  // The peer, as the giver, has stopped its groups. `noteGiven` marks their classes as `offered`.
  if (phase === 'taking') noteGiven(state, classesInScope(handover.scope, 'peer'), event);
}

/** Returns the outcome for the giver, once the peer has sent `done` and a new claim. */
export function takenByPeer(state: NodeState, groups: readonly GroupState[]): 'waiting' | 'taken' | 'failed' {
  const { handed } = state.peer.heartbeat3;
  if (handed.ours || handed.theirs) return 'waiting';
  return groups.every((group) => heldByPeer(state, group)) ? 'taken' : 'failed';
}

function groupsOf(state: NodeState, classes: ClassFlags): GroupState[] {
  return state.groups.filter((group) => classes[classOf(state, group)]);
}

/** A group without a report counts as held. */
const heldByPeer = (state: NodeState, group: GroupState): boolean =>
  isHeld(peerStatementOf(state, group)?.ownership ?? 'unknown');
