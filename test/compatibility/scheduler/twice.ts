/**
 * Checks a decision against the promise never to run a resource twice, by counting the active instances at each action.
 */
import type { Action, Decision, Node, Primitive, Resource } from '../../../src/core/scheduler/model.ts';
import { enclosingClone, needsFencing, primitivesOf } from '../../../src/core/scheduler/resource-queries.ts';

/**
 * Returns a line for each action that could run or promote a resource too often, in any order that the transition
 * allows.
 */
export function excessesOf(decision: Decision): string[] {
  return decision.transition.flatMap((step) => {
    const { task, resource, node, implied, key } = step;
    if (resource?.kind !== 'primitive' || node === undefined || implied) return [];
    if (task !== 'start' && task !== 'promote') return [];
    const over = stepsBefore(decision, step);
    const role = task === 'start' ? 1 : 2;
    const places = (primitive: Primitive): Node[] => placesOf(primitive, role, over, decision);
    if (places(resource).includes(node)) return [];
    if (places(resource).length > 0) return [`${key}: also on ${places(resource)[0]?.name}`];
    const clone = enclosingClone(resource);
    if (clone === undefined) return [];
    const isUp = (instance: Resource): boolean => primitivesOf(instance).some((each) => places(each).length > 0);
    const own = clone.instances.find((each) => primitivesOf(each).includes(resource)) as Resource;
    // An instance that restarts or moves does not add to the number of running instances.
    if (task === 'start' && primitivesOf(own).some(({ active }) => active.length > 0)) return [];
    const rises = (instance: Resource): boolean =>
      decision.transition.some(
        (each) => each.task === task && !each.implied && primitivesOf(instance).includes(each.resource as Primitive),
      );
    const others = clone.instances.filter((each) => each !== own && (isUp(each) || rises(each)));
    const most = task === 'start' ? clone.max : clone.promotedMax;
    return isUp(own) || others.length < most ? [] : [`${key}: beside ${others.map(({ id }) => id).join(', ')}`];
  });
}

/** Returns all actions that are certain to be complete when this one begins. */
function stepsBefore({ after }: Decision, step: Action): Action[] {
  const over = new Set(after.get(step));
  for (const each of over) for (const earlier of after.get(each) ?? []) over.add(earlier);
  return [...over];
}

/**
 * Returns the nodes where the primitive still has this role or a higher one. A fenced node does not count for a
 * resource that requires no fencing.
 */
function placesOf(primitive: Primitive, role: number, over: readonly Action[], { cluster }: Decision): Node[] {
  const ends = role === 1 ? ['stop'] : ['stop', 'demote'];
  return primitive.active
    .filter((activity) => activity.role >= role)
    .map(({ node }) => node)
    .filter((node) => !(cluster.options.fencing && node.unclean && !needsFencing(primitive.options)))
    .filter(
      (node) => !over.some((each) => each.node === node && each.resource === primitive && ends.includes(each.task)),
    )
    .filter((node) => !over.some((each) => each.node === node && each.task === 'fence' && node.fence !== undefined));
}
