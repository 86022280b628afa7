/**
 * Resolves a split brain: the nodes are in contact again, and both hold the same group. Each node applies the same
 * rules to the same two reports, so exactly one yields:
 *
 * 1. The node that took the group over without fencing (`takenUnfenced`) yields.
 * 2. If both or neither did, the node that reaches more ping nodes keeps the group.
 * 3. Otherwise the node with the lower UUID keeps it.
 *
 * The keeper never stops. The other node releases its addresses first, and then stops the rest.
 *
 * If we receive the peer but it does not receive us (a one-way link), we yield after a grace period whoever was first,
 * because only we can end the split brain.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A report holds the group states that a node sends in every keepalive; the peer's is `fresh` if it was written for
 *   the current run of this daemon.
 * - A node holds a group that runs or may run there.
 * - The event `suspect` marks a group as possibly running, so that it gets stopped.
 * - A dispute is a split brain over one group, and a statement is what a report says about one group.
 * - `freezeReach` fixes this node's count of ping nodes during a dispute, so that both nodes compare the same numbers.
 *   `thawReach` ends that.
 * - `notReceivingSinceUs` is set while the peer reports that it does not receive our packets.
 * - `exclusiveWith` lists the other Promoted roles of a clone that may have only one promoted instance.
 * - The peer's `ack` is the latest version of our report that it has seen. A field `...AtVersion` holds the version
 *   that first published a change, or `unpublished` until the next report is sent.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - `awaitsCib` means that a node in crm mode has not received its configuration yet.
 */

import { compareText, usPerMs } from '../../base/types.ts';
import { declarationGraceMs } from '../heartbeat3-state.ts';
import { isLinkOneWay } from '../membership/one-way-link.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { unpublished } from '../ownership/ownership-record.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import type { GroupStatement } from '../ownership/report-state.ts';
import { betterReach, freezeReach, thawReach } from '../ping/reach.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { announceAddresses, releaseAddresses } from './addresses.ts';
import { sendToGroup, stopGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isAddress } from './is-address.ts';
import { isSameResourceAs, peerHoldOfSameResource } from './renaming/identity.ts';
import { knowsPeerLists } from './reservations.ts';

/**
 * The states of the peer that dispute a group. A group whose stop failed may still run there, so by S9 (a failed stop
 * blocks every start) a node that took it over without fencing must stop it.
 */
const disputingStates: ReadonlySet<OwnershipState> = new Set(['starting', 'running', 'stopFailed']);

/**
 * Called when a silent peer is received again. Until the peer knows that, it may yield because the link seems one-way.
 * So this node publishes its holds again, and yields only to a report that acknowledges them: otherwise both nodes
 * could yield.
 */
export function republishHolds(state: NodeState): void {
  for (const group of state.groups)
    if (group.ownership === 'starting' || group.ownership === 'running') group.heldAtVersion = unpublished;
}

/** Finds and resolves the groups that both nodes hold. This runs in every round of the rules. */
export function settleDisputes(state: NodeState): void {
  const yielding: GroupState[] = [];
  for (const group of state.groups) {
    if (group.ownership !== 'running' && group.ownership !== 'starting' && group.disputedSinceUs === undefined)
      continue;
    if (mayBeOnBoth(state, group)) {
      group.disputedSinceUs = undefined;
      continue;
    }
    const ownState = group.ownership;
    const peerStatement = competingPeerStatement(state, group);
    const peerHolds = peerStatement !== undefined && disputingStates.has(peerStatement.ownership);
    if (isHeldBehindOneWayLink(state, group)) yielding.push(group);
    // Without a fresh report nothing is decided. If the peer falls silent, `handlePeerGone` ends the dispute.
    if (state.peer.presence !== 'up' || !state.peer.fresh) continue;
    const disputed = peerHolds && (ownState === 'starting' || ownState === 'running');
    if (!disputed) {
      // Until the peer's resource lists are known, it may still hold the same resource under another name.
      if (group.disputedSinceUs !== undefined && knowsPeerLists(state))
        endDispute(state, group, peerStatement !== undefined && isHeld(peerStatement.ownership));
      continue;
    }
    if (group.disputedSinceUs === undefined) beginDispute(state, group);
    if (mustYield(state, group, peerStatement)) yielding.push(group);
  }
  if (state.groups.every((group) => group.disputedSinceUs === undefined)) thawReach(state);
  if (yielding.length > 0) yieldGroups(state, yielding);
}

