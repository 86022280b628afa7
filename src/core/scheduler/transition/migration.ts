/**
 * Plans live migrations for resources with `allow-migrate=true`. A move then becomes `migrate_to` on the source,
 * `migrate_from` on the target, and a stop on the source that only cleans up.
 *
 * The migration is added in addition to the ordinary stop and start, because constraints can still rule it out. For
 * example, a virtual machine cannot migrate if the file system that it is ordered after must itself stop and start. It
 * is then stopped and started as usual.
 *
 * A `Lifecycle` holds the candidate demote, stop, start and promote actions of one primitive, and its assignment: the
 * node and role that placement chose. A presence (an entry of `active`) is the state of a primitive on one node where
 * it runs. A dependency of action A on action B reads as a sentence: A `after` B only orders them; A `requires` B
 * orders them, and blocks A if B cannot run; A `blocked-with` B blocks A if B cannot run, without ordering them; A
 * `if-blocked` B makes A needed if B cannot run; A `unless` B drops A if B is needed.
 */

import {
  addAction,
  addDependency,
  addDependencyOnEach,
  type GraphBuilder,
  type Lifecycle,
} from '../actions/graph-builder.ts';
import {
  type Action,
  type Dependency,
  type Presence,
  type Reason,
  type Resolution,
  type Resource,
  started,
} from '../model.ts';
import { primitivesOf } from '../resource-queries.ts';

const migration: Reason = { rule: 'migration' };

export function addMigration(graph: GraphBuilder, lifecycle: Lifecycle): void {
  const { primitive, assignment, stops, start } = lifecycle;
  const { node: target } = assignment;
  const inProgress = primitive.active.find(({ migrating }) => migrating !== undefined && migrating.to === target);
  const source = inProgress ?? primitive.active[0];
  // A live migration needs both nodes online, a start that is possible, a source that is not about to be fenced, and a
  // resource without failures.
  if (target === undefined || source === undefined || !target.online || start.impossible !== undefined) return;
  if (!source.node.online || graph.fences.has(source.node)) return;
  if (primitive.active.some(({ failure }) => failure !== undefined)) return;
  // A new migration must be allowed. One in progress needs no further action once the resource has `arrived`.
  if (inProgress === undefined ? !canMigrateFrom(lifecycle, source) : inProgress.migrating?.arrived) return;
  const migrateFrom = addAction(graph, { task: 'migrate_from', resource: primitive, node: target, required: true });
  for (const action of [...stops, start]) addDependency(graph, action, 'after', [migrateFrom], migration);
  // If `migrate_to` has already succeeded, only `migrate_from` remains.
  const migrateTo = inProgress
    ? migrateFrom
    : addAction(graph, { task: 'migrate_to', resource: primitive, node: source.node, required: true });
  if (migrateTo !== migrateFrom) addDependency(graph, migrateFrom, 'requires', [migrateTo], migration);
  addDependencyOnEach(graph, migrateTo, 'blocked-with', [start, ...stops], migration);
  // This marker is needed exactly if the migration is blocked. Dependents restart on it (`restartTriggerOf`).
  const fullRestart = addAction(graph, { task: 'pseudo', key: `${primitive.id} stopped and started` });
  addDependency(graph, fullRestart, 'if-blocked', [migrateTo], migration);
  graph.migrations.set(primitive, { migrateTo, migrateFrom, fullRestart });
}

function canMigrateFrom({ primitive, assignment }: Lifecycle, { node, role, pending }: Presence): boolean {
  if (!primitive.options.allowMigrate || primitive.active.length > 1 || assignment.node === node) return false;
  if (assignment.role !== started || role !== started || pending === 'start') return false;
  // `unseen`: an earlier, broken migration has left its state on that node unknown.
  return primitive.records.get(node)?.definition !== 'unseen';
}

/**
 * Returns the action that restarts a resource's dependents: its start, or a pseudo-action that is needed only if it
 * cannot migrate.
 */
export const restartTriggerOf = (graph: GraphBuilder, { primitive, start }: Lifecycle): Action =>
  graph.migrations.get(primitive)?.fullRestart ?? start;

/**
 * Prevents `then` from migrating if a primitive of `first` stops and starts. A primitive that migrates too is no
 * obstacle.
 */
export function blockMigrationOnRestart(graph: GraphBuilder, then: Resource, first: Resource, why: Reason): void {
  if (graph.migrations.size === 0) return;
  for (const ownMigration of primitivesOf(then).flatMap((member) => graph.migrations.get(member) ?? [])) {
    for (const firstPrimitive of primitivesOf(first)) {
      const firstLifecycle = graph.lifecycles.get(firstPrimitive) as Lifecycle;
      const otherMigration = graph.migrations.get(firstPrimitive);
      if (otherMigration !== undefined)
        addDependency(graph, ownMigration.migrateTo, 'blocked-with', [otherMigration.migrateTo], why);
      else if (firstLifecycle.assignment.node !== undefined)
        addDependency(graph, ownMigration.migrateTo, 'unless', firstLifecycle.stops, why);
    }
  }
}

/**
 * Returns the dependencies, adjusted for the migrations that are scheduled. Actions that must precede the start or stop
 * of a migrating resource must now precede its `migrate_to`. An optional order no longer makes other actions wait for
 * its stop. Call this after the actions have been resolved.
 */
export function withMigrationOrdering(
  graph: GraphBuilder,
  resolutions: ReadonlyMap<Action, Resolution>,
): readonly Dependency[] {
  const migrationOf = new Map<Action, { readonly migrateTo: Action; readonly migrateFrom: Action }>();
  for (const [primitive, migrationActions] of graph.migrations) {
    if (resolutions.get(migrationActions.migrateTo)?.outcome !== 'scheduled') continue;
    const { start, stops } = graph.lifecycles.get(primitive) as Lifecycle;
    for (const action of [start, ...stops]) migrationOf.set(action, migrationActions);
  }
  if (migrationOf.size === 0) return graph.dependencies;
  const result: Dependency[] = [];
  for (const dependency of graph.dependencies) {
    const { action, kind, others, why } = dependency;
    if (
      kind !== 'after' ||
      why.rule !== 'order' ||
      !others.some((other) => other.task === 'stop' && migrationOf.has(other))
    )
      result.push(dependency);
    const ownMigration = migrationOf.get(action);
    if (ownMigration === undefined || (kind !== 'after' && kind !== 'requires')) continue;
    for (const other of others) {
      // The resource's own actions are skipped, and so are pseudo-actions that no order constraint names, such as those
      // of its group.
      if (other.resource === action.resource || (other.task === 'pseudo' && why.rule !== 'order')) continue;
      const otherMigration = migrationOf.get(other);
      // If the other resource migrates too, only the order of the starts is kept: its migration completes first.
      if (otherMigration === undefined)
        result.push({ action: ownMigration.migrateTo, kind: 'after', others: [other], why });
      else if (action.task === 'start')
        result.push({ action: ownMigration.migrateTo, kind: 'after', others: [otherMigration.migrateFrom], why });
    }
  }
  return result;
}
