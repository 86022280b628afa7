/**
 * Reads the operation history and the failed actions of each resource from the CIB's status section. They become the
 * sections "Operations", "Migration Summary" and "Failed Resource Actions" of `crm_mon` and `crm status`.
 */

import { finderBy } from '../../../core/cib/lookup.ts';
import type { Cib, RecordedOperation, ResourceHistory } from '../../../core/cib/model.ts';
import type { ClusterState, Primitive } from '../../../core/scheduler/model.ts';
import { ocfExitText } from '../../../core/scheduler/ocf-exit-text.ts';
import { historyName } from '../../../core/scheduler/resource-queries.ts';
import { ctime, failcountsIn, operationStatusNames, operationsInCallOrder } from '../pacemaker/operation-history.ts';

export interface NodeHistory {
  readonly node: string;
  readonly resources: readonly ResourceOperations[];
}

export interface ResourceOperations {
  readonly id: string;
  /** The resource has a history, but is no longer configured. */
  readonly orphan: boolean;
  /** The `migration-threshold`: the fail count at which the resource must leave the node. */
  readonly threshold: number;
  readonly failCount: string | undefined;
  readonly lastFailure: string | undefined;
  readonly operations: readonly ShownOperation[];
}

export interface ShownOperation {
  /** The call ID, which orders the operations on a node. */
  readonly call: string;
  readonly task: string;
  readonly rc: number;
  readonly intervalMs: number;
  /** The time at which the result last changed, formatted for output. */
  readonly changed: string | undefined;
  readonly execMs: string | undefined;
  readonly queueMs: string | undefined;
}

export interface Failure {
  readonly key: string;
  /** False if the entry has no `operation_key`, as in old histories. `key` is then its XML ID. */
  readonly hasKey: boolean;
  /** Tells a missing `exit-reason` from an empty one, which the XML output shows differently. */
  readonly hasReason: boolean;
  readonly resource: string;
  readonly node: string;
  readonly task: string;
  readonly intervalMs: number;
  /** The agent's OCF exit code. */
  readonly code: number;
  readonly reason: string;
  readonly call: string;
  /** Whether the agent could be run to its end, such as `complete` or `Timed Out`. */
  readonly status: string;
  /** The time of the failure in seconds since 1970, or 0 if it is not recorded. */
  readonly changedS: number;
  readonly execMs: string;
  readonly queueMs: string;
}

/** Returns the history of each online node. A resource with no operation to show is left out. */
export function historiesIn(cib: Cib, cluster: ClusterState): NodeHistory[] {
  // The fail counts above zero, per node and resource. `lastS` is the time of the last failure, or 0 if unknown.
  const counted = failcountsIn(cluster);
  return cib.status.nodes.flatMap((state) => {
    const node = cluster.nodes.find(({ id }) => id === state.id);
    if (node?.online !== true) return [];
    const resources = state.history.flatMap((history): ResourceOperations[] => {
      const primitive = primitiveOf(cluster, history);
      // `historyName` is the ID in the status section. An instance of an anonymous clone has no number there.
      const id = primitive === undefined ? history.id : historyName(primitive);
      const operations = operationsInCallOrder(history).filter(isShown).map(shownOperationOf);
      const failed = counted.find((candidate) => candidate.node === node.name && candidate.resource === id);
      if (operations.length === 0) return [];
      return [
        {
          id,
          orphan: primitive?.removed ?? true,
          // 1,000,000 is Pacemaker's INFINITY.
          threshold: primitive?.options.migrationThreshold ?? 1_000_000,
          failCount: failed === undefined ? undefined : String(failed.count),
          lastFailure: failed === undefined || failed.lastS === 0 ? undefined : ctime(failed.lastS),
          operations,
        },
      ];
    });
    return [{ node: node.name, resources }];
  });
}

/** Finds the primitive of a history entry. Old versions of Pacemaker added `:N` to the instances of every clone. */
const primitiveOf = ({ primitives }: ClusterState, { id }: ResourceHistory): Primitive | undefined =>
  findByAnyName(primitives, id) ?? findByHistoryName(primitives, id.replace(/:\d+$/, ''));

const findByAnyName = finderBy((primitive: Primitive) => [primitive.id, historyName(primitive)]);
const findByHistoryName = finderBy((primitive: Primitive) => [historyName(primitive)]);

const numberIn = ({ attributes }: RecordedOperation, name: string): number => Number(attributes[name] ?? '0') || 0;

function taskOf(operation: RecordedOperation): string {
  const task = operation.attributes['operation'] ?? '';
  return task === 'monitor' && numberIn(operation, 'interval') === 0 ? 'probe' : task;
}

/** Notifications are hidden, and so are probes that found the resource stopped, which is the normal result. */
const isShown = (operation: RecordedOperation): boolean =>
  taskOf(operation) !== 'notify' && !(taskOf(operation) === 'probe' && numberIn(operation, 'rc-code') === 7);

