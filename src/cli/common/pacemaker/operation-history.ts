/**
 * Reads fail counts and recorded operations in the order and format in which Pacemaker shows them, for `crm_mon`,
 * `crm_resource` and `crm_simulate`.
 */
import type { RecordedOperation, ResourceHistory } from '../../../core/cib/model.ts';
import type { ClusterState } from '../../../core/scheduler/model.ts';
import { historyName } from '../../../core/scheduler/resource-queries.ts';

/**
 * The fail count of a resource on a node. An `orphan` is no longer configured, and `lastS` is the time of the last
 * failure in seconds since 1970, or 0.
 */
export interface FailcountLine {
  readonly node: string;
  readonly resource: string;
  readonly orphan: boolean;
  readonly threshold: number;
  readonly count: number;
  readonly lastS: number;
}

/** Returns the fail counts above zero, by node and then in configuration order. */
export function failcountsIn({ nodes, primitives }: ClusterState): FailcountLine[] {
  return nodes.flatMap((node) => {
    const seen = new Set<string>();
    return primitives.flatMap((primitive) => {
      // The instances of an anonymous clone share one name and one fail count, so `seen` lists them only once.
      const name = historyName(primitive);
      // `shownCount` stays until a cleanup, even if changed parameters have reset the count that the scheduler uses.
      const { shownCount: count = 0, lastFailureS: lastS = 0 } = primitive.failures.get(node) ?? {};
      if (count === 0 || seen.has(name)) return [];
      seen.add(name);
      const { removed: orphan, options } = primitive;
      return [{ node: node.name, resource: name, orphan, threshold: options.migrationThreshold, count, lastS }];
    });
  });
}

/** Formats a time like C's `ctime`, in UTC: `Wed Nov 25 21:11:55 2026`. */
export function ctime(epochS: number): string {
  const [, day = '', date = '', month = '', year = '', time = ''] =
    /^(\w+), (\d+) (\w+) (\d+) ([\d:]+)/.exec(new Date(epochS * 1000).toUTCString()) ?? [];
  return `${day} ${month} ${String(Number(date)).padStart(2)} ${time} ${year}`;
}

export const operationsInCallOrder = ({ operations }: ResourceHistory): RecordedOperation[] =>
  [...operations].sort((first, other) => callOf(first) - callOf(other));

const callOf = ({ attributes }: RecordedOperation): number => Number(attributes['call-id'] ?? '0');

/** The text for each value of `op-status` in the CIB. */
export const operationStatusNames: Readonly<Record<number, string>> = {
  [-1]: 'pending',
  0: 'complete',
  1: 'Cancelled',
  2: 'Timed Out',
  3: 'Not Supported',
  4: 'Error',
  6: 'Not installed',
};
