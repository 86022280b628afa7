/**
 * Checks before a reload or restart that every new resource could start on this machine. Otherwise a misspelt script
 * name or a missing device would stop running resources in favour of one that cannot start, so the whole request is
 * refused. Resources that are already configured are not checked, and keep running even if their script has
 * disappeared.
 */
import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import { sameResource } from '../../core/node/groups/change.ts';
import { resourceId } from '../../core/node/groups/resource-lists.ts';
import type { NodeState } from '../../core/node/state.ts';

/**
 * A resource that could not start. `resource` is its text in the configuration, and `group` is the name of its group.
 */
export interface Obstacle {
  readonly group: string;
  readonly resource: string;
  readonly reason: string;
}

/**
 * Returns why a resource could not start, or undefined. `isHeldHere` is true if the address belongs to a configured
 * group, so that its presence on this machine is expected.
 */
export type StartCheck = (resource: ResourceConfiguration, isHeldHere: boolean) => Promise<string | undefined>;

/** Returns the first obstacle in `wanted`, the groups of the new configuration. `groups` are the present ones. */
export async function findObstacle(
  { groups }: Pick<NodeState, 'groups'>,
  wanted: readonly GroupConfiguration[],
  whyCannotStart: StartCheck,
): Promise<Obstacle | undefined> {
  // `group.wanted` is a definition from an earlier reload that has not been applied yet.
  const known = groups.flatMap((group) => [...group.configuration.resources, ...(group.wanted?.resources ?? [])]);
  for (const { key, resources } of wanted)
    for (const resource of resources) {
      if (known.some((other) => sameResource(other, resource))) continue;
      // `sameResource` compares all arguments, while an address keeps its `resourceId` if only its mask or device
      // changes.
      const isHeldHere = known.some((other) => resourceId(other) === resourceId(resource));
      const reason = await whyCannotStart(resource, isHeldHere);
      if (reason !== undefined) return { group: key, resource: resource.written, reason };
    }
  return undefined;
}
