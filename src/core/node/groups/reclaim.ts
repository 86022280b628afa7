/**
 * Draws the clients back to a group that the peer may have run too. Once the peer has given it up, the addresses are
 * announced, and `reclaimedUs` has the daemon repeat the notify scripts.
 *
 * A split brain can end before this node sees it, for example if the peer yields behind a one-way link or restarts. So
 * without fencing, every silence of the peer counts.
 */
import { crmResource } from '../../config/crm-configuration.ts';
import { addressResourceOf } from '../../network/view.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isHeartbeat3Peer, type NodeState, needsProof } from '../state.ts';
import { announceAddresses } from './addresses.ts';
import { operationFor } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { knowsPeerLists } from './reservations.ts';
import { competingPeerStatement, peerHasAcknowledgedHold } from './split-brain.ts';

export function settleReclaims(state: NodeState): void {
  if (state.options.afterSplit === undefined) return;
  const { peer } = state;
  // A report of the peer's guardian shows that the daemon has failed, and not the network.
  const maySplit = peer.presence === 'silent' && peer.guardian?.certain !== true && !needsProof(state);
  for (const group of state.groups) {
    if (group.isShared || !isHeld(group.ownership)) {
      if (group.rivalry !== undefined) group.rivalry = undefined;
    } else if (group.disputedSinceUs !== undefined) group.rivalry = { kind: 'seen' };
    else if (group.rivalry !== undefined) settleRivalry(state, group, group.rivalry);
    else if (maySplit)
      group.rivalry = group.takenUnfenced ? { kind: 'takenFrom', generation: peer.generation } : { kind: 'possible' };
  }
}

function settleRivalry(state: NodeState, group: GroupState, rivalry: NonNullable<GroupState['rivalry']>): void {
  const { peer } = state;
  if (group.ownership !== 'running') return;
  if (peer.presence === 'silent' && rivalry.kind === 'seen') {
    // The peer may have died with the clients pointing at it, or may return with the group.
    group.rivalry = { kind: 'possible' };
    reclaim(state, group);
  } else if (hasPeerGivenUp(state, group)) {
    group.rivalry = undefined;
    // After an ordinary failover, this node was the last to start the group.
    if (rivalry.kind !== 'takenFrom' || rivalry.generation === peer.generation) reclaim(state, group);
  }
}

function hasPeerGivenUp(state: NodeState, group: GroupState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up') return peer.presence === 'left';
  if (!peer.fresh || peer.notReceivingSinceUs !== undefined || !knowsPeerLists(state)) return false;
  if (!isHeartbeat3Peer(state) && !peerHasAcknowledgedHold(state, group)) return false;
  return !isHeld(competingPeerStatement(state, group)?.ownership ?? 'stopped');
}

function reclaim(state: NodeState, group: GroupState): void {
  group.reclaimedUs = state.nowUs;
  const isAnnounced = state.effects.some(
    (effect) =>
      effect.type === 'operation' && effect.operation.action === 'announce' && effect.operation.group === group.key,
  );
  if (!isAnnounced) announceAddresses(state, [group]);
  for (const [index, { type }] of group.configuration.resources.entries())
    if (type === 'SendArp')
      state.effects.push({ type: 'operation', operation: operationFor(state, group, index, 'announce') });
  const watched = crmResource(state.options.crm, group.key)?.watchedAddress;
  if (watched === undefined) return;
  // An installed agent has no such action, so the built-in one announces its address.
  const operation = { ...operationFor(state, group, 0, 'announce'), resource: addressResourceOf(watched) };
  state.effects.push({ type: 'operation', operation });
}
