/** Detects a server that still answers queries from memory, but cannot write or replicate. */
import { processRecord } from '../../io/process/process-identity.ts';
import { replicaSlot } from './slots.ts';
import type { Row } from './types.ts';
import { activity } from './views.ts';

/** Returns one row. The names of the wait events changed their case in version 17. */
export const activitySql = `
  SELECT bool_or(lower(wait_event) IN ('walwrite', 'walsync', 'walinitwrite', 'walinitsync')) AS is_writing_wal,
    string_agg(pid::text, ' ') FILTER (WHERE application_name = '${replicaSlot}' OR
      backend_type IN ('checkpointer', 'walwriter', 'walreceiver', 'startup')) AS essential_pids
  FROM ${activity}`;

export class StallDetector {
  #write: { readonly flushed: bigint; readonly sinceMs: number } | undefined;

  /** Takes each result of `activitySql` with the flushed position, and returns the reason of a stall. */
  check(row: Row, flushed: bigint, timeoutMs: number): string | undefined {
    const suspended = row['essential_pids']?.split(' ').find((pid) => processRecord(Number(pid))?.state === 'T');
    if (suspended !== undefined) return `The server's background process ${suspended} is suspended.`;
    if (row['is_writing_wal'] !== 't') this.#write = undefined;
    else if (this.#write?.flushed !== flushed) this.#write = { flushed, sinceMs: performance.now() };
    if (this.#write === undefined || performance.now() - this.#write.sinceMs < timeoutMs) return undefined;
    return `A write to the WAL has not finished within ${timeoutMs} ms. Check the database's disk.`;
  }
}
