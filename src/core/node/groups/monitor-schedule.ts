/**
 * Schedules the recurring status checks (monitor operations) of running resources: each one when it is due, and only a
 * few at a time. monitor.ts calls this in every round of the rules, and acts on the results.
 *
 * Terms:
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - The agent host is the separate process that runs resource agents and outlives the daemon.
 * - A `Watch` holds the schedule and the last result of one resource. It is `proven` once its "stopped" can be trusted.
 * - A watch's `check` is its operation in flight. It is `unreliable` if it reports "stopped" for a started resource
 *   without ever having reported "running", and `degraded` while the agent returns the OCF code for that.
 * - A group's `recheck` is set while a start within it waits for new results.
 */

import { arm, disarm } from '../../base/timers.ts';
import type { Microseconds } from '../../base/types.ts';
import { type CrmConfiguration, crmResource } from '../../config/crm-configuration.ts';
import { isDegraded, type OperationResult } from '../agents.ts';
import { type NodeState, stageOf } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { operationFor } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { intervalOf, selectDueMonitor, type Watch } from './monitor-state.ts';

export const monitorTimer = 'monitor';
/** The most checks in flight on the whole node: half of the processes that the agent host runs at once. */
const checksMax = 4;

/**
 * The first monitor of a promoted instance with `notify=true` is due this long after the promotion. So the notification
 * `post-promote` goes first, and the resources that wait for it do not wait for the monitor too.
 */
export const postPromoteDelayUs: Microseconds = 1_000_000;

export function runDueChecks(state: NodeState): void {
  startChecks(state);
  armMonitorTimer(state);
}

/**
 * Returns whether the result only repeats that a resource runs well, and no rule waits for it. The node machine then
 * need not run its rules (../idle.ts). Crm mode needs every result of a resource that has just failed or is promotable.
 */
export function isRepeatedSuccess(state: NodeState, result: OperationResult): boolean {
  if (result.outcome !== 'running' || isDegraded(result)) return false;
  const group = state.groups.find(({ monitor }) => monitor.watches.some(({ check }) => check?.id === result.id));
  if (group === undefined || group.monitor.recheck !== undefined) return false;
  if (group.monitor.watches.some(({ verifyUs }) => verifyUs !== undefined)) return false;
  const { lastResult, proven, unreliable, degraded } = group.monitor.watches.find(
    ({ check }) => check?.id === result.id,
  )!;
  if (lastResult !== 'running' || !proven || unreliable || degraded !== undefined) return false;
  // `traitsOf` returns the behaviour of the current mode. In haresources mode no repeated result is needed.
  return !traitsOf(state).needsEveryMonitorResult(state, group);
}

/**
 * Cancels the next check of each resource that has lost its monitors since the configuration `before`, as it does in
 * maintenance. Otherwise that check would still run, and count a resource that the administrator stops as failed.
 */
export function cancelRemovedMonitors(state: NodeState, before: CrmConfiguration | undefined): void {
  for (const { key, configuration, monitor } of state.groups) {
    if (crmResource(before, key)?.monitors === undefined) continue;
    for (const [index, watch] of monitor.watches.entries())
      if (index < configuration.resources.length && intervalOf(state.options.monitoring, configuration, index) === 0)
        watch.dueUs = undefined;
  }
}

function startChecks(state: NodeState): void {
  // Probes go first, but a slow one must not keep the failure of another resource from being noticed.
  let freeSlots = checksMax - state.probes.size;
  if (freeSlots <= 0 || stageOf(state) !== 'member' || !state.hostReady) return;
  const due: { readonly group: GroupState; readonly watch: Watch; readonly index: number; readonly dueUs: number }[] =
    [];
  for (const group of state.groups) {
    if (group.snapshot.value === 'restoring') continue;
    const { watches } = group.monitor;
    for (let index = 0; index < watches.length; index++) {
      const watch = watches[index]!;
      const { check, dueUs } = watch;
      if (check !== undefined) freeSlots--;
      // Monitors are suspended while a plan is about to promote, demote or stop the instance.
      if (dueUs !== undefined && dueUs <= state.nowUs && group.isMonitorSuspended !== true)
        due.push({ group, watch, index, dueUs });
    }
  }
  if (freeSlots <= 0) return;
  // The longest overdue go first, so that slow checks at the head of the list cannot starve the others.
  due.sort((left, right) => left.dueUs - right.dueUs);
  for (const { group, watch, index } of due.slice(0, freeSlots)) {
    const intervalMs = intervalOf(state.options.monitoring, group.configuration, index);
    // A crm resource may have several monitors. The rarest one that is due runs, with its own interval and timeout.
    const dueMonitor = selectDueMonitor(
      crmResource(state.options.crm, group.key)?.monitors,
      watch,
      group.startedUs,
      state.nowUs,
    );
    const times = dueMonitor ?? { intervalMs };
    // An interval of 0 means that monitoring is off, so this check was requested once and carries no interval.
    const operation = { ...operationFor(state, group, index, 'status'), ...(intervalMs > 0 ? timesOf(times) : {}) };
    if (dueMonitor !== undefined) watch.lastRunUs = { ...watch.lastRunUs, [dueMonitor.intervalMs]: state.nowUs };
    watch.check = operation;
    watch.checkedUs = state.nowUs;
    watch.dueUs = undefined;
    state.effects.push({ type: 'operation', operation });
  }
}

function timesOf({ intervalMs, timeoutMs }: { readonly intervalMs: number; readonly timeoutMs?: number }) {
  return { intervalMs, ...(timeoutMs === undefined ? {} : { timeoutMs }) };
}

/**
 * Arms the timer for the next check in the future. An overdue check needs no timer: it waits for a result, an agent
 * host or membership, and each of those is an event.
 */
function armMonitorTimer(state: NodeState): void {
  let nextUs: Microseconds | undefined;
  for (const { monitor } of state.groups) {
    for (const { dueUs } of monitor.watches)
      if (dueUs !== undefined && dueUs > state.nowUs && dueUs < (nextUs ?? Number.POSITIVE_INFINITY)) nextUs = dueUs;
  }
  if (nextUs === undefined) disarm(state.timers, monitorTimer);
  else arm(state.timers, monitorTimer, nextUs);
}
