/**
 * Runs the monitors with `role=Stopped` in crm mode, which check that a resource is not running where it should be
 * stopped, for example because somebody has started it by hand. The check itself changes nothing, so it delays no plan
 * and no takeover. If it finds the resource, that counts as a failure. The resource is then probed, and probe.ts stops it
 * or keeps it.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - A group is pending while its resources still belong to another group, and arriving while the peer migrates it here.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
 */
import { arm, disarm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { type CrmMonitor, crmResource } from '../../config/crm-configuration.ts';
import type { OperationResult } from '../agents.ts';
import type { Manager } from '../manager.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { type NodeState, stageOf } from '../state.ts';
import { operationFor } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { startProbe } from './probe.ts';

const timer = 'stopped monitor';
/** The most checks in flight, so that they leave room for the monitors of running resources. */
const checksMax = 2;

/** Issues the checks that are due. This runs in every round of the rules. */
export function settleStoppedMonitors(state: NodeState): void {
  const { nowUs } = state;
  let nextUs = Number.POSITIVE_INFINITY;
  for (const group of state.groups) {
    const monitor = activeMonitorOf(state, group);
    if (monitor === undefined) {
      if (group.stoppedCheck !== undefined) group.stoppedCheck = undefined;
      continue;
    }
    const { intervalMs, timeoutMs, startDelayMs = 0 } = monitor;
    group.stoppedCheck ??= { dueUs: nowUs + Math.max(intervalMs, startDelayMs) * usPerMs };
    if (group.stoppedCheck.operation !== undefined) continue;
    if (group.stoppedCheck.dueUs > nowUs) nextUs = Math.min(nextUs, group.stoppedCheck.dueUs);
    // An overdue check needs no timer, because the result that makes room for it is an event.
    else if (state.groups.filter(({ stoppedCheck }) => stoppedCheck?.operation !== undefined).length < checksMax) {
      const operation = { ...operationFor(state, group, 0, 'status'), intervalMs, timeoutMs };
      group.stoppedCheck = { dueUs: nowUs, operation: operation.id };
      state.effects.push({ type: 'operation', operation });
    }
  }
  if (Number.isFinite(nextUs)) arm(state.timers, timer, nextUs);
  else disarm(state.timers, timer);
}

/** Applies the result of a check. Returns false if no check with this ID is pending. */
export function handleStoppedMonitorResult(
  state: NodeState,
  { id, outcome }: OperationResult,
  manager: Manager,
): boolean {
  const group = state.groups.find(({ stoppedCheck }) => stoppedCheck?.operation === id);
  if (group === undefined) return false;
  group.stoppedCheck = undefined;
  const monitor = activeMonitorOf(state, group);
  if (outcome !== 'running' || monitor === undefined) return true;
  const { key } = group;
  const reason = 'it was running where it should be stopped';
  manager.handleMonitorFailure(state, group, monitor.intervalMs, {
    group: key,
    resource: key,
    said: 'stray',
    reason,
    exitCode: 0,
  });
  // The probe decides what becomes of the copy, so the failure is marked as past, and the scheduler plans no recovery.
  manager.seenRunning(state, group, monitor.intervalMs);
  startProbe(state, group, []);
  return true;
}

/** Returns the group's monitor of the Stopped role, if it has one and is certain to belong in that role here. */
function activeMonitorOf(state: NodeState, group: GroupState): CrmMonitor | undefined {
  if (group.ownership !== 'stopped' || group.isPending || group.isArriving === true) return undefined;
  const monitor = crmResource(state.options.crm, group.key)?.stoppedMonitor;
  if (monitor === undefined || !state.hostReady || stageOf(state) !== 'member') return undefined;
  // During a live migration the resource appears here by right, and stopping it would destroy it.
  const atPeer = peerStatementOf(state, group)?.ownership;
  return atPeer === 'migrating' || atPeer === 'migrated' || isUnmanaged(state, group) ? undefined : monitor;
}
