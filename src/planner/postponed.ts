/**
 * Lets a plan be made while actions are in progress. The scheduler sees a resource that is starting or stopping as
 * active, and one that is being probed as stopped. Everything that could rest on that assumption is then left out of
 * the plan. A group or clone is postponed as a whole, which keeps its notifications complete.
 */

import { infinity } from '../core/cib/values.ts';
import { instanceOf } from '../core/config/crm-configuration.ts';
import type { CrmQuestion } from '../core/node/crm-plan.ts';
import { append } from '../core/scheduler/collections.ts';
import type { Action, Decision, Resource } from '../core/scheduler/model.ts';
import { topLevelOf } from '../core/scheduler/resource-queries.ts';
import { primitiveFor, resourceKeyOf } from './resource-keys.ts';

export function withAssumedStates(question: CrmQuestion): CrmQuestion {
  const nodes = question.nodes.map((node) => {
    const resources = { ...node.resources };
    for (const { task, resource, node: name } of question.inProgress ?? [])
      if (name === node.name && resources[resource] === 'changing')
        resources[resource] = task === 'probe' ? 'stopped' : 'running';
    return { ...node, resources };
  });
  return { ...question, nodes };
}

type Part = Resource | Action;

/** Returns the keys of the resources that must wait, and the transition without their actions. */
export function postpone(
  { cluster, transition, after }: Decision,
  { inProgress, postponed = [] }: CrmQuestion,
): { readonly keys: readonly string[]; readonly transition: readonly Action[] } {
  if (inProgress === undefined) return { keys: [], transition };
  const [needed, followers] = [new Map<Part, Part[]>(), new Map<Part, Part[]>()];
  const link = (first: Resource, then: Resource): void => {
    append(needed, topLevelOf(then), topLevelOf(first));
    append(followers, topLevelOf(first), topLevelOf(then));
  };
  for (const { first, then, kind, reverse } of cluster.orders)
    for (const one of first) {
      if (!reverse) link(one, then);
      if (kind === 'serialize') link(then, one);
    }
  for (const { primary, dependent, score } of cluster.colocations)
    if (Math.abs(score) >= infinity) link(primary, dependent);
  const partOf = (action: Action): Part => (action.resource === undefined ? action : topLevelOf(action.resource));
  for (const [action, earlier] of after) for (const one of earlier) append(followers, partOf(one), partOf(action));

  const partsNamed = (key: string): Part[] => [primitiveFor(cluster, instanceOf(key)) ?? []].flat().map(topLevelOf);
  // It is not known where such a resource runs, so what it needs must not move either.
  const unlocated = inProgress.flatMap(({ task, resource }) =>
    task === 'probe' || task === 'migrate' ? resource : [],
  );
  const busy = [...inProgress.map(({ resource }) => resource), ...postponed].flatMap(partsNamed);
  // The daemon stops removed resources itself, in an order that the scheduler no longer knows.
  const removed = cluster.resources.filter((resource) => resource.removed);
  const waiting = reachable([...busy, ...removed, ...reachable(unlocated.flatMap(partsNamed), needed)], followers);
  return {
    keys: cluster.primitives.filter((primitive) => waiting.has(topLevelOf(primitive))).map(resourceKeyOf),
    transition: transition.filter((action) => !waiting.has(partOf(action))),
  };
}

function reachable(starts: readonly Part[], edges: ReadonlyMap<Part, readonly Part[]>): ReadonlySet<Part> {
  const found = new Set(starts);
  // The loop also visits the parts that it adds.
  for (const part of found) for (const next of edges.get(part) ?? []) found.add(next);
  return found;
}
