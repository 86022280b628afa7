/**
 * Live migration: a resource that may moves while it runs, unless something it is ordered after is itself stopped and
 * started on the way. Then it has to stop first.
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
  if (target === undefined || source === undefined || !target.online || start.impossible !== undefined) return;
  if (!source.node.online || graph.fences.has(source.node)) return;
  if (primitive.active.some(({ failure }) => failure !== undefined)) return;
  if (inProgress === undefined ? !canMigrateFrom(lifecycle, source) : inProgress.migrating?.arrived) return;
  const migrateFrom = addAction(graph, { task: 'migrate_from', resource: primitive, node: target, required: true });
  for (const action of [...stops, start]) addDependency(graph, action, 'after', [migrateFrom], migration);
  // What has left its node already has only to be taken in on the other.
  const migrateTo = inProgress
    ? migrateFrom
    : addAction(graph, { task: 'migrate_to', resource: primitive, node: source.node, required: true });
  if (migrateTo !== migrateFrom) addDependency(graph, migrateFrom, 'requires', [migrateTo], migration);
  addDependencyOnEach(graph, migrateTo, 'blocked-with', [start, ...stops], migration);
  const fullRestart = addAction(graph, { task: 'pseudo', key: `${primitive.id} stopped and started` });
  addDependency(graph, fullRestart, 'if-blocked', [migrateTo], migration);
  graph.migrations.set(primitive, { migrateTo, migrateFrom, fullRestart });
}

function canMigrateFrom({ primitive, assignment }: Lifecycle, { node, role, pending }: Presence): boolean {
  if (!primitive.options.allowMigrate || primitive.active.length > 1 || assignment.node === node) return false;
  if (assignment.role !== started || role !== started || pending === 'start') return false;
  return primitive.records.get(node)?.definition !== 'unseen';
}

/** What makes others begin anew: the start of a resource, unless it only moves while it runs. */
export const restartTriggerOf = (graph: GraphBuilder, { primitive, start }: Lifecycle): Action =>
  graph.migrations.get(primitive)?.fullRestart ?? start;

/** `then` cannot migrate while a part of `first` is stopped and started. One that migrates itself is no hindrance. */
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
 * The rows with those that migration changes. What has to be over before a migrating resource starts or stops has to be
 * over before it sets out. Its start itself is no action any more, and an optional order does not make it leave earlier.
 * To be asked when it is settled who migrates.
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
      if (other.resource === action.resource || (other.task === 'pseudo' && why.rule !== 'order')) continue;
      const otherMigration = migrationOf.get(other);
      if (otherMigration === undefined)
        result.push({ action: ownMigration.migrateTo, kind: 'after', others: [other], why });
      else if (action.task === 'start')
        result.push({ action: ownMigration.migrateTo, kind: 'after', others: [otherMigration.migrateFrom], why });
    }
  }
  return result;
}
