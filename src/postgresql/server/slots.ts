/**
 * Maintains two replication slots in both roles. `replicaSlot` retains the WAL that the peer has not received.
 * `rewindSlot` retains the WAL since the last checkpoint that both nodes have, where a rewind begins. wal_keep_size
 * could do the same, but pg_rewind copies all retained WAL, so every rewind would copy that whole amount.
 */
import { queryOnce } from './connection.ts';
import type { Installation, Outcome } from './types.ts';
import { receiver, senders, slots } from './views.ts';

/** Also the replica's application_name. */
export const replicaSlot = 'pairbeat_replica';
export const rewindSlot = 'pairbeat_rewind';

export const replicaSenderSql = `SELECT active_pid FROM ${slots} WHERE slot_name = '${replicaSlot}'`;

export const isStreamingSql = `EXISTS (SELECT FROM ${receiver} WHERE status = 'streaming' AND slot_name = '${replicaSlot}')`;

/**
 * Selects the slots that need work. A standby that does not stream advances nothing, because it may be ahead of its
 * peer. A former primary's slot keeps the xmin of hot_standby_feedback, which would block VACUUM on the new primary.
 */
export const dueSlotsSql = `
  SELECT name, redo_lsn, slot_name IS NOT NULL AS is_present, restart_lsn IS NULL OR wal_status = 'lost' OR xmin IS NOT NULL AS is_useless
  FROM unnest(ARRAY['${replicaSlot}', '${rewindSlot}']) name
    LEFT JOIN ${slots} ON slot_name = name, pg_control_checkpoint()
  WHERE slot_name IS NULL OR NOT active AND (restart_lsn IS NULL OR restart_lsn < redo_lsn OR xmin IS NOT NULL) AND (
    ${isStreamingSql} OR name = '${rewindSlot}' AND EXISTS (
      SELECT FROM ${senders} WHERE application_name = '${replicaSlot}' AND replay_lsn > checkpoint_lsn))`;

export function maintainSlots(installation: Installation): Promise<Outcome<unknown>> {
  const sql = `
    SELECT CASE WHEN is_present AND is_useless THEN pg_drop_replication_slot(name)::text END,
      CASE WHEN is_useless THEN pg_create_physical_replication_slot(name, true)::text
        ELSE pg_replication_slot_advance(name, redo_lsn)::text END
    FROM (${dueSlotsSql}) due`;
  return queryOnce(installation, sql, { timeoutMs: 30_000 });
}
