/**
 * What has to be done to a running group so that it consists of other resources. Stops go from the right, starts from the
 * left, and only what must be is touched:
 *
 * - what is added is started in its place, what is taken out is stopped;
 * - a service that comes or goes has its reasons to stand where it stands: the services to the right of it are stopped
 *   before and started after it. An address comes and goes by itself, and is never restarted for a neighbour's sake;
 * - another order alone stops nothing. It counts from the next stop or start on.
 */
import { mapNonEmpty } from '../../base/non-empty.ts';
import type { ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import { isAddress } from './addresses.ts';
import { sameResource } from './change.ts';
import type { GroupChange } from './group-machine.ts';

export interface ChangePlan extends Omit<GroupChange, 'size'> {
  /** The list while the change lasts: what comes and what goes; the indexes of the change count in it. */
  readonly merged: ResourceList;
}

/** `undefined`: nothing is to be stopped or started. */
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

/** The wanted order; what goes stays behind the neighbour that it had. What both have is what runs already. */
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

const includesResource = (list: readonly ResourceConfiguration[], resource: ResourceConfiguration): boolean =>
  list.some((other) => sameResource(other, resource));
