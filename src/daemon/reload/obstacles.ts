/**
 * Whether what haresources names from now on could start on this machine at all. A typing mistake in the name of a service,
 * or an address on a device that is not there, would stop what runs for something that never can: such a reload is
 * refused as a whole. What is in force already is not asked about: it goes on, whatever has become of its script.
 */
import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import { sameResource } from '../../core/node/groups/change.ts';
import { resourceId } from '../../core/node/groups/resource-lists.ts';
import type { NodeState } from '../../core/node/state.ts';

export interface Obstacle {
  readonly group: string;
  readonly resource: string;
  readonly reason: string;
}

/** `isHeldHere`: this machine has the address because a group of this node has put it there. */
export type StartCheck = (resource: ResourceConfiguration, isHeldHere: boolean) => Promise<string | undefined>;

export async function findObstacle(
  { groups }: Pick<NodeState, 'groups'>,
  wanted: readonly GroupConfiguration[],
  whyCannotStart: StartCheck,
): Promise<Obstacle | undefined> {
  const known = groups.flatMap((group) => [...group.configuration.resources, ...(group.wanted?.resources ?? [])]);
  for (const { key, resources } of wanted)
    for (const resource of resources) {
      if (known.some((other) => sameResource(other, resource))) continue;
      const isHeldHere = known.some((other) => resourceId(other) === resourceId(resource));
      const reason = await whyCannotStart(resource, isHeldHere);
      if (reason !== undefined) return { group: key, resource: resource.written, reason };
    }
  return undefined;
}
