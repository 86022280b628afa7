/**
 * What the configuration does not name any more is stopped; that needs nobody's permission. In crm mode what rests on it by the
 * configuration that named both goes first, on whichever node it is.
 */

import type { StopOrderTable } from '../../config/resources/stop-order.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import type { GroupState } from './group-state.ts';
import { applyRenames, isBeingRenamed, runsUntilPeerReloads } from './renaming/identity.ts';
import { stopRoleFirst } from './roles.ts';
import { waitingAmong } from './stop-order.ts';

export function settleRemoved(state: NodeState): void {
  if (state.groups.every(({ wanted }) => wanted !== undefined)) return;
  applyRenames(state);
  if (state.options.crm?.keepsRemoved === true) return;
  const removed = state.groups.filter((group) => {
    if (group.wanted !== undefined) return false;
    group.awaitsPeerReload = runsUntilPeerReloads(state, group, state.options.groups);
    return !group.awaitsPeerReload;
  });
  const waiting = waitingAmong(state, removed.filter(canStop), removedAtPeer(state));
  for (const group of removed) if (!waiting.has(group.key)) stopRemoved(state, group);
}

const canStop = ({ ownership, unmanaged }: GroupState): boolean =>
  isHeld(ownership) && ownership !== 'stopFailed' && unmanaged === undefined;

/** It has not read that they are gone, or is stopping them. */
function removedAtPeer(state: NodeState): string[] {
  const { peer, groups } = state;
  if (!traitsOf(state).hasStopOrder(state) || peer.presence !== 'up' || !peer.fresh) return [];
  const configuredKeys = new Set<string>(groups.flatMap(({ key, wanted }) => (wanted === undefined ? [] : [key])));
  return (peer.report?.groups ?? []).flatMap(({ key, ownership, unmanaged }) =>
    isHeld(ownership) && ownership !== 'stopFailed' && unmanaged !== true && !configuredKeys.has(key) ? [key] : [],
  );
}

function stopRemoved(state: NodeState, group: GroupState): void {
  const ownership = group.ownership;
  if ((ownership !== 'running' && ownership !== 'starting') || group.unmanaged !== undefined) return;
  // Once all of it runs, and there is a host to tell, it goes on under its new name.
  if (isBeingRenamed(state, group)) return;
  // What was sent here while it ran is refused until the other node has read that.
  stopRoleFirst(state, group, group.isArriving === true ? 'failed' : 'stopped');
  if (group.ownership === ownership) return;
  const fields = { group: group.configuration.key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-removed', fields } });
}

/** A daemon before this one may have been killed while it stopped something, and its host knows in which order. */
export function adoptStopOrder(state: NodeState, former: StopOrderTable | undefined): void {
  if (former === undefined) return;
  state.formerOrder = former;
  traitsOf(state).stopOrderAdopted(state);
}
