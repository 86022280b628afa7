/**
 * Finds the actions to which a constraint attaches, so that the code for orders and colocations can treat all kinds of
 * resources alike. For a primitive, these are its own actions. For a group or clone, they are pseudo-actions: its start
 * begins with `grp_start_0` and completes with `grp_running_0`.
 */
import type { Action, OrderedAction, Primitive, Resource } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder, type Lifecycle, type PseudoActions } from './graph-builder.ts';

/** The name of the pseudo-action that completes each task. */
export const completionNames = { start: 'running', stop: 'stopped', promote: 'promoted', demote: 'demoted' } as const;

export const isStartOrPromote = (task: OrderedAction): boolean => task === 'start' || task === 'promote';

/** Returns the actions after which `resource` has completed `task`. */
export const completionOf = (graph: GraphBuilder, resource: Resource, task: OrderedAction): readonly Action[] =>
  actionsOf(graph, resource, task, completionNames[task]);

/** Returns the actions that must wait if `resource` may not begin `task` yet. */
export const beginningOf = (graph: GraphBuilder, resource: Resource, task: OrderedAction): readonly Action[] =>
  actionsOf(graph, resource, task, task);

function actionsOf(
  graph: GraphBuilder,
  resource: Resource,
  task: OrderedAction,
  name: keyof PseudoActions,
): readonly Action[] {
  if (resource.kind !== 'primitive') return asList(graph.pseudoActions.get(resource)?.[name]);
  // A `Lifecycle` holds a primitive's candidate actions. It has one stop for each node on which the primitive runs.
  const { start, stops, promote, demotes } = graph.lifecycles.get(resource) as Lifecycle;
  if (task === 'stop') return stops;
  return task === 'demote' ? demotes : asList(task === 'start' ? start : promote);
}

const asList = (action: Action | undefined): readonly Action[] => (action === undefined ? [] : [action]);

/**
 * Returns the actions that make `resource` go through `task` again: its stops, or its demotions if `task` is a
 * demotion. If a group or clone has several, one new pseudo-action that triggers them all is returned.
 */
export function undoActionsOf(graph: GraphBuilder, resource: Resource, task: OrderedAction): readonly Action[] {
  const undoActionsOfPrimitive = (member: Primitive): readonly Action[] => {
    const { demotes, stops } = graph.lifecycles.get(member) as Lifecycle;
    return task === 'demote' ? demotes : stops;
  };
  if (resource.kind === 'primitive') return undoActionsOfPrimitive(resource);
  const actions = primitivesOf(resource).flatMap(undoActionsOfPrimitive);
  if (actions.length < 2) return actions;
  // The key is only an internal name, which no output shows.
  const combined = addAction(graph, { task: 'pseudo', key: `${resource.id} anew for ${task}` });
  // `triggered-by` makes each action needed as soon as the pseudo-action is needed.
  for (const action of actions)
    addDependency(graph, action, 'triggered-by', [combined], { rule: 'order', by: resource.id });
  return [combined];
}
