/**
 * Works out what a reload would do to each group: which groups are new, removed or changed, and which of their
 * resources would be stopped, restarted or started. The result is shown to the user. This file changes nothing itself.
 *
 * A group is a line of haresources, or one resource or promoted role in crm mode. Its key is its name. `group.wanted`
 * is a definition from an earlier reload that has not been applied yet. `merged` lists the old and the new resources
 * together, and `stops` and `starts` are positions in it. `goesOn` marks a removed group that keeps running until the
 * peer has reloaded too.
 */

import type { GroupConfiguration, ResourceConfiguration } from '../../core/config/configuration.ts';
import type { Engine } from '../../core/engine.ts';
import { planChange } from '../../core/node/groups/change-plan.ts';
import { activeResources } from '../../core/node/groups/group-state.ts';
import { runsUntilPeerReloads } from '../../core/node/groups/renaming/identity.ts';
import { isHeld } from '../../core/node/ownership/ownership-state.ts';
import type { GroupPlanReport } from '../../protocol/schemas.ts';

/** `wanted` lists the groups of the new configuration. Groups that would stay as they are get no entry. */
export function groupPlan({ node }: Engine, wanted: readonly GroupConfiguration[]): GroupPlanReport[] {
  const plans: GroupPlanReport[] = [];
  for (const group of node.groups) {
    const { key } = group.configuration;
    // The list is empty for a group that must still wait because its resources may run in another group.
    const resources = activeResources(group);
    const next = wanted.find((candidate) => candidate.key === key);
    // A group is held if it runs, or may be running, on this node.
    const runs = isHeld(group.ownership);
    // `planChange` returns undefined if no resource is added or removed.
    const plan = next === undefined ? undefined : planChange(resources, next.resources);
    if (next === undefined) {
      // While the peer is up, a group whose resources continue under another key keeps running. Without a peer, it
      // changes at once.
      if (node.peer.presence === 'up' && runsUntilPeerReloads(node, group, wanted))
        plans.push({ ...empty(key, true), change: 'removed', goesOn: true });
      // A group that an earlier reload has removed, and that does not run here, is not reported again.
      else if (runs || group.wanted !== undefined)
        plans.push({ ...empty(key, runs), change: 'removed', stops: runs ? resources.map(written).reverse() : [] });
    } else if (plan !== undefined) plans.push({ ...changeOf(key, plan), runsHere: runs, change: 'changed' });
  }
  for (const { key, resources } of wanted)
    if (!node.groups.some((group) => group.configuration.key === key))
      plans.push({ ...empty(key, false), change: 'new', starts: resources.map(written) });
  return plans;
}

function changeOf(
  group: string,
  plan: NonNullable<ReturnType<typeof planChange>>,
): Omit<GroupPlanReport, 'change' | 'runsHere'> {
  const resourceAt = (at: number): string => plan.merged[at]!.written;
  // A resource that is both stopped and started is a restart. Stops run in reverse, so the restarts are turned back
  // into start order below.
  const restarts = plan.stops.filter((at) => plan.starts.includes(at));
  return {
    group,
    stops: plan.stops.filter((at) => !restarts.includes(at)).map(resourceAt),
    restarts: restarts.toReversed().map(resourceAt),
    starts: plan.starts.filter((at) => !restarts.includes(at)).map(resourceAt),
  };
}

const empty = (group: string, runsHere: boolean): Omit<GroupPlanReport, 'change'> => ({
  group,
  runsHere,
  stops: [],
  restarts: [],
  starts: [],
});

/** Returns the resource as the configuration spells it, such as `IPaddr::10.0.0.1`. */
const written = (resource: ResourceConfiguration): string => resource.written;
