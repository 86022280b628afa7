/**
 * Checks before a reload or restart that every new resource could start on this machine. Otherwise a misspelt script
 * name or a missing device would stop running resources in favour of one that cannot start, so the whole request is
 * refused. Resources that are already configured are not checked, and keep running even if their script has
 * disappeared.
 *
 * It also checks that the node does not give up a witness on which its peer may rely.
 */

import type { Configuration, GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import { witnessLine } from '../../core/config/runtime/witness.ts';
import type { LeaseRecord } from '../../core/lease/record.ts';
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

/**
 * Returns whether `after` removes or changes the witness while the peer may be running out of contact. Such a peer could
 * take the vote at the former witness, and start what this node runs.
 */
export function dropsWitnessTooEarly(
  { peer, fencing }: Pick<NodeState, 'peer' | 'fencing'>,
  record: Pick<LeaseRecord, 'bound' | 'holdsCession'>,
  { witness: before }: Pick<Configuration, 'witness'>,
  { witness: after }: Pick<Configuration, 'witness'>,
): boolean {
  if (before === undefined || (after !== undefined && witnessLine(after) === witnessLine(before))) return false;
  if (peer.presence === 'up' || fencing.proof?.by === 'operator') return false;
  // A peer that has left or was fenced may boot again and ask the witness, unless it has ceded its vote.
  const isGone = peer.presence === 'left' || fencing.proof !== undefined;
  return !isGone || (record.bound !== undefined && !record.holdsCession);
}
