/** Decides how a data directory of the same database rejoins. */
import type { Comparison } from '../server/timelines.ts';

/** The result of comparing the last common WAL with the primary's. Equal histories alone do not prove equal WAL. */
export type WalCheck = 'equal' | 'different' | 'removed';

export interface CopyPlan {
  readonly method: 'copy';
  /** Completes the sentence "A full copy is needed, because ...". */
  readonly reason: string;
  /** Whether the directory may hold transactions that exist nowhere else. */
  readonly isUnique: boolean;
}

export type Plan = { readonly method: 'follow' } | { readonly method: 'rewind' } | CopyPlan;

export const copyBecause = (reason: string, isUnique: boolean): CopyPlan => ({ method: 'copy', reason, isUnique });
export const walRemoved = 'the primary no longer has the WAL that this node needs';

export function choosePlan(relation: Comparison['relation'], wal: WalCheck, isDamaged: boolean): Plan {
  if (relation === 'conflicting' || wal === 'different')
    return copyBecause('the nodes have written different WAL on the same timeline', true);
  const isDiverged = relation === 'diverged';
  // The end of the WAL is unknown if recovery fails.
  if (isDamaged) return copyBecause('PostgreSQL cannot recover the data directory', true);
  if (wal === 'removed') return copyBecause(walRemoved, isDiverged);
  return { method: isDiverged ? 'rewind' : 'follow' };
}

/** Whether pg_rewind would fail in the same way again. Any other failure, such as a lost connection, is retried. */
export function isRewindImpossible(output: string): boolean {
  if (/connection|No space left/i.test(output)) return false;
  return /could not (find previous|read) WAL record|common ancestor|wal_log_hints|of different type|unexpected page modification/.test(
    output,
  );
}
