/** A transition while it is being collected: every step that may have to be done, and the rows that bind them. */
import type {
  Action,
  Assignment,
  Clone,
  ClusterState,
  Dependency,
  Group,
  Node,
  Placement,
  Primitive,
  Reason,
  Resource,
} from '../model.ts';

/** The steps by which one primitive gets from where it is to where it is wanted. */
export interface Lifecycle {
  readonly primitive: Primitive;
  readonly assignment: Assignment;
  /** Where it runs now, one for each node. */
  readonly stops: Action[];
  readonly demotes: readonly Action[];
  /** Without a seat it is wanted and impossible: what builds on this primitive falls with it. */
  readonly start: Action;
  /** Of members of promotable clones. */
  readonly promote?: Action | undefined;
}

/** What others can wait for when they wait for a whole group or clone. */
export interface PseudoActions {
  readonly start: Action;
  readonly running: Action;
  readonly stop: Action;
  readonly stopped: Action;
  readonly promote?: Action;
  readonly promoted?: Action;
  readonly demote?: Action;
  readonly demoted?: Action;
}

export interface GraphBuilder {
  readonly cluster: ClusterState;
  readonly placement: Placement;
  readonly actions: Action[];
  readonly dependencies: Dependency[];
  readonly lifecycles: Map<Primitive, Lifecycle>;
  readonly pseudoActions: Map<Group | Clone, PseudoActions>;
  readonly fences: Map<Node, Action>;
  /** Of what may move while it runs. */
  readonly migrations: Map<
    Primitive,
    { readonly migrateTo: Action; readonly migrateFrom: Action; readonly fullRestart: Action }
  >;
}

export function createGraphBuilder(cluster: ClusterState, placement: Placement): GraphBuilder {
  const collections = { actions: [], dependencies: [], lifecycles: new Map(), pseudoActions: new Map() };
  return { cluster, placement, ...collections, fences: new Map(), migrations: new Map() };
}

type ActionFields = Pick<Action, 'task'> & Partial<Action>;

/** The key is made from resource, task, interval and node unless one is given. */
export function addAction(graph: GraphBuilder, fields: ActionFields): Action {
  const { task, resource, node, intervalMs = 0 } = fields;
  const key = `${resource?.id ?? task}_${task}_${intervalMs} ${node?.name ?? ''}`;
  const action: Action = { key, intervalMs, required: false, implied: false, ...fields };
  graph.actions.push(action);
  return action;
}

export function addPseudoAction(graph: GraphBuilder, resource: Resource, name: string): Action {
  return addAction(graph, { task: 'pseudo', resource, key: `${resource.id}_${name}_0` });
}

/** One row: `step` `bond` `others`. */
export function addDependency(
  graph: GraphBuilder,
  action: Action,
  kind: Dependency['kind'],
  others: readonly Action[],
  why: Reason,
  minimum?: number,
): void {
  graph.dependencies.push(
    minimum === undefined ? { action, others, kind, why } : { action, others, kind, why, minimum },
  );
}

/** The same row for each of `others`: all of them count. */
export function addDependencyOnEach(
  graph: GraphBuilder,
  action: Action,
  kind: Dependency['kind'],
  others: readonly Action[],
  why: Reason,
): void {
  for (const other of others) addDependency(graph, action, kind, [other], why);
}
