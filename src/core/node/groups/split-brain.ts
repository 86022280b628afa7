/**
 * Healing a split. Both nodes hear each other again, and both hold a group. They reach the same answer from the same
 * two reports: the one that took it on silence (marked) yields; where both or neither did, the one that reaches more
 * ping nodes keeps it, else the one with the lower uuid.
 * The keeper never stops; the other releases its addresses first, then stops the rest.
 *
 * A peer that we hear but that does not hear us (one-way loss) cannot be told anything: after a grace time we yield,
 * whoever was first, because only we can end the double ownership.
 */

import { compareText, usPerMs } from '../../base/types.ts';
import { declarationGraceMs } from '../heartbeat3-state.ts';
import { isLinkOneWay } from '../membership/one-way-link.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { unpublished } from '../ownership/ownership-record.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import type { GroupStatement } from '../ownership/report-state.ts';
import { betterReach, freezeReach, thawReach } from '../ping/reach.ts';
import type { NodeState } from '../state.ts';
import { isHeartbeat3Peer } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { announceAddresses, isAddress, releaseAddresses } from './addresses.ts';
import { sendToGroup, stopGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isSameResourceAs, peerHoldOfSameResource } from './renaming/identity.ts';
import { knowsPeerLists } from './reservations.ts';

/** A group whose stop failed may still run there, so a node that took it over without fencing must stop it (S9). */
const disputingStates: ReadonlySet<OwnershipState> = new Set(['starting', 'running', 'stopFailed']);

/**
 * Called when a silent peer is heard again. Until the peer knows that it is heard, it may yield because the link seems one-way. So this
 * node states its claims again, and yields only to a report that acknowledges them: otherwise both nodes could yield.
 */
export function republishHolds(state: NodeState): void {
  for (const group of state.groups)
    if (group.ownership === 'starting' || group.ownership === 'running') group.heldAtVersion = unpublished;
}

/** Called after every event: settles what both nodes claim. */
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
    // What is not known now settles nothing; a peer that falls silent ends the dispute elsewhere.
    if (state.peer.presence !== 'up' || !state.peer.fresh) continue;
    const disputed = peerHolds && (ownState === 'starting' || ownState === 'running');
    if (!disputed) {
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

/** What the peer says of it by either name, or of another one that it has and that rules this one out (core/node/crm/exclusive-roles.ts). */
export function competingPeerStatement(state: NodeState, group: GroupState): GroupStatement | undefined {
  const own = peerStatementOf(state, group);
  if (isHeld(own?.ownership ?? 'stopped')) return own;
  const { rivals: exclusiveKeys = [] } = group.configuration;
  const peerStatement = exclusiveKeys.map((key) => peerStatementOf(state, { key }));
  const exclusive = peerStatement.find((statement) => statement !== undefined && isHeld(statement.ownership));
  return exclusive ?? splitBrainOfSameResource(state, group) ?? own;
}

/**
 * Returns the peer's statement about an identical resource that it holds under another key. That is a split brain only if one of the nodes
 * took it over without fencing. Otherwise they are two resources of the same kind.
 */
function splitBrainOfSameResource(state: NodeState, group: GroupState): GroupStatement | undefined {
  const statement = isHeld(group.ownership) ? peerHoldOfSameResource(state, group) : undefined;
  return statement?.takenUnfenced === true || group.takenUnfenced ? statement : undefined;
}

/** Returns whether the peer has acknowledged the report that first showed this node holding the group. */
export const peerHasAcknowledgedHold = ({ peer }: NodeState, { heldAtVersion }: GroupState): boolean =>
  (peer.report?.ack ?? 0) >= heldAtVersion;

/** In crm mode only the configuration says what is a clone: until it is known, only what was taken on silence is in dispute. */
function mayBeOnBoth({ options }: NodeState, { isShared, takenUnfenced }: GroupState): boolean {
  return isShared || (options.awaitsCib === true && !takenUnfenced);
}

function mustYield(state: NodeState, group: GroupState, peerStatement: GroupStatement): boolean {
  if (isHeartbeat3Peer(state)) return mustYieldToHeartbeat(state);
  // What is only being started is not started any further; what runs goes on where both took it on silence.
  if (peerStatement.ownership === 'stopFailed')
    return group.takenUnfenced && (!peerStatement.takenUnfenced || group.ownership === 'starting');
  if (state.peer.notReceivingSinceUs !== undefined) return isLinkOneWay(state);
  // Until it has read our claim, what it says may be older than that, and the two of us would answer different questions.
  if (!peerHasAcknowledgedHold(state, group)) return false;
  if (group.takenUnfenced !== peerStatement.takenUnfenced) return group.takenUnfenced;
  const better = betterReach(state);
  if (better !== 'nobody') return better === 'theirs';
  return compareText(state.options.uuid, state.peer.uuid) > 0;
}

/**
 * A peer behind a one-way link that was restarted, or holds us for off, says nothing to us; but it says it aloud, and all
 * that it can learn of our giving way is that nobody else answers any more.
 */
function isHeldBehindOneWayLink(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up' || peer.fresh || peer.notReceivingSinceUs === undefined) return false;
  const ownState = group.ownership;
  if ((ownState !== 'starting' && ownState !== 'running') || !isLinkOneWay(state)) return false;
  const { key: own, rivals: exclusiveKeys = [] } = group.configuration;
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
    // One after the other, together with what rests on them (stop-order.ts).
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
  if (!group.takenUnfenced) announceAddresses(state, [group]);
  if (group.configuration.resources.every(isAddress)) return;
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

/** Since when the two went separate ways; a peer that only did not hear us was never silent here. */
function contactLostUs({ peer, nowUs }: NodeState): number {
  return peer.silentSinceUs > 0 ? Math.min(peer.silentSinceUs, nowUs) : (peer.notReceivingSinceUs ?? nowUs);
}

/** The keeper's last act: everybody who learned the other node's hardware address learns ours. */
function endDispute(state: NodeState, group: GroupState, stillHeldByPeer: boolean): void {
  if (stillHeldByPeer) return;
  group.disputedSinceUs = undefined;
  // A peer that has not read our claim has not given way to it: it may start the group again at any time.
  const isActiveHere = group.ownership === 'starting' || group.ownership === 'running';
  if (!isActiveHere || isHeartbeat3Peer(state) || peerHasAcknowledgedHold(state, group)) group.takenUnfenced = false;
  const fields = {
    group: group.configuration.key,
    keeper: group.ownership === 'running' ? state.options.self : state.options.peer,
  };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'split-healed', fields } });
  announceAddresses(state, [group]);
}

/** Both claim a group, and the peer has not said that it took us for dead. It will not yield, so we do. */
export function mustYieldToHeartbeat({ peer, nowUs }: NodeState): boolean {
  return peer.returnedUs === undefined || nowUs - peer.returnedUs >= declarationGraceMs * usPerMs;
}
