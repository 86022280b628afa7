/**
 * Computes the stops and starts that turn a running group into one with a different list of resources, after a reload
 * of haresources. reconfigure.ts passes the result to the group's state machine. Stops run from right to left, then
 * starts from left to right, and as little as possible is touched:
 *
 * - An added resource is started at its position, and a removed one is stopped.
 * - If a service (any resource but an address) is added or removed, the services to its right may depend on it. They
 *   are stopped before the change and started after it.
 * - Adding or removing an address restarts nothing, and an address is never restarted because of a neighbour.
 * - A change of order alone stops nothing. The new order applies from the next stop or start.
 */

import { mapNonEmpty } from '../../base/non-empty.ts';
import type { ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import { sameResource } from './change.ts';
import type { GroupChange } from './group-machine.ts';
import { isAddress } from './is-address.ts';

/** `size`, the number of resources during the change, is left out because it is the length of `merged`. */
export interface ChangePlan extends Omit<GroupChange, 'size'> {
  /**
   * The list that applies during the change, with both the added and the removed resources. The inherited fields are
   * indexes into it: `stops`, `starts`, and `optional`, which lists the added resources. If one of those fails to
   * start, the group keeps running without it.
   */
  readonly merged: ResourceList;
}

/** Returns the plan, or `undefined` if nothing has to be stopped or started. */
export function planChange(current: readonly ResourceConfiguration[], wanted: ResourceList): ChangePlan | undefined {
  const isRemoved = (resource: ResourceConfiguration): boolean => !includesResource(wanted, resource);
  const isAdded = (resource: ResourceConfiguration): boolean => !includesResource(current, resource);
  if (!current.some(isRemoved) && !wanted.some(isAdded)) return undefined;
  const merged = mergeLists(current, wanted);
  const firstChangedService = merged.findIndex(
    (resource) => !isAddress(resource) && (isRemoved(resource) || isAdded(resource)),
  );
  const restarts = (index: number): boolean =>
    firstChangedService >= 0 && index > firstChangedService && !isAddress(merged[index]!);
  const indexes = merged.map((_, index) => index);
  return {
    merged,
    stops: indexes
      .filter((index) => isRemoved(merged[index]!) || (!isAdded(merged[index]!) && restarts(index)))
      .reverse(),
    starts: indexes.filter((index) => isAdded(merged[index]!) || (!isRemoved(merged[index]!) && restarts(index))),
    optional: indexes.filter((index) => isAdded(merged[index]!)),
  };
}

/**
 * Returns the wanted list with each removed resource inserted after its former left neighbour. For a resource in both
 * lists, the object of the running one is kept.
 */
function mergeLists(current: readonly ResourceConfiguration[], wanted: ResourceList): ResourceList {
  const merged: [ResourceConfiguration, ...ResourceConfiguration[]] = [
    ...mapNonEmpty(wanted, (resource) => current.find((other) => sameResource(other, resource)) ?? resource),
  ];
  for (const [index, resource] of current.entries()) {
    if (includesResource(wanted, resource)) continue;
    const neighbour = index === 0 ? -1 : merged.indexOf(current[index - 1]!);
    merged.splice(neighbour + 1, 0, resource);
  }
  return merged;
}

/** Resources are compared by agent and arguments, so `10.0.0.1` and `IPaddr::10.0.0.1` are the same. */
const includesResource = (list: readonly ResourceConfiguration[], resource: ResourceConfiguration): boolean =>
  list.some((other) => sameResource(other, resource));
