/**
 * Collects from the node's state the facts that the ownership gate (gate.ts) needs to decide on one group, and looks up
 * what the peer has reported about a group. The facts are derived again for every decision and never stored, so they
 * cannot be stale.
 *
 * Terms:
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - A statement is what a report says about one group.
 * - The owner of a group may start it unasked: it is the node that haresources names, or in crm mode the node that runs
 *   the scheduler's plan. The other node needs an offer, a reported state that permits the start.
 * - The peer's `presence` is `up`, `silent` (its deadtime has expired), `left` (it shut down cleanly) or `never` (not
 *   heard yet).
 */

import { byKey, derived } from '../../base/derived.ts';
import { createHeartbeat3Peer } from '../heartbeat3-state.ts';
import { type NodeState, needsProof, stageOf, waitsUntilUs } from '../state.ts';
import { awaitsEndOfLease, awaitsUnfencing } from '../storage-access.ts';
import { digestDigits } from './crm-report.ts';
import { evidenceFor, type OwnershipFacts } from './gate.ts';
import type { OwnershipRecord } from './ownership-record.ts';
import { isHeld } from './ownership-state.ts';
import { forgetGuardian, guardianVerdict } from './peer-guardian.ts';
import type { GroupStatement } from './report-state.ts';
import { mayRunUnmanagedAtPeer } from './unmanaged-at-peer.ts';

/**
 * Returns the facts for one group. `isPromised` means that the group is being handed to the peer, which may start it on
 * our message alone. `record` is the part of a group's state that concerns its ownership.
 */
export function factsFor(state: NodeState, record: OwnershipRecord, isPromised = false): OwnershipFacts {
  const { peer, options } = state;
  return {
    // Only a full member starts anything, and only while the process that runs its agents is connected (`hostReady`).
    // In a pair with a witness, it also needs a lease. With storage fencing, it must also have unfenced itself.
    mayAct:
      stageOf(state) === 'member' &&
      state.hostReady &&
      !isPromised &&
      state.lease?.isValid !== false &&
      !awaitsUnfencing(state, record.key) &&
      !awaitsEndOfLease(state),
    ownState: record.ownership,
    // The version of our report that withdrew the last offer. The peer's report counts only once its `ack` has reached
    // it.
    withdrawnAtVersion: record.withdrawnAtVersion,
    // The owner according to this node. The peer's statement may name another one.
    ownerByUs: record.owner,
    self: options.self,
    // For a clone instance, which may run on both nodes, the digest of the CIB that says so. If the peer reports the
    // same digest as its `configuration`, no other evidence is needed.
    sharedBy: record.isShared ? options.crm?.digest.slice(0, digestDigits) : undefined,
    // The administrator who confirmed that the group is down on the peer, although its stop failed there
    // (`failedStop`).
    confirmedStoppedBy: record.confirmedStoppedBy,
    peer: {
      presence: peer.presence,
      generation: peer.generation,
      fresh: peer.fresh,
      reportVersion: peer.report?.version ?? 0,
      // The latest version of our report that the peer has seen.
      ack: peer.report?.ack ?? 0,
      configuration: peer.report?.crm?.configuration,
      statement: peerStatementOf(state, record),
      failedStop: record.stopFailedAtPeer,
      // An unmanaged resource keeps running when the peer's daemon ends.
      mayRunUnmanaged: mayRunUnmanagedAtPeer(state, record),
      // Whether the peer's guardian has stopped the group, is stopping it, has failed to, or has said nothing.
      guardian: guardianVerdict(state, record),
      guardianIncarnation: peer.guardian?.incarnation ?? '',
      isStalePeerAlive: isStalePeerAlive(state),
      silentSinceUs: peer.silentSinceUs,
      // The deadtime that the peer announced, or ours if it has announced none.
      deadtimeMs: peer.deadtimeMs === 0 ? options.deadtimeMs : peer.deadtimeMs,
      // A counter of the changes in the peer's liveness. The gate only copies it into the evidence.
      linkViewVersion: peer.linkViewVersion,
      // If fencing is configured, silence permits no start without `proof`: the confirmation, by a fence device or an
      // administrator, that the peer is off.
      fencingRequired: needsProof(state),
      proof: state.fencing.proof,
      // The wait for a peer that was never heard is over. It is initdead after a boot, and shorter after a rejoin.
      initdeadPassed: state.nowUs >= waitsUntilUs(state),
    },
  };
}

/**
 * Returns whether the group runs or may run on the peer, according to its last report or a remembered failed stop.
 * Nothing more of the group is then started here, not even part of a running one. This never applies to a group that
 * may run on both nodes.
 */
export function mayRunAtPeer(state: NodeState, record: OwnershipRecord): boolean {
  if (record.isShared) return false;
  if (!record.stopFailedAtPeer && !isHeld(peerStatementOf(state, record)?.ownership ?? 'stopped')) return false;
  // The last report of a lost peer is outdated once there is evidence for a start of the whole group.
  return state.peer.presence === 'up' || !evidenceFor({ ...factsFor(state, record), ownState: 'stopped' }).ok;
}

/** Returns what the peer's current incarnation last reported about the group. */
export function peerStatementOf(
  { peer }: NodeState,
  { key }: Pick<OwnershipRecord, 'key'>,
): GroupStatement | undefined {
  return peer.report === undefined ? undefined : statementsIn(peer.report.groups).get(key);
}

/**
 * Indexes a report's statements by key. The result is cached, because a report never changes and is read for each group
 * in every round.
 */
const statementsIn = derived(byKey<GroupStatement>);

/**
 * Returns whether the peer is known to be alive although one node rejects the other's generation as outdated, for
 * example after a restore from backup. A rejection counts as a sign of life until `refusedUntilUs`.
 */
export function isStalePeerAlive({ peer, nowUs }: NodeState): boolean {
  return peer.refusedUntilUs !== undefined && nowUs < peer.refusedUntilUs;
}

/**
 * Discards the peer's reports after a stall or a rejoin, because they were addressed to our previous incarnation.
 * `report` is the last one that was written for us, and `latestReport` the last one of any kind. `heartbeat3` holds
 * what a peer that runs Heartbeat 3 has claimed, since it sends no reports. `notReceivingSinceUs` is set while the peer
 * says that it does not receive our packets.
 */
export function forgetPeerReports(state: NodeState): void {
  const { peer } = state;
  peer.report = undefined;
  peer.heartbeat3 = createHeartbeat3Peer();
  peer.latestReport = undefined;
  peer.fresh = false;
  peer.notReceivingSinceUs = undefined;
  // What the peer's guardian has reported about stopped groups is discarded too.
  forgetGuardian(state);
}
