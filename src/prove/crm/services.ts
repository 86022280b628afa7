/**
 * Defines what counts as served, and as running twice, when `pairbeat prove` simulates a CIB. Clients need whatever ran
 * before the failure. A clone may run on both nodes and is served if one instance runs; a promotable clone is served by
 * its Promoted role. `truth` is what really runs, as opposed to what the nodes report.
 */
import { type CrmResource, crmResource } from '../../core/config/crm-configuration.ts';
import type { Machine } from '../../simulator/world/machine.ts';
import type { World } from '../../simulator/world/world.ts';
import { isAvailable, type Services } from '../measure.ts';
import { isPing } from './missing-constraints.ts';

export const resourcesOf = ({ setup }: World): readonly CrmResource[] => setup.daemonSettings![0]!.crm!.resources;

export const runsOn = ({ truth }: World, { index }: Machine, key: string): boolean =>
  truth.find(index, key) !== undefined;

/** Returns whether the resource runs there, and is neither starting nor stopping. */
export const isReadyOn = (world: World, machine: Machine, key: string): boolean =>
  runsOn(world, machine, key) && machine.host?.isChanging(key) !== true;

export const runsAnywhere = (world: World, key: string): boolean =>
  world.machines.some((machine) => runsOn(world, machine, key));

/** Call this when the pair has come up. */
export function servicesOf(booted: World): Services {
  const resources = resourcesOf(booted);
  const { crm } = booted.setup.daemonSettings![0]!;
  const running = resources.filter(({ id }) => runsAnywhere(booted, id));
  const needed = running.filter((each) => !isPing(each) && !running.some(({ roleOf }) => roleOf === each.id));
  const exclusive = resources.filter(({ isShared }) => isShared !== true);
  return {
    // A role comes first, because the node that serves the first key counts as the active one.
    keys: needed.toSorted((left, right) => rank(left) - rank(right)).map(({ id }) => id),
    serves: (world, machine, key) =>
      isAvailable(world, machine) &&
      !isCutOffAlone(world, machine) &&
      // In a globally unique clone, another instance may take the role over.
      (isReadyOn(world, machine, key) ||
        crmResource(crm, key)?.exclusiveWith?.some((other) => isReadyOn(world, machine, other)) === true),
    runningTwice: (world) =>
      exclusive
        .filter(
          ({ id, exclusiveWith = [] }) =>
            world.machines.every((machine) => runsOn(world, machine, id)) ||
            (exclusiveWith.some((other) => runsAnywhere(world, other)) && runsAnywhere(world, id)),
        )
        .map(({ id }) => id),
  };
}

const rank = ({ roleOf, isShared }: CrmResource): number => (isShared === true ? 2 : roleOf === undefined ? 1 : 0);

/** If neither node reaches the ping hosts, it is those hosts that have failed, and clients still get through. */
const isCutOffAlone = ({ network }: World, { index, other }: Machine): boolean =>
  !network.reachesOutside(index) && network.reachesOutside(other.index);
