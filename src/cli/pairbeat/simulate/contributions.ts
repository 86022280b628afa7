/**
 * Converts the scheduler's score entries into the rows of `pairbeat simulate --why`: which constraint or rule added how
 * much on which node. The field names are part of the `--json` output, and must not change.
 */
import { addScores } from '../../../core/cib/values.ts';
import type { ScoreEntry } from '../../../core/scheduler/model.ts';

export interface Contribution {
  readonly resource: string;
  readonly node: string;
  readonly phase: 'placement' | 'promotion';
  readonly amount: number;
  /** The running total for this resource, node and phase, including this row. */
  readonly sum: number;
  readonly reason: {
    readonly kind: string;
    readonly constraint?: string;
    readonly resource?: string;
    readonly detail?: string;
  };
}

/** The rules for which `why.by` is the ID of a constraint. For all others it is the ID of a resource. */
const byConstraint = new Set(['location', 'colocation', 'discovery', 'order']);

/** @param as - the name to show for every row, instead of the ID of the resource or instance that was scored. */
export function contributionsOf(entries: readonly ScoreEntry[], as?: string): Contribution[] {
  const sums = new Map<string, number>();
  return entries.map(({ resource: scored, node: where, score, promotedOnly, why }) => {
    // A `promotedOnly` score decides which instance is promoted, and not where it runs.
    const phase = promotedOnly === true ? 'promotion' : 'placement';
    const resource = as ?? scored.id;
    const key = `${resource} ${where.name} ${phase}`;
    const sum = addScores(sums.get(key) ?? 0, score);
    sums.set(key, sum);
    const detail = Object.entries(why.fields ?? {}).map(([name, value]) => `${name}=${value}`);
    const by = why.by === undefined ? {} : byConstraint.has(why.rule) ? { constraint: why.by } : { resource: why.by };
    const reason = { kind: why.rule, ...by, ...(detail.length === 0 ? {} : { detail: detail.join(', ') }) };
    return { resource, node: where.name, phase, amount: score, sum, reason };
  });
}
