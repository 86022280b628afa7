/**
 * Tells which resources the cluster configuration leaves unmanaged in crm mode: by maintenance mode, node maintenance,
 * `maintenance=true` or `is-managed=false`. By S21 (unmanaged means untouched), such a resource keeps running when its
 * daemon stops, crashes or stalls. So the peer must not conclude from the daemon's end that the resource has stopped
 * (ownership/unmanaged-at-peer.ts).
 *
 * A node's guardian is a separate process that stops its resources if its daemon dies or hangs. A stall means that the
 * daemon did not run for longer than the deadtime. The gate is the check that every start passes; it demands evidence
 * that the peer does not run the group.
 */

import { derived } from '../../base/derived.ts';
import type { CrmConfiguration } from '../../config/crm-configuration.ts';
import { dependenciesOf } from '../../config/resources/dependencies.ts';
import type { InventoryEntry } from '../agents.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { findGroup } from './find-group.ts';
import type { GroupState } from './group-state.ts';

/**
 * Returns whether the CIB leaves the resource unmanaged. `traitsOf` selects the answers of the current mode, crm or
 * haresources, so that this code need not test the mode.
 */
export function isUnmanaged(state: NodeState, { key }: Pick<GroupState, 'key'>): boolean {
  return traitsOf(state).isUnmanaged(state, key);
}

/**
 * At boot, returns whether the resource is unmanaged, or was under the previous daemon. The two differ if the disk
 * could not store the commit that began the maintenance. `entries` are that daemon's records of the resource, which the
 * separate process that runs agents has kept.
 */
export function wasLeftRunning(state: NodeState, group: GroupState, entries: readonly InventoryEntry[]): boolean {
  return isUnmanaged(state, group) || traitsOf(state).wasLeftUnmanaged(entries);
}

/**
 * Returns whether the resource runs here or is being probed, and neither this daemon nor its guardian will stop it. A
 * probe is the check whether a resource already runs, so until it ends the resource may be running.
 */
export function staysRunning(state: NodeState, group: GroupState): boolean {
  return (
    (group.ownership === 'running' || group.probe !== undefined) &&
    (isUnmanaged(state, group) || isKeptForUnmanaged(state, group))
  );
}

/** Returns whether the resource runs here, or is being probed after it has run or been found here. */
export const isKnownToRun = ({ ownership, probe }: GroupState): boolean =>
  ownership === 'running' || (probe !== undefined && (probe.recorded || probe.running.length > 0));

/** Maps each managed resource to the unmanaged ones that depend on it. */
const unmanagedDependents = derived(({ resources, stopOrder }: CrmConfiguration): ReadonlyMap<string, string[]> => {
  const unmanaged = new Set(resources.flatMap(({ id, isUnmanaged }) => (isUnmanaged === true ? [id] : [])));
  const dependents = new Map<string, string[]>();
  if (unmanaged.size === resources.length) return dependents;
  for (const id of unmanaged)
    for (const key of dependenciesOf([id], stopOrder, 'anyNode').keys())
      if (!unmanaged.has(key)) dependents.set(key, [...(dependents.get(key) ?? []), id]);
  return dependents;
});

/** Returns whether a managed resource outlives the daemon, because an unmanaged one that runs here depends on it. */
function isKeptForUnmanaged(state: NodeState, { key }: { readonly key: string }): boolean {
  const { crm } = state.options;
  const dependents = crm && unmanagedDependents(crm).get(key);
  if (dependents === undefined) return false;
  const runs = (name: string): boolean => {
    const group = findGroup(state, name);
    return group !== undefined && isKnownToRun(group);
  };
  return runs(key) && dependents.some(runs);
}

/** Returns the managed resources that the guardian has to leave running. */
export function keptForUnmanaged(state: NodeState): string[] {
  const { crm } = state.options;
  const candidates = crm && unmanagedDependents(crm).keys();
  return [...(candidates ?? [])].filter((key) => isKeptForUnmanaged(state, { key }));
}

/** Returns whether the resource was removed from the CIB, and maintenance or `stop-orphan-resources=false` keeps it. */
export const isKeptAfterRemoval = ({ options }: NodeState, { wanted }: GroupState): boolean =>
  wanted === undefined && options.crm?.keepsRemoved === true;

/**
 * Returns whether a probe has found an unmanaged resource running that the gate cannot accept: the peer is absent, or
 * does not list the resource because it was deleted. The status and the scheduler treat it as running here.
 * `isReported` is set once the probe has its results and has found something, and `wanted` is `undefined` for a deleted
 * resource.
 */
export function runsUnconfirmed(state: NodeState, group: GroupState): boolean {
  const { probe } = group;
  if (probe?.isReported !== true || probe.running.length === 0) return false;
  if (!staysRunning(state, group)) return isKeptAfterRemoval(state, group);
  return state.peer.presence !== 'up' || group.wanted === undefined;
}
