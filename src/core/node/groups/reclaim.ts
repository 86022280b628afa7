/**
 * Draws the clients back to a group that the peer may have run too. Once the peer has given it up, the addresses are
 * announced, and `reclaimedUs` has the daemon repeat the notify scripts.
 *
 * A split brain can end before this node sees it, for example if the peer yields behind a one-way link or restarts. So
 * without fencing, every silence of the peer counts.
 */
import { arm, disarm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { addressResourceOf } from '../../network/view.ts';
import type { Operation } from '../agents.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { isHeartbeat3Peer, type NodeState, needsProof } from '../state.ts';
import { addressIndexes, announceAddresses } from './addresses.ts';
import { operationFor } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { knowsPeerLists } from './reservations.ts';
import { competingPeerStatement, peerHasAcknowledgedHold } from './split-brain.ts';

export const silentPeerTimer = 'announce while the peer is silent';
const silentPeerIntervalUs = 5 * usPerSecond;
/** After this time, only `announce_interval` applies. */
const silentPeerLimitUs = 600 * usPerSecond;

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
  const repeats =
    maySplit && state.options.announceIntervalMs > 0 && state.nowUs < peer.silentSinceUs + silentPeerLimitUs;
  if (!repeats) disarm(state.timers, silentPeerTimer);
  else if (!state.timers.armed.has(silentPeerTimer))
    arm(state.timers, silentPeerTimer, state.nowUs + silentPeerIntervalUs);
}

/**
 * A silent peer may have announced an address, and then have yielded or died unheard. The announcements are `careful`,
 * so that clients do not alternate between two nodes that both have the address.
 */
export function announceUncontested(state: NodeState): void {
  for (const group of state.groups) {
    if (group.rivalry === undefined || group.ownership !== 'running') continue;
    const builtIn = addressIndexes(group).map((index) => operationFor(state, group, index, 'announce'));
    for (const operation of [...builtIn, ...installedAgentAnnouncements(state, group)])
      state.effects.push({ type: 'operation', operation: { ...operation, careful: true } });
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
  for (const operation of installedAgentAnnouncements(state, group))
    state.effects.push({ type: 'operation', operation });
}

/** An installed agent has no such action, so the built-in one announces its address. */
function installedAgentAnnouncements(state: NodeState, group: GroupState): Operation<'announce'>[] {
  const watched = crmResource(state.options.crm, group.key)?.watchedAddress;
  if (watched === undefined) return [];
  return [{ ...operationFor(state, group, 0, 'announce'), resource: addressResourceOf(watched) }];
}
