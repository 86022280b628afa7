/** What is known of one running resource from asking for its status, as plain data in the node's state. */

import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../config/configuration.ts';
import type { CrmMonitor } from '../../config/crm-configuration.ts';
import { builtInAgentTypes } from '../../config/parse/resource.ts';
import type { MonitoringOptions } from '../../config/resources/monitoring.ts';
import type { Operation } from '../agents.ts';

/** What its status said last. `unknown`: it gave no answer in time, or none that means anything. */
export type WatchState = 'running' | 'stopped' | 'failed' | 'unknown';

export interface Watch {
  /** The resource as haresources writes it. */
  readonly written: string;
  /** The status call in flight. */
  check: Operation | undefined;
  /** When to ask next; `undefined`: not at all. */
  dueUs: Microseconds | undefined;
  checkedUs: Microseconds;
  lastResult: WatchState | undefined;
  lastResultUs: Microseconds;
  /** Answers since it was last started: the first of them comes too early to be acted upon. */
  resultCount: number;
  /** Its status has said "running" while it ran here, so "stopped" means something. */
  proven: boolean;
  /** Its status said "stopped" of what had just been started, and has never said anything else. */
  unreliable: boolean;
  /** It runs, and its agent says that something is wrong: since when, and by which of its monitors. */
  degraded?:
    | {
        readonly sinceUs: Microseconds;
        readonly intervalMs: number;
        readonly exitCode: number;
        readonly reason: string;
      }
    | undefined;
  /** Where there are several monitors: when each was last asked, by its interval. */
  lastRunUs?: Readonly<Record<number, Microseconds>> | undefined;
}

export interface Monitor {
  /** In the order of the group's resources. */
  watches: Watch[];
  /** The group has been running, as far as this node knows, since this rule was last applied. */
  watching: boolean;
  /** Leftmost resource that is started again in place: what is known of those to the left of it stays. */
  restartedFrom: number | undefined;
  restartedUs: Microseconds;
  /** When failures were found, within the window. */
  failures: Microseconds[];
  /** The last failure, in words of the log, and how often this node has restarted something of the group. */
  lastFailed: string | undefined;
  restarts: number;
  /** No more restarts here before then, and nobody who could take the group. */
  waitUntilUs: Microseconds | undefined;
  /** A part of the group is to be started once what stands to the left of it has been found running, asked since then. */
  recheck?: Recheck | undefined;
}

export interface Recheck {
  readonly sinceUs: Microseconds;
  /** Indexes of those that are asked. */
  readonly indexes: readonly number[];
  /** The resource whose failure is the reason; `undefined`: a reload adds something. */
  readonly failed?: number;
}

/**
 * Several monitors of one resource take turns at the pace of the most frequent one: whenever a rarer one is due it is asked
 * instead, since it looks more closely.
 */
export function selectDueMonitor(
  monitors: readonly CrmMonitor[] | undefined,
  { lastRunUs = {} }: Watch,
  startedUs: Microseconds,
  nowUs: Microseconds,
): CrmMonitor | undefined {
  const isDue = ({ intervalMs }: CrmMonitor): boolean =>
    nowUs - Math.max(startedUs, lastRunUs[intervalMs] ?? 0) >= intervalMs * usPerMs;
  return monitors?.findLast(isDue) ?? monitors?.[0];
}

export function createMonitor(configuration: GroupConfiguration): Monitor {
  return {
    watches: configuration.resources.map(createWatch),
    watching: false,
    restartedFrom: undefined,
    restartedUs: 0,
    failures: [],
    lastFailed: undefined,
    restarts: 0,
    waitUntilUs: undefined,
    recheck: undefined,
  };
}

/** The list of the group has changed: what is known of a resource goes with it. */
export function syncWatches(monitor: Monitor, resources: readonly ResourceConfiguration[]): void {
  const known = new Map(monitor.watches.map((watch) => [watch.written, watch]));
  monitor.watches = resources.map((resource) => known.get(resource.written) ?? createWatch(resource));
  monitor.recheck = undefined;
}

export function createWatch(resource: ResourceConfiguration): Watch {
  return {
    written: resource.written,
    check: undefined,
    dueUs: undefined,
    checkedUs: 0,
    lastResult: undefined,
    lastResultUs: 0,
    resultCount: 0,
    proven: hasStandardStatus(resource),
    unreliable: false,
    degraded: undefined,
    lastRunUs: undefined,
  };
}

/**
 * Own agents and OCF agents answer by a contract. What a script of resource.d or init.d prints is judged by words, and many
 * a script knows no status at all: it has to show once that it can say "running". So has a unit of systemd, whose word may
 * mean somebody's own script.
 */
export function hasStandardStatus(resource: ResourceConfiguration): boolean {
  return resource.kind !== 'script' || builtInAgentTypes.includes(resource.type);
}

/** The most particular interval counts: the word as written, then the group, then the type. */
export function intervalOf(options: MonitoringOptions, group: GroupConfiguration, index: number): number {
  const resource = group.resources[index]!;
  for (const name of [resource.written, group.key, resource.type]) {
    const intervalMs = options.intervalsMs[name];
    if (intervalMs !== undefined) return intervalMs;
  }
  return options.intervalMs;
}
