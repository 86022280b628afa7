/**
 * Orders the stops that happen without a plan of the scheduler in crm mode: after a stall, a split brain or a probe,
 * and for removed resources. The order is the same as the guardian's, by S10 (order): dependents stop before the
 * resources that they depend on, and a role before its instance. known-stop-order.ts selects the table that
 * holds it. In haresources mode groups are independent, and nothing here applies.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - The event `suspect` marks a group as possibly running, so that it gets stopped.
 * - The state `unknown` means that the group may run. It is about to be stopped, unless a `probe` is still deciding on
 *   it.
 * - In the table, `after` lists the resources that must stop before this one, and `dependsOn` those that must run on
 *   the same node.
 * - `heldStoppingBefore(key, set)` returns the resources in the set that must stop before `key`.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - `group.unmanaged` is set by the command `pairbeat unmanage`, whereas `isUnmanaged` tests whether the CIB leaves the
 *   resource unmanaged.
 */

import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { findGroup } from './find-group.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { isSkippedHere } from './withheld.ts';

/** Marks for stopping every running resource that depends on one which is about to be stopped. */
export function stopDependents(state: NodeState): void {
  const { groups } = state;
  if (!traitsOf(state).hasStopOrder(state)) return;
  const awaitsStop = ({ ownership, probe }: GroupState): boolean => ownership === 'unknown' && probe === undefined;
  const stopping = new Set<string>(groups.filter(awaitsStop).map(({ key }) => key));
  if (stopping.size === 0) return;
  const isUp = (group: GroupState): boolean =>
    group.ownership === 'running' && group.unmanaged === undefined && !isUnmanaged(state, group);
  const held = new Set<string>(groups.filter(isUp).map(({ key }) => key));
  // The loop also visits the keys that it adds, so indirect dependents are included.
  for (const key of stopping)
    for (const dependent of heldStoppingBefore(key, held, knownStopOrder(state))) stopping.add(dependent);
  for (const group of groups)
    if (isUp(group) && stopping.has(group.key)) sendToGroup(state, group, { type: 'suspect' });
}

/**
 * Returns the state of the resources that a probed group depends on: `satisfied` if they all run on this node,
 * `undecided` while one is being probed or started, or else the first missing one. Of two resources that depend on each
 * other, neither waits.
 */
export function dependencyStatus(state: NodeState, { key }: GroupState): DependencyStatus {
  const table = state.options.crm?.stopOrder;
  let status: 'satisfied' | 'undecided' = 'satisfied';
  for (const name of table?.[key]?.dependsOn ?? []) {
    // A base that must itself stop before this group depends on it in turn, and is skipped.
    const base = findGroup(state, name);
    if (
      base === undefined ||
      base.ownership === 'running' ||
      isSkippedHere(state, base) ||
      heldStoppingBefore(key, new Set([name]), table).length > 0
    )
      continue;
    const isUndecided = base.ownership === 'starting' || (base.ownership === 'unknown' && base.probe !== undefined);
    if (!isUndecided) return { missing: name };
    status = 'undecided';
  }
  return status;
}

export type DependencyStatus = 'satisfied' | 'undecided' | { readonly missing: string };

const noGroups: ReadonlySet<string> = new Set();

/**
 * Returns the keys of the groups that must wait for another group to stop. A running group, or one whose stop failed,
 * is not waited for.
 */
export function waitingToStop(state: NodeState): ReadonlySet<string> {
  if (!traitsOf(state).hasStopOrder(state)) return noGroups;
  // A resource that is probed as unmanaged usually keeps running, so nothing waits for it.
  const isAboutToStop = ({ ownership, probe }: GroupState): boolean =>
    (ownership === 'unknown' && probe?.wasUnmanaged !== true) || ownership === 'stopping';
  return waitingAmong(state, state.groups.filter(isAboutToStop));
}

/** Returns the keys of those in `stopping` that must wait for another of them, or for one in `stoppingAtPeer`. */
export function waitingAmong(
  state: NodeState,
  stopping: readonly GroupState[],
  stoppingAtPeer: readonly string[] = [],
): ReadonlySet<string> {
  if (!traitsOf(state).hasStopOrder(state) || stopping.length + stoppingAtPeer.length < 2) return noGroups;
  const stopOrder = knownStopOrder(state);
  const isUnordered = ({ key, configuration: { roleOf } }: GroupState): boolean =>
    roleOf === undefined && (stopOrder?.[key]?.after.length ?? 0) === 0;
  if (stopping.every(isUnordered)) return noGroups;
  // An instance always waits for its role, whatever the table says.
  const waiting = new Set<string>(stopping.flatMap(({ configuration: { roleOf } }) => roleOf ?? []));
  // The keys are sorted so that both nodes begin with the same one if the orders form a cycle.
  const keys = new Set<string>([...stopping.map(({ key }) => key), ...stoppingAtPeer].sort());
  const earlier = new Set<string>();
  for (const key of inStopOrder(keys, stopOrder)) {
    // In a cycle the first one waits for nothing.
    if (heldStoppingBefore(key, keys, stopOrder).some((dependent) => earlier.has(dependent))) waiting.add(key);
    earlier.add(key);
  }
  return waiting;
}
