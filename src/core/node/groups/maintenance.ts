/**
 * Tells which resources the cluster configuration leaves unmanaged: maintenance mode, node maintenance, `maintenance=true` or
 * `is-managed=false`. Such a resource keeps running when its daemon stops, crashes or stalls (S21), so the peer must not conclude
 * from any of these that it has stopped (core/node/ownership/unmanaged-at-peer.ts).
 */

import type { InventoryEntry } from '../agents.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import type { GroupState } from './group-state.ts';

/** Until the configuration is known, the table that the previous daemon gave to the agent host applies. */
export function isUnmanaged(state: NodeState, { key }: Pick<GroupState, 'key'>): boolean {
  return traitsOf(state).isUnmanaged(state, key);
}

/**
 * At the start of a daemon: the resource is unmanaged, or was under the previous daemon. The two differ if the disk could not store the
 * commit that began the maintenance.
 */
export function wasLeftRunning(state: NodeState, group: GroupState, entries: readonly InventoryEntry[]): boolean {
  return isUnmanaged(state, group) || traitsOf(state).wasLeftUnmanaged(entries);
}

/** The resource runs here or is being probed, and neither this daemon nor its guardian will stop it. */
export function staysRunning(state: NodeState, group: GroupState): boolean {
  return (group.ownership === 'running' || group.probe !== undefined) && isUnmanaged(state, group);
}

/**
 * A probe has found an unmanaged resource running, and the gate cannot accept it: the peer is absent, or does not list the
 * resource because it was deleted. For status and the scheduler it runs here.
 */
export function runsUnconfirmed(state: NodeState, group: GroupState): boolean {
  const { probe } = group;
  if (probe?.isReported !== true || probe.running.length === 0 || !isUnmanaged(state, group)) return false;
  return state.peer.presence !== 'up' || group.wanted === undefined;
}
