/**
 * Finds the live migrations of one primitive that have begun and not ended, by comparing the histories of source and
 * target. A complete migration is `migrate_to` on the source, `migrate_from` on the target, and `stop` on the source.
 *
 * For example, node1 has a successful `migrate_to`, and node2 has no `migrate_from` yet. The resource may have arrived,
 * so it counts as active on both nodes, and the scheduler continues the migration. `primitive-status.ts` calls this
 * while reading the status.
 *
 * A summary is the result of replaying one node's history. In it, `sinceS` is the time of the last change of state, and
 * `stoppedS` that of a final successful stop.
 */

import { type Presence, type ResourceOptions, type Role, started, stopped } from '../model.ts';
import { ocfExit } from '../ocf-exit-text.ts';
import type { HistorySummary } from './history.ts';
import type { NodeDraft } from './nodes.ts';

/** Unfinished migrations, by source node. */
export type PartialMigrations = ReadonlyMap<NodeDraft, NonNullable<Presence['migrating']>>;

type RecordedMigration = NonNullable<HistorySummary['migration']>;

/** Returns the migrations that can continue. Also corrects the summaries of source and target, in place. */
export function findPartialMigrations(
  summaries: ReadonlyMap<NodeDraft, HistorySummary>,
  nodes: readonly NodeDraft[],
  options: ResourceOptions,
): PartialMigrations {
  const migrations = new Map<NodeDraft, NonNullable<Presence['migrating']>>();
  const isManaged = options.unmanaged === undefined;
  for (const [from, source] of summaries) {
    const { migration: migrateTo, role } = source;
    if (migrateTo?.operation !== 'migrate_to' || migrateTo.source !== from.name) continue;
    const to = nodes.find(({ name }) => name === migrateTo.target);
    if (to === undefined) continue;
    const target = summaries.get(to);
    const migrateFrom = target?.migration?.operation === 'migrate_from' ? target.migration : undefined;

    const progress =
      migrateFrom === undefined
        ? progressWithoutArrival(migrateTo, source, to, target, isManaged)
        : progressAfterArrival(migrateTo, migrateFrom, target);
    if (progress === 'lost' || (migrateFrom?.failed && isManaged))
      source.failure ??= { node: from, operation: 'migrate_to', intervalMs: 0, code: ocfExit.error, onFail: 'restart' };
    if (target === undefined || progress !== 'open') {
      delete source.migration;
      continue;
    }

    if (migrateFrom === undefined) {
      target.role = Math.max(role, target.role, started) as Role;
      // The state on the target is unknown and the migration cannot continue, so the resource must restart there.
      if (migrateTo.failed || role === stopped) target.definition = 'unseen';
    }
    // Without allow-migrate, a resource that has not arrived counts as multiply active instead.
    const isHealthy = role > stopped && !migrateTo.failed && migrateFrom?.failed !== true;
    if (isHealthy && (options.allowMigrate || migrateFrom !== undefined))
      migrations.set(from, { from, to, arrived: migrateFrom !== undefined });
  }
  return migrations;
}

/**
 * - `open`: the resource may be on the target because of this migration.
 * - `lost`: the resource left the source, and is not on the target. That is a failure on the source.
 * - `irrelevant`: the histories show the state of both nodes without this migration.
 */
type Progress = 'open' | 'lost' | 'irrelevant';

function progressAfterArrival(
  migrateTo: RecordedMigration,
  migrateFrom: RecordedMigration,
  target: HistorySummary | undefined,
): Progress {
  if (migrateFrom.failed) return target?.role === stopped ? 'lost' : 'open';
  return migrateTo.isMonitoredSince ? 'irrelevant' : 'open';
}

function progressWithoutArrival(
  migrateTo: RecordedMigration,
  source: HistorySummary,
  targetNode: NodeDraft,
  target: HistorySummary | undefined,
  isManaged: boolean,
): Progress {
  if (!targetNode.online) return 'lost';
  // A target without history will be probed, and one with a pending start is starting the resource anyway.
  // `known`: the history shows whether the resource runs. `expired`: it has a failure that has timed out.
  const hasHistory = target?.known || target?.expired;
  const wasStoppedManually = migrateTo.failed && source.role === stopped && !isManaged;
  if (!hasHistory || target.pending === 'start' || wasStoppedManually) return 'irrelevant';

  // A migration without a time ended before the stop on its source, and so before any later stop on the target.
  const hasTargetChangedSince =
    migrateTo.endedS > 0
      ? (target.sinceS ?? 0) > migrateTo.endedS
      : (target.stoppedS ?? 0) >= (source.stoppedS || Number.POSITIVE_INFINITY);
  return hasTargetChangedSince ? 'lost' : 'open';
}