/**
 * Returns the peer's statement that competes with this group: about the group itself, about a role that excludes it
 * (exclusive-roles.ts), or about the same resource under another name.
 */
export function competingPeerStatement(state: NodeState, group: GroupState): GroupStatement | undefined {
  const own = peerStatementOf(state, group);
  if (isHeld(own?.ownership ?? 'stopped')) return own;
  const { exclusiveWith: exclusiveKeys = [] } = group.configuration;
  const peerStatement = exclusiveKeys.map((key) => peerStatementOf(state, { key }));
  const exclusive = peerStatement.find((statement) => statement !== undefined && isHeld(statement.ownership));
  return exclusive ?? splitBrainOfSameResource(state, group) ?? own;
}

/**
 * Returns the peer's statement about an identical resource that it holds under another key. That is a split brain only
 * if one of the nodes took it over without fencing. Otherwise they are two resources of the same kind.
 */
function splitBrainOfSameResource(state: NodeState, group: GroupState): GroupStatement | undefined {
  const statement = isHeld(group.ownership) ? peerHoldOfSameResource(state, group) : undefined;
  return statement?.takenUnfenced === true || group.takenUnfenced ? statement : undefined;
}

/** Returns whether the peer has acknowledged the report that first showed this node holding the group. */
export const peerHasAcknowledgedHold = ({ peer }: NodeState, { heldAtVersion }: GroupState): boolean =>
  (peer.report?.ack ?? 0) >= heldAtVersion;

/**
 * Returns whether the group may run on both nodes. In crm mode only the configuration shows what is a clone, so until
 * it is known only groups taken over without fencing are disputed.
 */
function mayBeOnBoth({ options }: NodeState, { isShared, takenUnfenced }: GroupState): boolean {
  return isShared || (options.awaitsCib === true && !takenUnfenced);
}

/** Applies the rules at the top of this file to a group that both nodes hold. */
function mustYield(state: NodeState, group: GroupState, peerStatement: GroupStatement): boolean {
  if (isHeartbeat3Peer(state)) return mustYieldToHeartbeat(state);
  // The peer's stop failed. An unfenced start is abandoned, but a running group stays if both nodes took it over
  // without fencing.
  if (peerStatement.ownership === 'stopFailed')
    return group.takenUnfenced && (!peerStatement.takenUnfenced || group.ownership === 'starting');
  // `isLinkOneWay` becomes true once the peer has reported for the grace period that it does not receive us.
  if (state.peer.notReceivingSinceUs !== undefined) return isLinkOneWay(state);
  // Until the peer has acknowledged our hold, its report may predate it, and the two nodes would decide on different
  // facts.
  if (!peerHasAcknowledgedHold(state, group)) return false;
  if (group.takenUnfenced !== peerStatement.takenUnfenced) return group.takenUnfenced;
  // `nobody` means a tie or no ping nodes. While the counts are still being exchanged (`undecided`), no node yields.
  const better = betterReach(state);
  if (better !== 'nobody') return better === 'theirs';
  return compareText(state.options.uuid, state.peer.uuid) > 0;
}

/**
 * Returns whether a peer behind a one-way link runs the group too. A peer that was restarted, or believes us to be off,
 * sends no reports addressed to us, but we still receive them (`latestReport`). Since the peer does not receive us, its
 * only sign that we have yielded is that we no longer answer for the address.
 */
