/**
 * Estimates how long a planned move or restart interrupts a resource, for the preview of a commit and for `what-if`.
 * It adds up the actions from its stop to its start, with all that they wait for, such as a fencing or the start of an
 * earlier group member. The usual time uses their last recorded durations, and the longest time their timeouts.
 */

import { finderBy, primitiveWithId } from '../../../core/cib/lookup.ts';
import type { Cib, Operation, ResourceHistory } from '../../../core/cib/model.ts';
import { parseDurationMs } from '../../../core/cib/values.ts';
import { append } from '../../../core/scheduler/collections.ts';
import type { Action, Decision } from '../../../core/scheduler/model.ts';
import type { ActionEntry } from '../../../core/scheduler/report/report.ts';

export interface Outage {
  readonly resource: string;
  /** Absent if the history lacks one of the durations. */
  readonly usualMs?: number;
  readonly longestMs: number;
  /** The times begin only when the resource's node has been declared dead. */
  readonly isNodeLost: boolean;
}

const interrupting = new Set(['move', 'restart', 'recover']);
const timedTasks = new Set(['start', 'stop', 'promote', 'demote', 'fence']);
/** The timeout of an operation for which none is configured. */
const defaultTimeoutMs = 20_000;

/** The default of `stonith-timeout`. */
const defaultFenceTimeoutMs = 60_000;

/** Returns the outage of each resource that `actions`, a part of the decision's transition, stop and start again. */
export function outagesOf(decision: Decision, actions: readonly ActionEntry[]): readonly Outage[] {
  const { cib } = decision.cluster;
  const longest = timesOf(decision, (action) => timeoutMsOf(cib, action));
  const usual = timesOf(decision, (action) => usualMsOf(cib, action));
  const actionsByName = new Map<string | undefined, Action[]>();
  for (const action of decision.transition)
    for (const name of new Set([action.resource?.id, action.resource?.name])) append(actionsByName, name, action);
  // `from` is the node on which the resource runs before the action. It is null if the resource does not run.
  return actions
    .filter(({ action, from }) => interrupting.has(action) && from !== null)
    .flatMap(({ resource = '', instance, from }): Outage[] => {
      const own = actionsByName.get(instance ?? resource) ?? [];
      const stop = own.find(({ task, node }) => task === 'stop' && node?.name === from);
      const start = own.find(({ task }) => task === 'start');
      // A resource that stays stopped has no outage with an end, and no client notices that a fence device moves.
      if (start === undefined || (start.resource?.kind === 'primitive' && start.resource.fenceDevice)) return [];
      const isNodeLost = decision.cluster.nodes.some(({ name, online }) => name === from && !online);
      // The resources of a lost node are down from the start. Any other is down from the beginning of its stop.
      const lengthMs = (times: Times): number =>
        times.get(start)!.endMs - (isNodeLost || stop === undefined ? 0 : times.get(stop)!.beginMs);
      const usualMs = lengthMs(usual);
      return [{ resource, longestMs: lengthMs(longest), ...(Number.isNaN(usualMs) ? {} : { usualMs }), isNodeLost }];
    });
}

export function outageText({ resource, usualMs, longestMs, isNodeLost }: Outage): string {
  const seconds = (ms: number): string => `${ms < 10_000 ? (ms / 1000).toFixed(1) : Math.round(ms / 1000)} s`;
  const usual = usualMs === undefined ? '' : `about ${seconds(usualMs)}, `;
  return `${resource} is down for ${isNodeLost ? 'the deadtime and then ' : ''}${usual}${seconds(longestMs)} at most`;
}

type Times = ReadonlyMap<Action, { readonly beginMs: number; readonly endMs: number }>;

/** Returns when each action begins and ends. An unknown duration is NaN, and makes all later times NaN. */
function timesOf({ transition, after }: Decision, durationMsOf: (action: Action) => number): Times {
  const times = new Map<Action, { beginMs: number; endMs: number }>();
  for (const action of transition) {
    const beginMs = (after.get(action) ?? []).reduce(
      (endMs, earlier) => Math.max(endMs, times.get(earlier)?.endMs ?? 0),
      0,
    );
    const takesTime = !action.implied && timedTasks.has(action.task);
    times.set(action, { beginMs, endMs: beginMs + (takesTime ? durationMsOf(action) : 0) });
  }
  return times;
}

function timeoutMsOf(cib: Cib, { task, resource }: Action): number {
  if (task !== 'fence') return operationTimeoutMs(cib, resource?.name ?? '', task);
  const pairs = cib.configuration.properties.flatMap((set) => set.pairs);
  return parseDurationMs(pairs.find(({ name }) => name === 'stonith-timeout')?.value ?? '') ?? defaultFenceTimeoutMs;
}

const usualMsOf = (cib: Cib, { task, resource, node }: Action): number =>
  lastDurationMs(cib, resource?.name ?? '', task, node?.name) ?? Number.NaN;

function operationTimeoutMs(cib: Cib, id: string, task: string): number {
  const operation = primitiveWithId(cib, id)?.operations.find(({ name }) => name === task);
  return timeoutOf(operation) ?? defaultTimeout(cib) ?? defaultTimeoutMs;
}

const timeoutOf = (operation: Operation | undefined): number | undefined =>
  operation?.attributes['timeout'] === undefined ? undefined : parseDurationMs(operation.attributes['timeout']);

function defaultTimeout({ configuration }: Cib): number | undefined {
  const pairs = configuration.operationDefaults.filter(({ rule }) => rule === undefined).flatMap((set) => set.pairs);
  const value = pairs.find(({ name }) => name === 'timeout')?.value;
  return value === undefined ? undefined : parseDurationMs(value);
}

const findHistory = finderBy(({ id }: ResourceHistory) => [id]);

/** Returns how long an operation last took, preferably on `node`, or else on any node. */
function lastDurationMs({ status }: Cib, id: string, task: string, node: string | undefined): number | undefined {
  const nodes = [...status.nodes].sort((left, right) => Number(right.uname === node) - Number(left.uname === node));
  for (const { history } of nodes) {
    const operations = findHistory(history, id)?.operations ?? [];
    const durationMs = operations.find(({ attributes }) => attributes['operation'] === task)?.attributes['exec-time'];
    if (durationMs !== undefined && Number(durationMs) > 0) return Number(durationMs);
  }
  return undefined;
}
