/**
 * The graph of actions and dependencies while the scheduler builds it, after placement has given each primitive an
 * assignment (a node and a role), with the functions that add to it. The graph holds every action that might be needed;
 * `transition/resolve.ts` later decides which are scheduled. It also indexes the actions by resource and node, so that
 * constraints can refer to them.
 *
 * An action is `required` if it is needed in any case, `impossible` if it cannot run, and `implied` if another action,
 * such as fencing, has the same effect. A dependency of action A on action B reads as a sentence: A `after` B only
 * orders them; A `requires` B orders them, and blocks A if B cannot run; A `blocked-with` B blocks A if B cannot run,
 * without ordering them; A `triggered-by` B makes A needed if B is needed; A `if-blocked` B makes A needed if B cannot
 * run; A `unless` B drops A if B is needed.
 */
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

/** The actions that take one primitive from its current state to its assignment. */
export interface Lifecycle {
  readonly primitive: Primitive;
  readonly assignment: Assignment;
  /** One stop for each node on which the primitive is active. */
  readonly stops: Action[];
  readonly demotes: readonly Action[];
  /**
   * If the primitive has no node, its start is required and impossible, which blocks the resources that depend on it.
   */
  readonly start: Action;
  /** Present only for members of promotable clones. */
  readonly promote?: Action | undefined;
}

/** The pseudo-actions that mark the beginning and completion of each task for a whole group or clone. */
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
  /**
   * The actions of each possible live migration. `fullRestart` is a pseudo-action that is needed if the migration is
   * blocked.
   */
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

/** Adds an action. By default it is optional, and its key consists of resource, task, interval and node. */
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

/**
 * Adds one dependency, in which `others` are alternatives. The arguments read as a sentence: `start` `requires`
 * `[fence]`.
 */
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

/** Adds a separate dependency on each of `others`, so that all of them count. */
export function addDependencyOnEach(
  graph: GraphBuilder,
  action: Action,
  kind: Dependency['kind'],
  others: readonly Action[],
  why: Reason,
): void {
  for (const other of others) addDependency(graph, action, kind, [other], why);
}