function isHeldBehindOneWayLink(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up' || peer.fresh || peer.notReceivingSinceUs === undefined) return false;
  const ownState = group.ownership;
  if ((ownState !== 'starting' && ownState !== 'running') || !isLinkOneWay(state)) return false;
  const { key: own, exclusiveWith: exclusiveKeys = [] } = group.configuration;
  return (peer.latestReport?.groups ?? []).some(
    (peerStatement) =>
      (peerStatement.ownership === 'starting' || peerStatement.ownership === 'running') &&
      (peerStatement.key === own ||
        exclusiveKeys.some((exclusive) => exclusive === peerStatement.key) ||
        isSameResourceAs(state, group, peerStatement)),
  );
}

function yieldGroups(state: NodeState, groups: readonly GroupState[]): void {
  releaseAddresses(state, groups);
  for (const group of groups) {
    const fields = { group: group.configuration.key, peer: state.options.peer };
    state.effects.push({ type: 'log', level: 'critical', message: { code: 'split-yielded', fields } });
    if (!traitsOf(state).yieldsInStopOrder) stopGroup(state, group, 'stopped');
    // In crm mode the groups stop one after the other, together with their dependents (stop-order.ts).
    else sendToGroup(state, group, { type: 'suspect' });
  }
}

function beginDispute(state: NodeState, group: GroupState): void {
  group.disputedSinceUs = state.nowUs;
  freezeReach(state);
  const key = group.configuration.key;
  state.effects.push({
    type: 'log',
    level: 'critical',
    message: { code: 'split-found', fields: { group: key, peer: state.options.peer } },
  });
  // This node will probably keep the group, so it draws the clients back at once with gratuitous ARP.
  if (!group.takenUnfenced) announceAddresses(state, [group]);
  // Duplicate addresses corrupt no data, so only other groups are recorded for the administrator to acknowledge.
  // A notify script may have started or promoted a service.
  if (group.configuration.resources.every(isAddress) && !state.options.afterSplit?.notified.includes(key)) return;
  // `state.split` is that record. It keeps the start of the first split brain that has not been acknowledged.
  const before = state.split;
  const groups = before === undefined ? [key] : [...new Set([...before.groups, key])];
  state.split = {
    sinceUs: before?.sinceUs ?? contactLostUs(state),
    healedUs: state.nowUs,
    groups,
  };
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name: 'split.json', content: JSON.stringify({ groups }) });
}

/** Returns the time at which contact was lost. A peer that only failed to receive us was never silent here. */
function contactLostUs({ peer, nowUs }: NodeState): number {
  return peer.silentSinceUs > 0 ? Math.min(peer.silentSinceUs, nowUs) : (peer.notReceivingSinceUs ?? nowUs);
}

/**
 * Ends the dispute once the peer no longer holds the group. The keeper announces its addresses, because neighbours may
 * have learned the peer's hardware address.
 */
function endDispute(state: NodeState, group: GroupState, stillHeldByPeer: boolean): void {
  if (stillHeldByPeer) return;
  group.disputedSinceUs = undefined;
  // A peer that has not acknowledged our hold has not yielded to it, and may start the group again at any time.
  const isActiveHere = group.ownership === 'starting' || group.ownership === 'running';
  if (!isActiveHere || isHeartbeat3Peer(state) || peerHasAcknowledgedHold(state, group)) group.takenUnfenced = false;
  const fields = {
    group: group.configuration.key,
    keeper: group.ownership === 'running' ? state.options.self : state.options.peer,
  };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'split-healed', fields } });
  announceAddresses(state, [group]);
}

/**
 * Returns whether to yield to a Heartbeat 3 peer. Unless it announces within the grace period that it had declared us
 * dead, it will not yield, so we do.
 */
export function mustYieldToHeartbeat({ peer, nowUs }: NodeState): boolean {
  // `returnedUs` is when the peer was heard again after a silence. Without a silence, no announcement is expected.
  return peer.returnedUs === undefined || nowUs - peer.returnedUs >= declarationGraceMs * usPerMs;
}
