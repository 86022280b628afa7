/**
 * Decides whether this node keeps or stops a group that a probe (probe.ts) has found running.
 *
 *   the peer holds it                  It is stopped here, unless it is a clone that may run on both nodes.
 *   the peer is up and does not        It is kept, and missing resources are started. If both nodes found it, the copy that
 *                                      the cluster started stays, else the one with the address, else the owner's.
 *   first start, peer never seen       It is kept unless another machine answers for its address. Missing resources are
 *                                      started after initdead.
 *   any other case                     It is stopped.
 *
 * Terms:
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - The owner is the node that haresources names for the group, or in crm mode the node that runs the scheduler's plan.
 * - The peer's `presence` is `up`, `silent` (its deadtime has expired), `left` (it shut down cleanly) or `never` (not
 *   heard yet).
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - `awaitsCib` means that a node in crm mode has not received its configuration yet.
 */

import { type Microseconds, usPerMs } from '../../base/types.ts';
import { factsFor } from '../ownership/facts.ts';
import { effectiveOwner, evidenceForFound } from '../ownership/gate.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { copyRanks, type GroupStatement } from '../ownership/report-state.ts';
import { isInStandby } from '../standby-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { yieldsToExclusiveRole } from './exclusive-roles.ts';
import type { GroupState, Probe } from './group-state.ts';
import { isUnmanaged, staysRunning } from './maintenance.ts';
import { copyRankOf, hasAddress, isProbedAsUnmanaged } from './probe-state.ts';
import { isBeingRenamed, peerHoldOfSameResource } from './renaming/identity.ts';
import { mustStopBothCopies, peerCopyOf } from './second-copy.ts';

type Verdict = 'wait' | 'keep' | 'release';

/** Decides what becomes of a group that was found running, by the table at the top of this file. */
export function decideVerdict(state: NodeState, group: GroupState, probe: Probe): Verdict {
  const { peer } = state;
  if (stageOf(state) === 'leaving') return staysRunning(state, group) ? 'wait' : 'release';
  if (isInStandby(state)) return 'release';
  if (probe.conflict && !mayOutlastConflict(state, probe)) return 'release';
  if (mustStopBothCopies(state, group)) return 'release';
  if (yieldsToExclusiveRole(state, group)) return 'release';
  // Keeping it would start or promote a resource that may never have run here, even against a ban or its target role.
  if (probe.hasTimedOut === true && !isUnmanaged(state, group)) return 'release';
  // An unmanaged role may neither be demoted nor be adopted as promoted. It stays held, and is probed until it answers.
  if (probe.hasTimedOut === true && group.configuration.roleOf !== undefined) return 'wait';
  // In crm mode (`stopsProbedOrphans`), a resource that is no longer configured stops whatever the peer reports.
  if (group.wanted === undefined && traitsOf(state).stopsProbedOrphans && !survivesRemoval(state, group))
    return 'release';
  const mayStillWait = state.nowUs < probe.sinceUs + peerWaitUs(state);
  // The gate makes the final decision. A renamed instance first takes its new name, which waits for its demotion to
  // end.
  if (group.isShared) return group.wanted === undefined && isBeingRenamed(state, group) ? 'wait' : 'keep';
  // An unmanaged resource is stopped only where S1 (single owner) demands it.
  if (isProbedAsUnmanaged(state, group) && (peer.presence !== 'up' || !peer.fresh)) return 'keep';
  const isFirstStartWithAddress = state.firstStart && hasAddress(probe, group.configuration.resources);
  switch (peer.presence) {
    case 'up':
      if (!peer.fresh || peer.report === undefined) return mayStillWait || isFirstStartWithAddress ? 'wait' : 'release';
      return verdictFromPeerReport(state, group, probe);
    case 'never':
      // The gate makes the final decision: not before initdead, and not without fencing where that is required.
      if (isFirstStartWithAddress || mayKeepAddedGroup(state, group)) return 'keep';
      // No report will come from a peer that is confirmed to be off.
      if (state.fencing.proof !== undefined && stageOf(state) === 'member' && state.options.awaitsCib !== true)
        return 'release';
      return mayStillWait ? 'wait' : 'release';
    default:
      return mayKeepAddedGroup(state, group) ? 'keep' : 'release';
  }
}

/**
 * If both nodes have an address, each probe hears the other node answer for it. The cluster's copy is then left to the
 * peer's report, or both would stop. Without a report it waits only if it was unmanaged, which rules out a takeover.
 */
