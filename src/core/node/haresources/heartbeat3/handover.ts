/**
 * The R1 handshake where the other node is a real Heartbeat. It knows classes and no groups: everything of a class goes
 * at once, and the giver's `done` is the permission to start. So `done` is said only when nothing of the class is held
 * here, and never after a stop that failed (S9).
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

/** Groups that go when this node gives a scope: all of its classes that the peer does not run anyway. */
export function groupsToGive(state: NodeState, scope: StandbyScope): GroupState[] {
  return groupsOf(state, classesInScope(scope, 'us')).filter((group) => !heldByPeer(state, group));
}

/** Groups that come when the peer gives a scope: what haresources has of its classes and we do not run anyway. */
export function groupsToTake(state: NodeState, scope: StandbyScope): GroupState[] {
  return groupsOf(state, classesInScope(scope, 'peer')).filter((group) => group.ownership !== 'running');
}

/** Why nothing of that scope can be given to a real Heartbeat now. */
export function cannotGive(state: NodeState, scope: StandbyScope): Problem | undefined {
  const fields = { peer: state.options.peer, scope };
  if (state.options.legacyFailback === true) return { code: 'peer-legacy', fields };
  const groups = groupsToGive(state, scope);
  const stopFailed = groups.find((group) => group.ownership === 'stopFailed');
  if (stopFailed !== undefined) {
    const reason = stopFailed.lastFailure ?? '';
    return { code: 'group-stop-failed', fields: { group: stopFailed.configuration.key, reason } };
  }
  // It would start the whole class, and with it what goes on running here.
  const unmanaged = groups.find((group) => group.unmanaged !== undefined);
  if (unmanaged !== undefined)
    return { code: 'class-unmanaged', fields: { ...fields, group: unmanaged.configuration.key } };
  const holds = groups.some((group) => group.ownership === 'running' || group.ownership === 'startFailed');
  const classes = classesInScope(scope, 'us');
  const empty = (['ours', 'theirs'] as const).some(
    (resourceClass) => classes[resourceClass] && holdsEmptyClass(state, resourceClass),
  );
  return holds || empty ? undefined : { code: 'nothing-to-give', fields };
}

/**
 * A peer that asks is answered only if all that it would give can be started here; else it keeps everything. It is also answered if the
 * scope is empty or already runs here. Then only its accounting moves, but without an answer it ignores all requests for 10 s.
 */
export function canTake(state: NodeState, scope: StandbyScope): boolean {
  if (stageOf(state) !== 'member' || !state.hostReady || !state.peer.fresh || isTakingOver(state)) return false;
  return groupsToTake(state, scope).every((group) => group.ownership === 'stopped' || group.ownership === 'offered');
}

/** As taker: the peer has said that it is done with giving all of the scope. */
export function givenByPeer(state: NodeState, scope: StandbyScope): boolean {
  const { offered } = state.peer.heartbeat3;
  const { ours, theirs } = classesInScope(scope, 'peer');
  return (!ours || offered.ours) && (!theirs || offered.theirs);
}

/** Our `done` as giver has been said: from now on the peer may start all of it. */
export function noteHanded(state: NodeState, scope: StandbyScope): void {
  const { heartbeat3 } = state.peer;
  heartbeat3.handed = eitherOf(heartbeat3.handed, classesInScope(scope, 'us'));
  heartbeat3.takenSequence = undefined;
}

/** Our taking has ended, well or not: what was offered to us is no permission any more. */
export function noteTakingEnded(state: NodeState): void {
  state.peer.heartbeat3.offered = noClass;
}

/** `ask_resources done` of the peer. */
export function receiveHeartbeat3Done(state: NodeState, event: MessageEvent): void {
  const phase = state.handoverPhase.value;
  const { handover } = state;
  const { handed } = state.peer.heartbeat3;
  // The answer to a `done` that belonged to no handover (unfinished.ts).
  if (phase !== 'taking' && (handed.ours || handed.theirs)) return noteTaken(state, event);
  if (handover === undefined) return;
  if (phase === 'taking') noteGiven(state, classesInScope(handover.scope, 'peer'), event);
}

/** As giver: the peer has said that it is done, and what it holds now. */
export function takenByPeer(state: NodeState, groups: readonly GroupState[]): 'waiting' | 'taken' | 'failed' {
  const { handed } = state.peer.heartbeat3;
  if (handed.ours || handed.theirs) return 'waiting';
  return groups.every((group) => heldByPeer(state, group)) ? 'taken' : 'failed';
}

function groupsOf(state: NodeState, classes: ClassFlags): GroupState[] {
  return state.groups.filter((group) => classes[classOf(state, group)]);
}

/** What nothing was said of counts as held. */
const heldByPeer = (state: NodeState, group: GroupState): boolean =>
  isHeld(peerStatementOf(state, group)?.ownership ?? 'unknown');
