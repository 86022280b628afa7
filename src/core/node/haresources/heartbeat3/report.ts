/**
 * The report that a real Heartbeat does not send, put together from its claims, so that the ownership gate, the handover
 * and the failback read one thing whoever the peer is. A class is held by all of its groups or by none.
 */

import { usPerMs } from '../../../base/types.ts';
import type { GroupState } from '../../groups/group-state.ts';
import { declarationGraceMs } from '../../heartbeat3-state.ts';
import { isHeld, type OwnershipState } from '../../ownership/ownership-state.ts';
import type { Report, ReportStage } from '../../ownership/report-state.ts';
import type { NodeState } from '../../state.ts';
import { classOf } from './peer.ts';

/** Derives what the peer says from all that it has said; called whenever that may have changed. */
export function refreshHeartbeat3Report(state: NodeState): void {
  const { peer } = state;
  const { claimSequence } = peer.heartbeat3;
  const legacy = state.options.legacyFailback === true;
  peer.fresh = isFresh(state);
  if (claimSequence === 0 && !legacy) {
    peer.report = undefined;
    return;
  }
  peer.report = {
    version: claimSequence,
    ack: Number.MAX_SAFE_INTEGER,
    ackGeneration: state.generation,
    stage: stageOfPeer(state),
    groups: state.groups.map((group) => ({
      key: group.configuration.key,
      ownership: legacy ? legacyOwnership(state, group) : classicOwnership(state, group),
      takenUnfenced: false,
      owner: group.configuration.owner,
    })),
  } satisfies Report;
}

/**
 * Said to us as we are now: it has answered a question of our present incarnation, and the statement is younger than
 * that answer. A statement from before a silence that only we noticed still holds: without us it cannot have taken more.
 */
function isFresh({ peer, nowUs, options }: NodeState): boolean {
  const { knowsUsSince, claimSequence, declaredUsDeadUs } = peer.heartbeat3;
  if (peer.presence !== 'up' || knowsUsSince === undefined) return false;
  if (options.legacyFailback === true) return true;
  if (claimSequence > knowsUsSince) return true;
  if (peer.returnedUs === undefined || claimSequence === 0 || declaredUsDeadUs !== undefined) return false;
  return nowUs - peer.returnedUs >= declarationGraceMs * usPerMs;
}

function stageOfPeer({ peer, options }: NodeState): ReportStage {
  if (peer.heartbeat3.leaving) return 'leaving';
  if (options.legacyFailback === true) return peer.status === 'active' ? 'member' : 'joining';
  return peer.heartbeat3.stable ? 'member' : 'joining';
}

function classicOwnership(state: NodeState, group: GroupState): OwnershipState {
  const { held, handed, offered, releasing: lettingGo, stable } = state.peer.heartbeat3;
  const own = classOf(state, group);
  if (handed[own]) return 'starting';
  if (offered[own]) return 'offered';
  if (held[own]) return 'running';
  if (lettingGo[own]) return 'stopping';
  if (!stable && !startsKnowingUs(state)) return 'unknown';
  return own === 'theirs' && isHeldHere(state) ? 'offered' : 'stopped';
}

/** The peer's own class is here: by its accounting all of it, so that the peer starts none of it without our `done`. */
function isHeldHere(state: NodeState): boolean {
  const theirs = state.groups.filter((group) => classOf(state, group) === 'theirs');
  return theirs.some((group) => group.ownership === 'startFailed' || isHeld(group.ownership));
}

/**
 * A node that is not stable claims nothing although it may be taking everything, for want of an answer from us. Only
 * one that said `starting` after it had answered us is sure to wait for what we say before it takes even its own.
 */
function startsKnowingUs({ peer }: NodeState): boolean {
  const { startedSequence, knowsUsSince, declaredUsDeadUs } = peer.heartbeat3;
  return knowsUsSince !== undefined && startedSequence > knowsUsSince && declaredUsDeadUs === undefined;
}

/**
 * Legacy failback has no claims: a node keeps to the groups that haresources gives it, and asks for them one by one. So
 * the peer's own groups count as running there, and ours too until it has said that it does not run them.
 */
function legacyOwnership(state: NodeState, group: GroupState): OwnershipState {
  const { heartbeat3, returnedUs } = state.peer;
  if (heartbeat3.released.has(group.configuration.key)) return 'stopped';
  // What we took while only we could not hear it has never stopped there.
  return returnedUs !== undefined && group.takenUnfenced ? 'running' : 'unknown';
}