function mayOutlastConflict(state: NodeState, { isClusterCopy, wasUnmanaged, sinceUs }: Probe): boolean {
  if (isClusterCopy !== true) return false;
  if (state.peer.presence === 'up' && state.peer.fresh) return true;
  return wasUnmanaged === true && stageOf(state) === 'joining' && state.nowUs < sinceUs + peerWaitUs(state);
}

/**
 * Returns whether a group that is no longer configured may keep running, as it is or under a new name. `keepsRemoved`
 * is set by maintenance mode and by `stop-orphan-resources=false`.
 */
const survivesRemoval = (state: NodeState, group: GroupState): boolean =>
  state.options.crm?.keepsRemoved === true || state.options.awaitsCib === true || isBeingRenamed(state, group);

/**
 * Returns whether the group was added or renamed by the configuration, and the gate is certain that the peer does not
 * run it.
 */
function mayKeepAddedGroup(state: NodeState, group: GroupState): boolean {
  // `isNew` is false once an added group is probed, and undefined for a group that was configured at boot.
  if (group.isNew !== false) return false;
  const peerReadsReports = true;
  return evidenceForFound(factsFor(state, group), peerReadsReports).ok;
}

function verdictFromPeerReport(state: NodeState, group: GroupState, probe: Probe): Verdict {
  // This is what the peer reports about the group or, after a rename in crm mode, about its resource under the other
  // name.
  const peerStatement = peerCopyOf(state, group) ?? peerHoldOfSameResource(state, group);
  // The peer does not list the group. In crm mode it has not applied the configuration yet.
  if (peerStatement === undefined) return traitsOf(state).replicatesConfiguration ? 'wait' : 'release';
  // The peer's instance of a clone is not a duplicate. The gate accepts both instances once this node has the CIB.
  if (isHeld(peerStatement.ownership) && isCloneAwaitingCib(state, group)) return 'wait';
  // A peer that found nothing still reports the group as held until it has ended its probe.
  if (peerStatement.probeResult === 'probing' || peerStatement.probeResult === 'nothing') return 'wait';
  // The peer saw both probe results before this node did, and has already decided to stop it.
  if (peerStatement.probeResult !== undefined && peerStatement.ownership === 'stopping') return 'wait';
  if (peerStatement.probeResult !== undefined) {
    probe.keepsHere = winsTieBreak(state, group, probe, peerStatement);
    return probe.keepsHere ? 'wait' : 'release';
  }
  // Both nodes found it, and the peer is still releasing it. `keepsHere` remembers that this node won the tie-break
  // above. A copy that is only probed again has been held without a gap, so it needs no tie-break.
  const hasPrecedence = probe.keepsHere || (probe.wasUnmanaged === true && copyRankOf(probe) === 'cluster');
  if (hasPrecedence && (peerStatement.ownership === 'unknown' || peerStatement.ownership === 'stopping')) return 'wait';
  // The resource runs unmanaged on the peer (`staysRunning`). The peer does not monitor it, but probes it when it reads
  // that it was found here (reprobe.ts).
  if (peerStatement.staysRunning === true) return 'wait';
  return isHeld(peerStatement.ownership) ? 'release' : 'keep';
}

/** Until the CIB arrives, only the previous daemon's stop order shows which resources may run on both nodes. */
const isCloneAwaitingCib = ({ options, formerOrder }: NodeState, { key }: GroupState): boolean =>
  options.awaitsCib === true && formerOrder?.[key]?.isShared === true;

/** Returns whether this node keeps a group that both nodes found running. Both reach the same answer. */
function winsTieBreak(
  state: NodeState,
  group: GroupState,
  probe: Probe,
  { probeResult: peerResult, copyRank: peerRank, owner: ownerByPeer }: GroupStatement,
): boolean {
  // An older release sends no rank and ignores ours, so both nodes must then decide without it.
  const lead = peerRank === undefined ? 0 : copyRanks.indexOf(copyRankOf(probe)) - copyRanks.indexOf(peerRank);
  if (lead !== 0) return lead > 0;
  const hasAddressHere = hasAddress(probe, group.configuration.resources);
  const hasAddressAtPeer = peerResult === 'address';
  if (hasAddressHere !== hasAddressAtPeer) return hasAddressHere;
  // If the nodes name different owners, `effectiveOwner` picks the lower name.
  return effectiveOwner(group.configuration.owner, ownerByPeer) === state.options.self;
}

/** Returns how long a probed group waits for the peer's first report. */
export const peerWaitUs = ({ options }: NodeState): Microseconds =>
  Math.min(options.deadtimeMs, options.initdeadMs) * usPerMs;
