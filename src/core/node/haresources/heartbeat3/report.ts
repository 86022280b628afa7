/**
 * Derives an ownership report from the claims of a Heartbeat 3 peer, which sends none. So the ownership gate, the
 * handover and the failback read the same structure for either kind of peer. Heartbeat claims classes (all groups of
 * one owner), so all groups of a class get the same state.
 *
 * Terms:
 * - Heartbeat handles groups by class: `ours` are those that haresources assigns to this node, `theirs` the peer's.
 * - A claim is the `resource` message in which a node names the classes that it holds.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A report holds the group states that a Pairbeat node sends in every keepalive, and the gate checks them before
 *   every start.
 * - `knowsUsSince` is the sequence number of the peer's first reply to this incarnation.
 */

import { usPerMs } from '../../../base/types.ts';
import type { GroupState } from '../../groups/group-state.ts';
import { declarationGraceMs } from '../../heartbeat3-state.ts';
import { isHeld, type OwnershipState } from '../../ownership/ownership-state.ts';
import type { Report, ReportStage } from '../../ownership/report-state.ts';
import type { NodeState } from '../../state.ts';
import { classOf } from './peer.ts';

/** Rebuilds the report. join.ts calls this in every settle round. */
export function refreshHeartbeat3Report(state: NodeState): void {
  const { peer } = state;
  const { claimSequence } = peer.heartbeat3;
  const legacy = state.options.legacyFailback === true;
  peer.fresh = isFresh(state);
  // `claimSequence` is the sequence number of the peer's last claim, or 0 if it has made none.
  if (claimSequence === 0 && !legacy) {
    peer.report = undefined;
    return;
  }
  peer.report = {
    version: claimSequence,
    // Heartbeat acknowledges nothing, so no rule may wait for an acknowledgement.
    ack: Number.MAX_SAFE_INTEGER,
    ackGeneration: state.generation,
    stage: stageOfPeer(state),
    groups: state.groups.map((group) => ({
      key: group.configuration.key,
      ownership: legacy ? legacyOwnership(state, group) : ownershipFromClaims(state, group),
      // Heartbeat does not say whether it took a group over without fencing.
      takenUnfenced: false,
      owner: group.configuration.owner,
    })),
  } satisfies Report;
}

/**
 * Returns whether the claim may be relied on, which it may if it is newer than the peer's reply to our current
 * incarnation. An older claim counts again shortly after the peer has returned from a silence (`returnedUs`), unless
 * the peer has declared us dead: without that, it cannot have taken more.
 */
function isFresh({ peer, nowUs, options }: NodeState): boolean {
  const { knowsUsSince, claimSequence, declaredUsDeadUs } = peer.heartbeat3;
  if (peer.presence !== 'up' || knowsUsSince === undefined) return false;
  if (options.legacyFailback === true) return true;
  if (claimSequence > knowsUsSince) return true;
  if (peer.returnedUs === undefined || claimSequence === 0 || declaredUsDeadUs !== undefined) return false;
  return nowUs - peer.returnedUs >= declarationGraceMs * usPerMs;
}

/** A peer that reports its resources as unstable counts as `joining`, so that no handover begins. */
function stageOfPeer({ peer, options }: NodeState): ReportStage {
  if (peer.heartbeat3.leaving) return 'leaving';
  // `auto_failback legacy` has no claims. The status in the peer's keepalives becomes `active` once it has started up.
  if (options.legacyFailback === true) return peer.status === 'active' ? 'member' : 'joining';
  return peer.heartbeat3.stable ? 'member' : 'joining';
}

/**
 * Returns the group's state on the peer. `handed`: we gave it the class with the handover message `done`. `offered`: it
 * gave us the class. `held`: it claims the class. `releasing`: it has dropped the claim, but may still be stopping the
 * groups. The result `offered` permits a start here.
 */
function ownershipFromClaims(state: NodeState, group: GroupState): OwnershipState {
  const { held, handed, offered, releasing, stable } = state.peer.heartbeat3;
  const resourceClass = classOf(state, group);
  if (handed[resourceClass]) return 'starting';
  if (offered[resourceClass]) return 'offered';
  if (held[resourceClass]) return 'running';
  if (releasing[resourceClass]) return 'stopping';
  // An unstable peer is starting or stopping something. `unknown` means that the group may run there, and blocks a
  // start here.
  if (!stable && !startsKnowingUs(state)) return 'unknown';
  // `stopped` would let only the owner start the group. `offered` lets this node start the rest of a class that it
  // holds.
  return resourceClass === 'theirs' && isHeldHere(state) ? 'offered' : 'stopped';
}

/**
 * Returns whether this node holds part of the peer's class. Heartbeat then counts all of it as ours, and starts none of
 * it without our `done`.
 */
function isHeldHere(state: NodeState): boolean {
  const theirs = state.groups.filter((group) => classOf(state, group) === 'theirs');
  return theirs.some((group) => group.ownership === 'startFailed' || isHeld(group.ownership));
}

/**
 * An unstable Heartbeat claims nothing, although it may be taking everything for lack of our reply. Only one that sent
 * `starting` after replying to us is sure to wait for our claim.
 */
function startsKnowingUs({ peer }: NodeState): boolean {
  const { startedSequence, knowsUsSince, declaredUsDeadUs } = peer.heartbeat3;
  return knowsUsSince !== undefined && startedSequence > knowsUsSince && declaredUsDeadUs === undefined;
}

/**
 * Legacy failback has no claims. Every group may be running on the peer, until the peer has confirmed that it does not
 * run it.
 */
function legacyOwnership(state: NodeState, group: GroupState): OwnershipState {
  const { heartbeat3, returnedUs } = state.peer;
  if (heartbeat3.released.has(group.configuration.key)) return 'stopped';
  // A group that this node took over during a one-way silence never stopped on the peer. `takenUnfenced` marks such a
  // group.
  return returnedUs !== undefined && group.takenUnfenced ? 'running' : 'unknown';
}
