/** Where rows take hold of a resource: the steps at which an action of it begins and ends, whether it is one or many. */
import type { Action, OrderedAction, Primitive, Resource } from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';
import { addAction, addDependency, type GraphBuilder, type Lifecycle, type PseudoActions } from './graph-builder.ts';

/** What a resource is when it has done it. */
export const completionNames = { start: 'running', stop: 'stopped', promote: 'promoted', demote: 'demoted' } as const;

export const isStartOrPromote = (task: OrderedAction): boolean => task === 'start' || task === 'promote';

/** The steps after which the resource has done it. */
export const completionOf = (graph: GraphBuilder, resource: Resource, task: OrderedAction): readonly Action[] =>
  actionsOf(graph, resource, task, completionNames[task]);

/** The steps that have to wait when the resource has to. */
export const beginningOf = (graph: GraphBuilder, resource: Resource, task: OrderedAction): readonly Action[] =>
  actionsOf(graph, resource, task, task);

function actionsOf(
  graph: GraphBuilder,
  resource: Resource,
  task: OrderedAction,
  name: keyof PseudoActions,
): readonly Action[] {
  if (resource.kind !== 'primitive') return asList(graph.pseudoActions.get(resource)?.[name]);
  const { start, stops, promote, demotes } = graph.lifecycles.get(resource) as Lifecycle;
  if (task === 'stop') return stops;
  return task === 'demote' ? demotes : asList(task === 'start' ? start : promote);
}

const asList = (action: Action | undefined): readonly Action[] => (action === undefined ? [] : [action]);

/** What has to be undone before the action can be done once more. For a whole group or clone one mark speaks for all. */
export function undoActionsOf(graph: GraphBuilder, resource: Resource, task: OrderedAction): readonly Action[] {
  const undoActionsOfPrimitive = (member: Primitive): readonly Action[] => {
    const { demotes, stops } = graph.lifecycles.get(member) as Lifecycle;
    return task === 'demote' ? demotes : stops;
  };
  if (resource.kind === 'primitive') return undoActionsOfPrimitive(resource);
  const actions = primitivesOf(resource).flatMap(undoActionsOfPrimitive);
  if (actions.length < 2) return actions;
  const combined = addAction(graph, { task: 'pseudo', key: `${resource.id} anew for ${task}` });
  for (const action of actions)
    addDependency(graph, action, 'triggered-by', [combined], { rule: 'order', by: resource.id });
  return [combined];
}
