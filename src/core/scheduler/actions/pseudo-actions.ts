/**
 * Creates the pseudo-actions of a group or clone. A pseudo-action calls no agent. It marks the beginning or the
 * completion of a task for all members, so that a constraint can refer to the group or clone as a whole. For a group
 * `g` with members `a` and `b`:
 *
 *     g_start_0  ->  a_start_0, b_start_0  ->  g_running_0
 *
 * A resource that is ordered after `g` waits for `g_running_0`. The members' own actions must already be in the graph.
 *
 * A primitive is untouchable if it is unmanaged, in maintenance, or blocked by a failure. A dependency of action A on
 * action B reads as a sentence: A `after` B only orders them; A `requires` B orders them, and blocks A if B cannot run;
 * A `blocked-with` B blocks A if B cannot run, without ordering them; A `triggered-by` B makes A needed if B is needed;
 * A `if-blocked` B makes A needed if B cannot run.
 */

import { sortedBy } from '../collections.ts';
import {
  type Action,
  type Clone,
  type Group,
  type OrderedAction,
  type Primitive,
  promoted,
  type Reason,
  type Resource,
  started,
} from '../model.ts';
import { isPromotedNow, primitivesOf, untouchableReason, withParents } from '../resource-queries.ts';
import { beginningOf, completionNames, completionOf, isStartOrPromote } from './endpoints.ts';
import {
  addDependency,
  addDependencyOnEach,
  addPseudoAction,
  type GraphBuilder,
  type PseudoActions,
} from './graph-builder.ts';

export function addPseudoActions(graph: GraphBuilder, resource: Group | Clone): PseudoActions {
  const why: Reason = { rule: resource.kind, by: resource.id };
  const [start, running] = addPseudoPair(graph, resource, 'start', why);
  const [stop, stopped] = addPseudoPair(graph, resource, 'stop', why);
  addDependency(graph, start, 'after', [stopped], why);
  let pseudoActions: PseudoActions = { start, running, stop, stopped };
  if (withParents(resource).some((ancestor) => ancestor.kind === 'clone' && ancestor.promotable)) {
    const [promote, promoted] = addPseudoPair(graph, resource, 'promote', why);
    const [demote, demoted] = addPseudoPair(graph, resource, 'demote', why);
    pseudoActions = { ...pseudoActions, promote, promoted, demote, demoted };
    // The phases are demote, stop, start and promote. Each begins when the previous one is complete.
    addDependency(graph, promote, 'blocked-with', [start], why);
    addDependencyOnEach(graph, promote, 'after', [running, stopped, demoted], why);
    for (const later of [stop, start]) addDependency(graph, later, 'after', [demoted], why);
    if (resource.kind === 'clone') enforcePromotedMax(graph, resource);
  }
  graph.pseudoActions.set(resource, pseudoActions);
  return pseudoActions;
}

/**
 * Makes each promotion wait for enough demotions to respect `promoted-max`. An untouchable instance is never demoted.
 */
function enforcePromotedMax(graph: GraphBuilder, clone: Clone): void {
  const promotedMembers = (instance: Resource): Primitive[] => primitivesOf(instance).filter(isPromotedNow);
  // Instances that are already promoted come first, so that they need no demotion of another.
  const chosen = sortedBy(participantsIn(graph, clone, 'promote'), (instance) => [
    promotedMembers(instance).length === 0,
  ]);
  const replaced = clone.instances.filter(
    (instance) => promotedMembers(instance).length > 0 && !chosen.includes(instance),
  );
  if (replaced.length === 0) return;
  const untouchable = replaced.filter((instance) => promotedMembers(instance).some(untouchableReason));
  const demotions = replaced.flatMap((instance) =>
    untouchable.includes(instance) ? [] : completionOf(graph, instance, 'demote'),
  );

  // This is the excess over `promoted-max` if nothing were demoted, and each chosen instance adds one. It is passed to
  // `addDependency` as the minimum number of `demotions` that must be possible.
  let demotionsNeeded = untouchable.length + demotions.length - clone.promotedMax;
  for (const instance of chosen) {
    demotionsNeeded += 1;
    if (demotionsNeeded <= 0) continue;
    for (const promote of beginningOf(graph, instance, 'promote'))
      addDependency(graph, promote, 'requires', demotions, { rule: 'promoted-max', by: clone.id }, demotionsNeeded);
  }
}

/** Returns the members or instances that take part in `task`. Instances beyond `clone-max` only stop or are demoted. */
function participantsIn(graph: GraphBuilder, resource: Group | Clone, task: OrderedAction): readonly Resource[] {
  const neededRole = task === 'start' ? started : promoted;
  const isAssignedRole = (child: Resource): boolean =>
    primitivesOf(child).some((primitive) => graph.lifecycles.get(primitive)!.assignment.role >= neededRole);
  if (resource.kind === 'group') return task === 'promote' ? resource.members.filter(isAssignedRole) : resource.members;
  return isStartOrPromote(task) ? resource.instances.slice(0, resource.max).filter(isAssignedRole) : resource.instances;
}

/**
 * Adds the pseudo-actions before and after `task`. The action of any child triggers both. The completion is blocked if
 * the action of any child is blocked, except that one instance is enough for a clone to count as running or promoted.
 */
function addPseudoPair(
  graph: GraphBuilder,
  resource: Group | Clone,
  task: OrderedAction,
  why: Reason,
): [Action, Action] {
  const beginning = addPseudoAction(graph, resource, task);
  const completion = addPseudoAction(graph, resource, completionNames[task]);
  const children = participantsIn(graph, resource, task);
  const needsAllChildren = resource.kind === 'group' || !isStartOrPromote(task);

  for (const child of children) {
    const actions = beginningOf(graph, child, task);
    for (const action of actions) addDependency(graph, action, 'requires', [beginning], why);
    addDependencyOnEach(
      graph,
      completion,
      needsAllChildren ? 'requires' : 'after',
      completionOf(graph, child, task),
      why,
    );
    // An instance that cannot start does not trigger the pseudo-actions of its clone.
    const triggers = actions.filter(({ impossible }) => needsAllChildren || impossible === undefined);
    // A child without a node does not trigger the beginning. It does trigger the completion, which it then blocks.
    const triggersWithNode = triggers.filter((action) => action.task === 'pseudo' || action.node !== undefined);
    addDependency(graph, beginning, 'triggered-by', triggersWithNode, why);
    addDependency(graph, completion, 'triggered-by', triggers, why);
  }

  const childBeginnings = children.flatMap((child) => beginningOf(graph, child, task));
  if (!needsAllChildren) addDependency(graph, beginning, 'blocked-with', childBeginnings, why);
  addDependency(graph, completion, 'requires', [beginning], why);
  // If no child can perform the task, the completion is both needed and blocked, and so blocks the actions that require
  // it.
  if (!needsAllChildren || (task === 'promote' && children.length === 0)) {
    // The actions in one dependency are alternatives, so one child is enough here. `addDependencyOnEach`, in contrast,
    // makes every action count.
    const childCompletions = children.flatMap((child) => completionOf(graph, child, task));
    addDependency(graph, completion, 'requires', childCompletions, why);
    addDependency(graph, completion, 'if-blocked', childCompletions, why);
  }
  return [beginning, completion];
}
