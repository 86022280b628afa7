/** Marks of groups and clones: the moments that others can wait for, such as "all of them run". */
import { sortedBy } from '../cluster-state/attribute-sets.ts';
import type { Action, Clone, Group, OrderedAction, Reason, Resource } from '../model.ts';
import { promoted, started } from '../model.ts';
import { untouchableReason, withParents } from '../resource-queries.ts';
import { beginningOf, completionNames, completionOf, isStartOrPromote } from './endpoints.ts';
import {
  addDependency,
  addDependencyOnEach,
  addPseudoAction,
  type GraphBuilder,
  leavesOf,
  type PseudoActions,
} from './graph-builder.ts';

export function addPseudoActions(graph: GraphBuilder, resource: Group | Clone): PseudoActions {
  const why: Reason = { rule: resource.kind, by: resource.id };
  const [start, running] = bracket(graph, resource, 'start', why);
  const [stop, stopped] = bracket(graph, resource, 'stop', why);
  addDependency(graph, start, 'after', [stopped], why);
  let pseudoActions: PseudoActions = { start, running, stop, stopped };
  if (withParents(resource).some((each) => each.kind === 'clone' && each.promotable)) {
    const [promote, promoted] = bracket(graph, resource, 'promote', why);
    const [demote, demoted] = bracket(graph, resource, 'demote', why);
    pseudoActions = { ...pseudoActions, promote, promoted, demote, demoted };
    // Demote, stop, start, promote: each phase begins when the one before is over.
    addDependency(graph, promote, 'blocked-with', [start], why);
    addDependencyOnEach(graph, promote, 'after', [running, stopped, demoted], why);
    for (const later of [stop, start]) addDependency(graph, later, 'after', [demoted], why);
    if (resource.kind === 'clone') limitPromotions(graph, resource);
  }
  graph.pseudoActions.set(resource, pseudoActions);
  return pseudoActions;
}

/** An instance is promoted only after so many others are demoted that promoted-max holds; what is left alone never is. */
function limitPromotions(graph: GraphBuilder, clone: Clone): void {
  const holders = (each: Resource) => leavesOf(each).filter(({ active }) => active.some((at) => at.role === promoted));
  const chosen = sortedBy(partsFor(graph, clone, 'promote'), (each) => [holders(each).length === 0]);
  const others = clone.instances.filter((each) => holders(each).length > 0 && !chosen.includes(each));
  const kept = others.filter((each) => holders(each).some(untouchableReason));
  const demotions = others.flatMap((each) => (kept.includes(each) ? [] : completionOf(graph, each, 'demote')));
  let excess = kept.length + demotions.length - clone.promotedMax;
  for (const instance of chosen)
    if (++excess > 0 && others.length > 0)
      for (const action of beginningOf(graph, instance, 'promote'))
        addDependency(graph, action, 'requires', demotions, { rule: 'promoted-max', by: clone.id }, excess);
}

/** The members or instances that are to do it. Instances beyond clone-max are there only to be stopped. */
function partsFor(graph: GraphBuilder, resource: Group | Clone, task: OrderedAction): readonly Resource[] {
  const isSeated = (part: Resource): boolean =>
    leavesOf(part).some(
      (member) => graph.lifecycles.get(member)!.assignment.role >= (task === 'start' ? started : promoted),
    );
  if (resource.kind === 'group') return task === 'promote' ? resource.members.filter(isSeated) : resource.members;
  return isStartOrPromote(task) ? resource.instances.slice(0, resource.max).filter(isSeated) : resource.instances;
}

/**
 * Two marks around the same step of all parts. Both are passed when one of the parts takes it, the second one only when no part
 * is held back; but a clone counts as running, or as promoted, when one of its instances is.
 */
function bracket(graph: GraphBuilder, resource: Group | Clone, task: OrderedAction, why: Reason): [Action, Action] {
  const begin = addPseudoAction(graph, resource, task);
  const end = addPseudoAction(graph, resource, completionNames[task]);
  const parts = partsFor(graph, resource, task);
  const every = resource.kind === 'group' || !isStartOrPromote(task);
  for (const part of parts) {
    const actions = beginningOf(graph, part, task);
    for (const action of actions) addDependency(graph, action, 'requires', [begin], why);
    addDependencyOnEach(graph, end, every ? 'requires' : 'after', completionOf(graph, part, task), why);
    // An instance that cannot begin is no news of its clone.
    const able = actions.filter(({ impossible }) => every || impossible === undefined);
    // A part that has no place is no reason to begin, but the whole will not be complete without it.
    const placed = able.filter(({ task, node }) => task === 'pseudo' || node !== undefined);
    addDependency(graph, begin, 'triggered-by', placed, why);
    addDependency(graph, end, 'triggered-by', able, why);
  }
  const beginnings = parts.flatMap((part) => beginningOf(graph, part, task));
  if (!every) addDependency(graph, begin, 'blocked-with', beginnings, why);
  addDependency(graph, end, 'requires', [begin], why);
  // Without any part to do it the second mark is out of reach.
  const ends = parts.flatMap((part) => completionOf(graph, part, task));
  if (!every || (task === 'promote' && parts.length === 0))
    for (const kind of ['requires', 'if-blocked'] as const) addDependency(graph, end, kind, ends, why);
  return [begin, end];
}