function shownOperationOf(operation: RecordedOperation): ShownOperation {
  const { attributes } = operation;
  const changedS = numberIn(operation, 'last-rc-change');
  const withUnit = (value: string | undefined): string | undefined => (value === undefined ? undefined : `${value}ms`);
  return {
    call: attributes['call-id'] ?? '',
    task: taskOf(operation),
    rc: numberIn(operation, 'rc-code'),
    intervalMs: numberIn(operation, 'interval'),
    changed: changedS > 0 ? ctime(changedS) : undefined,
    execMs: withUnit(attributes['exec-time']),
    queueMs: withUnit(attributes['queue-time']),
  };
}

/**
 * Returns each failed operation once. The history may record the same one as both the last operation and the last
 * failure.
 */
export function failuresIn(cib: Cib): Failure[] {
  const seen = new Set<string>();
  return allFailures(cib).filter(({ key, node, call }) => {
    const name = `${node} ${key} ${call}`;
    const isNew = !seen.has(name);
    seen.add(name);
    return isNew;
  });
}

function allFailures(cib: Cib): Failure[] {
  return cib.status.nodes.flatMap((state) =>
    state.history.flatMap((history) =>
      operationsInCallOrder(history)
        .filter(isFailure)
        .map((operation): Failure => {
          const { id, attributes } = operation;
          const key = attributes['operation_key'] ?? id;
          return {
            key,
            hasKey: attributes['operation_key'] !== undefined,
            hasReason: attributes['exit-reason'] !== undefined,
            resource: resourceOf(key, attributes['operation'] ?? '') ?? history.id,
            node: state.uname ?? state.id,
            task: taskOf(operation),
            intervalMs: numberIn(operation, 'interval'),
            code: numberIn(operation, 'rc-code'),
            reason: attributes['exit-reason'] ?? '',
            call: attributes['call-id'] ?? '',
            status: operationStatusNames[numberIn(operation, 'op-status')] ?? 'unknown',
            changedS: numberIn(operation, 'last-rc-change'),
            execMs: attributes['exec-time'] ?? '0',
            queueMs: attributes['queue-time'] ?? '0',
          };
        }),
    ),
  );
}

/** Extracts the resource from an operation key: `web` from `web_monitor_10000`. */
const resourceOf = (key: string, operation: string): string | undefined => {
  const at = key.lastIndexOf(`_${operation}_`);
  return at > 0 ? key.slice(0, at) : undefined;
};

/**
 * An operation has failed if its exit code is not the expected one, which is the third field of its transition key.
 * Pending (-1), cancelled (1) and degraded (190, 191) results are not failures.
 */
function isFailure(operation: RecordedOperation): boolean {
  const status = numberIn(operation, 'op-status');
  const rc = numberIn(operation, 'rc-code');
  const expected = Number((operation.attributes['transition-key'] ?? '').split(':')[2] ?? '0');
  if (status === -1 || status === 1 || rc === expected || rc === 190 || rc === 191) return false;
  // A completed probe may find the resource running (0), not installed (5), stopped (7) or promoted (8).
  return !(taskOf(operation) === 'probe' && status === 0 && [0, 5, 7, 8].includes(rc));
}

/** Formats an interval as Pacemaker does: `10s`, `1m30s`, `500ms`. */
export function intervalText(ms: number): string {
  if (ms % 1000 !== 0) return `${ms}ms`;
  const seconds = ms / 1000;
  const parts = [
    [Math.floor(seconds / 86_400), 'd'],
    [Math.floor(seconds / 3600) % 24, 'h'],
    [Math.floor(seconds / 60) % 60, 'm'],
    [seconds % 60, 's'],
  ] as const;
  return parts
    .filter(([count]) => count > 0)
    .map(([count, unit]) => `${count}${unit}`)
    .join('');
}

export function failureText({
  resource,
  node,
  task,
  intervalMs,
  code,
  reason,
  status,
  changedS,
  execMs,
}: Failure): string {
  const operation = intervalMs > 0 ? `${intervalText(intervalMs)}-interval ${task}` : task;
  const outcome =
    status === 'complete'
      ? `returned '${ocfExitText(code)}'${reason === '' ? '' : ` (${reason})`}`
      : `could not be executed (${status}${reason === '' ? '' : `: ${reason}`})`;
  const when = changedS > 0 ? ` at ${ctime(changedS)}` : '';
  const took = Number(execMs) > 0 ? ` after ${durationText(Number(execMs))}` : '';
  return `${resource} ${operation} on ${node} ${outcome}${when}${took}`;
}

function durationText(ms: number): string {
  const rest = ms % 1000;
  return `${ms < 1000 ? '' : intervalText(ms - rest)}${rest > 0 || ms === 0 ? `${rest}ms` : ''}`;
}
