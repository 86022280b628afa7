/**
 * Estimates how long a planned move or restart interrupts a resource, for the preview of a commit and for `what-if`.
 * The usual time is the duration of its last recorded stop and start. The longest time is the sum of their timeouts.
 */
import type { Cib, Operation, Primitive } from '../../../core/cib/model.ts';
import { parseDurationMs } from '../../../core/cib/values.ts';
import type { ActionEntry } from '../../../core/scheduler/report/report.ts';

export interface Outage {
  readonly resource: string;
  /** Absent if the history has no stop and start of the resource. */
  readonly usualMs?: number;
  readonly longestMs: number;
}

const interrupting = new Set(['stop', 'move', 'restart', 'recover']);
/** The timeout of an operation for which none is configured. */
const defaultTimeoutMs = 20_000;

/** `from` is the node on which the resource runs before the action. It is null if the resource does not run. */
export function outagesOf(cib: Cib, actions: readonly ActionEntry[]): readonly Outage[] {
  return actions
    .filter(({ action, from }) => interrupting.has(action) && from !== null)
    .flatMap(({ action, resource = '', from }) => {
      // A resource that stays stopped has no outage with an end.
      if (action === 'stop') return [];
      const tasks = ['stop', 'start'] as const;
      const longestMs = tasks.reduce((sum, task) => sum + operationTimeoutMs(cib, resource, task), 0);
      const durationMs = tasks.map((task) => lastDurationMs(cib, resource, task, from ?? undefined));
      const known = durationMs.every((ms) => ms !== undefined);
      return [
        {
          resource,
          longestMs,
          ...(known ? { usualMs: durationMs.reduce<number>((sum, ms) => sum + (ms ?? 0), 0) } : {}),
        },
      ];
    });
}

export function outageText({ resource, usualMs, longestMs }: Outage): string {
  const seconds = (ms: number): string => `${ms < 10_000 ? (ms / 1000).toFixed(1) : Math.round(ms / 1000)} s`;
  const usual = usualMs === undefined ? '' : `about ${seconds(usualMs)}, `;
  return `${resource} is down for ${usual}${seconds(longestMs)} at most`;
}

function primitiveNamed({ configuration }: Cib, id: string): Primitive | undefined {
  const primitives = configuration.resources.flatMap((resource) => {
    const child = resource.kind === 'clone' ? resource.child : resource;
    return child.kind === 'group' ? child.members : child.kind === 'primitive' ? [child] : [];
  });
  return primitives.find((candidate) => candidate.id === id);
}

function operationTimeoutMs(cib: Cib, id: string, task: string): number {
  const operation = primitiveNamed(cib, id)?.operations.find(({ name }) => name === task);
  return timeoutOf(operation) ?? defaultTimeout(cib) ?? defaultTimeoutMs;
}

const timeoutOf = (operation: Operation | undefined): number | undefined =>
  operation?.attributes['timeout'] === undefined ? undefined : parseDurationMs(operation.attributes['timeout']);

function defaultTimeout({ configuration }: Cib): number | undefined {
  const pairs = configuration.operationDefaults.filter(({ rule }) => rule === undefined).flatMap((set) => set.pairs);
  const value = pairs.find(({ name }) => name === 'timeout')?.value;
  return value === undefined ? undefined : parseDurationMs(value);
}

/** Returns how long an operation last took, preferably on `node`, or else on any node. */
function lastDurationMs({ status }: Cib, id: string, task: string, node: string | undefined): number | undefined {
  const nodes = [...status.nodes].sort((left, right) => Number(right.uname === node) - Number(left.uname === node));
  for (const { history } of nodes) {
    const operations = history.filter((candidate) => candidate.id === id).flatMap((candidate) => candidate.operations);
    const durationMs = operations.find(({ attributes }) => attributes['operation'] === task)?.attributes['exec-time'];
    if (durationMs !== undefined && Number(durationMs) > 0) return Number(durationMs);
  }
  return undefined;
}
