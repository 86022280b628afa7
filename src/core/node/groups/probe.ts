/**
 * Probes a group for resources that already run although this daemon did not start them, and decides whether to keep
 * them. That happens at boot (they were left behind, or started by the init system), for resources added in crm mode,
 * and after maintenance. Until every resource has answered and the decision is made, the group is `unknown`. That state
 * counts as held, so the peer cannot start the group, and nothing is stopped either.
 *
 * probe-verdict.ts decides between keeping and stopping, and probe-stops.ts orders the stops.
 *
 * Crm mode also follows dependencies: a resource is kept only if those it depends on run here, and its dependents stop
 * before it.
 *
 * Keeping a group passes the ownership gate like a start. Only its missing resources are started (probe-adoption.ts).
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - The guardian is the part of the agent host that stops the resources if the daemon dies or hangs.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - To release a group means to stop it.
 * - In the report, a probe result is `probing`, `nothing`, `address` (the group's address runs there) or `service`
 *   (only other resources do).
 * - The effect `keep` adds running resources to the inventory without calling an agent.
 * - In a `Probe`, `running` holds the indexes of the resources found running, `recorded` means that the inventory has
 *   the group, `isReported` that the finding has been logged, and `conflict` that another machine answers for its
 *   address.
 * - `firstStart` means that this node has no state from an earlier run.
 */

import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { type InventoryEntry, isNotRunningResult, type Operation, type OperationResult } from '../agents.ts';
import { raiseAlarm } from '../alarms.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { permitKeep } from '../ownership/gate.ts';
import type { ProbeResult } from '../ownership/report-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { defersProbe } from '../storage-access.ts';
import { traitsOf } from '../traits.ts';
import { releaseAddresses } from './addresses.ts';
import { isOutdated, sameResource } from './change.ts';
import { findGroup } from './find-group.ts';
import { operationFor, sendToGroup, startGroup, stopGroup } from './group-driver.ts';
import type { GroupState, Probe } from './group-state.ts';
import { isAddress } from './is-address.ts';
import { isUnmanaged } from './maintenance.ts';
import { hasStandardStatus } from './monitor-state.ts';
import { adoptRunning } from './probe-adoption.ts';
import { endProbe, hasAddress, isProbedAsUnmanaged } from './probe-state.ts';
import { demoteFirst, stopDependentsFirst, waitsForDependent, waitsForEndOfMaintenance } from './probe-stops.ts';
import { decideVerdict, peerWaitUs } from './probe-verdict.ts';
import { stopRoleFirst } from './roles.ts';
import { keepFactsFor } from './start-facts.ts';
import { type DependencyStatus, dependencyStatus } from './stop-order.ts';
import { startableResources } from './withheld.ts';

const reprobeIntervalUs = 5 * usPerSecond;
/**
 * The OCF exit codes "generic error" and "failed while promoted". Other errors mean that the resource cannot run here,
 * so it does not.
 */
const failedButActiveCodes: ReadonlySet<number> = new Set([1, 9]);

/**
 * Begins to probe every resource of the group. `entries` is what the agent host's inventory records for it.
 * `wasUnmanaged` says that the resource was left running as unmanaged, so it is adopted even if it has failed.
 */
export function startProbe(
  state: NodeState,
  group: GroupState,
  entries: readonly InventoryEntry[],
  wasUnmanaged: boolean = isUnmanaged(state, group),
): void {
  // The agent of a pending group would report a resource that still belongs to another group. A group is pending while
  // its resources wait for that other group to release them.
  if (group.isPending) return;
  sendToGroup(state, group, { type: 'probe' });
  const { nowUs } = state;
  // A script that an earlier daemon started, and whose status has never reported "running", is `unproven`. It counts as
  // running whatever its status says.
  const unproven = entries.flatMap(({ resource, statusSeenRunning }) => {
    const index = group.configuration.resources.findIndex((other) => sameResource(other, resource));
    return index < 0 || hasStandardStatus(resource) || statusSeenRunning === true ? [] : [index];
  });
  group.probe = {
    pending: [],
    running: [],
    unproven,
    sinceUs: nowUs,
    isReported: false,
    recorded: entries.length > 0,
    keepsHere: false,
    conflict: false,
    nextProbeUs: 0,
    ...(wasUnmanaged ? { wasUnmanaged } : {}),
    ...(entries.some(({ found }) => found !== true) ? { isClusterCopy: true } : {}),
  };
  // With `resource-discovery`, the probe finds nothing without asking the agent. That does not hold for a resource that
  // this node has started, or that an administrator was free to start: it could end up on both nodes.
  if (crmResource(state.options.crm, group.key)?.skipsProbe === true && entries.length === 0 && !wasUnmanaged) return;
  // An agent may need the shared storage even to probe. But what this node has started, and an address, are looked at now.
  const mayWait = entries.length === 0 && !wasUnmanaged && !group.configuration.resources.some(isAddress);
  if (mayWait && defersProbe(state, group.key)) group.probe.awaitsUnfencing = true;
  else requestStatus(state, group, group.configuration.resources.keys());
}

/** Probes a group whose stop failed, to find out whether another stop is needed. */
export function probeAfterFailedStop(state: NodeState, group: GroupState): void {
  sendToGroup(state, group, { type: 'probe' });
  const emptyProbe = { pending: [], running: [], unproven: [], isReported: false, recorded: false, keepsHere: false };
  group.probe = { ...emptyProbe, conflict: false, followsFailedStop: true, sinceUs: state.nowUs, nextProbeUs: 0 };
  requestStatus(state, group, group.configuration.resources.keys());
}

/** Probes a group that a new configuration has added, once, because it may have been started outside the cluster. */
export function probeIfNew(state: NodeState, group: GroupState): void {
  if (group.isNew !== true || group.ownership !== 'stopped') return;
  group.isNew = false;
  startProbe(state, group, []);
}

/** Repeats all open probes for a new agent host, because the previous one never answered them. */
export function repeatProbes(state: NodeState): void {
  for (const group of state.groups) {
    if (group.probe === undefined || group.probe.awaitsUnfencing === true) continue;
    for (const { id } of group.probe.pending) state.probes.delete(id);
    group.probe = { ...group.probe, pending: [], running: [], isReported: false };
    requestStatus(state, group, group.configuration.resources.keys());
  }
}

/** Records the result of a probe. Returns false if the operation was not a probe. */
export function handleProbeResult(state: NodeState, result: OperationResult): boolean {
  const key = state.probes.get(result.id);
  if (key === undefined) return false;
  state.probes.delete(result.id);
  const group = findGroup(state, key);
  const request = group?.probe?.pending.find(({ id }) => id === result.id);
  if (group?.probe === undefined || request === undefined) return true;
  const { index, isRetry } = request;
  group.probe.pending = group.probe.pending.filter(({ id }) => id !== result.id);
  const others = (group.probe.unconfirmed ?? []).filter((other) => other !== index);
  if (result.outcome === 'running') group.probe.unconfirmed = others;
  else if (result.outcome !== 'unknown' || isRetry) group.probe.unconfirmed = [...others, index];
  // A lost result is retried once. If the agent host is dying, its successor gets all probes again.
  if (result.outcome === 'unknown' && !isRetry) requestStatus(state, group, [index], /* isRetry */ true);
  else if (countsAsRunning(group, index, result))
    group.probe.running = [...new Set([...group.probe.running, index])].sort(byNumber);
  else if (mayRunAfterTimeout(state, group, result)) {
    // In crm mode a group has one resource.
    group.probe.running = [index];
    if (group.configuration.roleOf !== undefined || !isProbedAsUnmanaged(state, group)) group.probe.hasTimedOut = true;
  } else group.probe.running = group.probe.running.filter((other) => other !== index);
  // The agent of an unmanaged role has answered at last.
  if (result.outcome === 'running' && isUnmanaged(state, group)) delete group.probe.hasTimedOut;
  if (result.conflictWith !== undefined) noteConflict(state, group, index, result.conflictWith);
  return true;
}

/** Another machine answers for an address. The cluster's own copy may stay in spite of that, so it is logged. */
function noteConflict(state: NodeState, group: GroupState, index: number, hardwareAddress: string): void {
  const { probe, key, configuration } = group;
  if (probe === undefined || probe.conflict) return;
  probe.conflict = true;
  if (probe.isClusterCopy !== true) return;
  const fields = { group: key, resource: configuration.resources[index]?.written ?? '', hardwareAddress };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'address-shared', fields } });
}

/**
 * Returns the probe result for the report, as long as the decision is open or the group is being stopped because of it.
 */
export function probeResultOf(group: GroupState): ProbeResult | undefined {
  const { probe, configuration, ownership } = group;
  if (probe === undefined)
    return ownership === 'stopping' || ownership === 'unknown' ? group.releasedProbeResult : undefined;
  if (probe.awaitsUnfencing === true || (!probe.isReported && probe.pending.length > 0)) return 'probing';
  if (probe.running.length === 0) return 'nothing';
  return hasAddress(probe, configuration.resources) ? 'address' : 'service';
}

/**
 * Keeps or stops a probed group once that can be decided, and otherwise probes it again later. `mayStop` gives false while
 * another group has to stop first.
 */
export function settleProbe(state: NodeState, group: GroupState, mayStop: (group: GroupState) => boolean): void {
  const { probe } = group;
  if (probe?.awaitsUnfencing === true) {
    if (!state.hostReady || defersProbe(state, group.key)) return;
    // The wait for the peer's report begins only now.
    const { awaitsUnfencing: _, ...begun } = probe;
    group.probe = { ...begun, sinceUs: state.nowUs };
    return requestStatus(state, group, group.configuration.resources.keys());
  }
  if (probe === undefined || !state.hostReady || (probe.pending.length > 0 && !probe.isReported)) return;
  if (probe.running.length === 0) return settleNothingFound(state, group, mayStop);
  // The stop had failed and the resource is still there, so the stop is repeated.
  if (probe.followsFailedStop === true) {
    endProbe(state, group);
    return stopGroup(state, group, 'stopped');
  }
  if (!probe.isReported) reportFound(state, group, probe);
  const verdict = decideVerdict(state, group, probe);
  const dependencies =
    verdict === 'keep' && !isProbedAsUnmanaged(state, group) ? dependencyStatus(state, group) : 'satisfied';
  // `dependencyStatus` returns an object that names the missing resource, or `undecided` while one is still being
  // probed or started.
  const lacksDependency = typeof dependencies === 'object';
  if (verdict === 'release' || lacksDependency) {
    const isNext =
      !stopDependentsFirst(state, group) &&
      mayStop(group) &&
      !waitsForDependent(state, group) &&
      !waitsForEndOfMaintenance(state, group, probe);
    // Unmanaged dependents may keep running, but a Promoted role cannot outlast its instance.
    if (isNext && !demoteFirst(state, group)) return release(state, group, dependencies);
  } else if (verdict === 'keep' && dependencies === 'satisfied' && tryKeep(state, group, probe)) return;
  scheduleNextProbe(state, group, probe);
}

/** While the decision waits, the running resources are probed again at intervals, because they may exit meanwhile. */
function scheduleNextProbe(state: NodeState, group: GroupState, probe: Probe): void {
  const { nowUs } = state;
  if (nowUs >= probe.nextProbeUs) {
    probe.nextProbeUs = nowUs + reprobeIntervalUs;
    if (probe.pending.length === 0) requestStatus(state, group, probe.running);
  }
  const waitUntilUs = probe.sinceUs + peerWaitUs(state);
  // The timer only makes the rules run again, at the next probe or when the wait for the peer ends.
  arm(state.timers, 'found', nowUs < waitUntilUs ? Math.min(waitUntilUs, probe.nextProbeUs) : probe.nextProbeUs);
}

/**
 * Keeps the group, or stops it if it lacks a resource that it depends on. Returns false if the gate does not permit
 * keeping it, or not yet.
 */
function tryKeep(state: NodeState, group: GroupState, probe: Probe): boolean {
  const permit = permitKeep(keepFactsFor(state, group), !isHeartbeat3Peer(state));
  if (!permit.ok) return false;
  const key = group.configuration.key;
  const missing = findMissingDependency(probe, group.configuration.resources);
  if (missing !== undefined) {
    release(state, group, { missing: missing.written });
    return true;
  }
  const hasWithheld = startableResources(state, group).length < group.configuration.resources.length;
  if (hasWithheld && !isProbedAsUnmanaged(state, group)) {
    release(state, group);
    return true;
  }
  const event = adoptRunning(state, group, probe);
  endProbe(state, group);
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'found-kept', fields: { group: key } } });
  startGroup(state, group, event, permit.value);
  return true;
}

/**
 * Returns a stopped service to the left of a running one. S10 (order): a service must not keep running while its file
 * system is mounted under it.
 */
function findMissingDependency(
  { running }: Probe,
  resources: readonly ResourceConfiguration[],
): ResourceConfiguration | undefined {
  const services = running.filter((index) => !isAddress(resources[index]!));
  const last = services.at(-1) ?? 0;
  return resources.find((resource, index) => index < last && !running.includes(index) && !isAddress(resource));
}

function release(state: NodeState, group: GroupState, dependencies: DependencyStatus = 'satisfied'): void {
  if (typeof dependencies === 'object') {
    const fields = { group: group.configuration.key, resource: dependencies.missing };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-without-its-base', fields } });
  }
  const probeResult = probeResultOf(group);
  endProbe(state, group);
  group.releasedProbeResult = probeResult;
  const fields = { group: group.configuration.key, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-released', fields } });
  // The addresses are removed at once, ahead of the ordered stop. A leaving node then offers the group to the peer.
  releaseAddresses(state, [group]);
  stopGroup(state, group, stageOf(state) === 'leaving' ? 'offered' : 'stopped');
}

/**
 * Ends a probe that found nothing running. If the agent host has the group in its inventory, the group is stopped
 * anyway, because only a stop removes the entry. That stop keeps the stop order, since a status may be wrong.
 */
function settleNothingFound(state: NodeState, group: GroupState, mayStop: (group: GroupState) => boolean): void {
  // A resource that crashed while it was unmanaged gets its stop now, which removes what the crash has left behind.
  const hasCrashed =
    group.probe?.wasUnmanaged === true && !isUnmanaged(state, group) && traitsOf(state).awaitsRecovery(state, group);
  const isRecorded = group.probe?.recorded === true && (hasCrashed || !isProbedAsUnmanaged(state, group));
  if (isRecorded && (stopDependentsFirst(state, group) || !mayStop(group))) return;
  // The administrator may have restarted it manually with the new parameters, so it is probed with those too
  // (`probeIfNew`).
  if (isProbedAsUnmanaged(state, group) && isOutdated(group)) group.isNew = true;
  endProbe(state, group);
  // If it was moved to the peer by hand, the peer waits for this stop instead of giving up its own copy.
  if (isRecorded && hasCrashed) group.releasedProbeResult = 'nothing';
  // `stopRoleFirst` demotes a promoted instance before it stops. The event `absent` makes the group `stopped` without
  // calling an agent.
  if (isRecorded) stopRoleFirst(state, group, stageOf(state) === 'leaving' ? 'offered' : 'stopped');
  else sendToGroup(state, group, { type: 'absent' });
}

/**
 * Reports what was found, first to the agent host, because the guardian stops only what is in its inventory, and then
 * in the log.
 */
function reportFound(state: NodeState, group: GroupState, probe: Probe): void {
  const code = foundCode(state, probe);
  probe.isReported = true;
  probe.recorded = true;
  probe.nextProbeUs = state.nowUs + reprobeIntervalUs;
  const { key, resources } = group.configuration;
  const operations = probe.running.map((index) => operationFor(state, group, index, 'start'));
  state.effects.push({ type: 'keep', operations });
  if (probe.wasUnmanaged === true) return;
  const services = probe.running.map((index) => resources[index]!).filter((resource) => !isAddress(resource));
  const fields = { group: key, outcome: 'running', units: services.map(({ type }) => type).join(' ') };
  const problem = { code, fields };
  state.effects.push({ type: 'log', level: 'warning', message: problem });
  if (state.firstStart) raiseAlarm(state, { code: 'found-running-kept', fields: { group: key } }, key);
}

/** Returns the log code that says where a running resource came from. */
function foundCode({ bootUs }: NodeState, { recorded, sinceUs }: Probe): string {
  if (recorded) return 'found-left-running';
  return sinceUs === bootUs ? 'found-running-at-boot' : 'found-running-stray';
}

function requestStatus(state: NodeState, group: GroupState, indexes: Iterable<number>, isRetry = false): void {
  const { probe } = group;
  if (probe === undefined) return;
  for (const index of indexes) {
    const status = operationFor(state, group, index, 'status');
    // For an address, `careful` also checks whether another machine answers for it. With `endsHold`, the agent host
    // removes a resource that is not running from its inventory, without a stop.
    const operation: Operation<'status'> = {
      ...status,
      ...(isAddress(status.resource) ? { careful: true } : {}),
      ...(probe.followsFailedStop === true || isProbedAsUnmanaged(state, group) ? { endsHold: true } : {}),
    };
    state.probes.set(operation.id, group.configuration.key);
    probe.pending = [...probe.pending, { id: operation.id, index, isRetry }];
    state.effects.push({ type: 'operation', operation });
  }
}

/**
 * Interprets a probe result. An address counts as running unless its agent says that it is not. Many scripts have no
 * usable status, so a service counts as running only if its agent reports it running, or running but failed.
 */
function countsAsRunning({ configuration, probe }: GroupState, index: number, result: OperationResult): boolean {
  const { outcome, exitCode } = result;
  const resource = configuration.resources[index]!;
  if (probe?.unproven.includes(index) === true) return true;
  // No stop follows in these cases, so a probe that fails or times out must not count as "stopped".
  if (probe?.followsFailedStop === true || (probe?.wasUnmanaged === true && probe.recorded))
    return !isNotRunningResult(result);
  if (isAddress(resource)) return outcome !== 'not-running';
  if (outcome === 'failed') return resource.kind !== 'script' && failedButActiveCodes.has(exitCode ?? 0);
  return outcome === 'running';
}

/**
 * In crm mode a probe has a short timeout, so a slow agent must not let the peer start or promote a second copy. An
 * unmanaged Promoted role is left out if the peer is promoted already, since holding it would then prevent nothing.
 */
function mayRunAfterTimeout(state: NodeState, group: GroupState, { outcome }: OperationResult): boolean {
  const { resources, roleOf } = group.configuration;
  if (outcome !== 'timeout' || resources[0].kind !== 'call') return false;
  const isPromotedAtPeer = state.peer.presence === 'up' && peerStatementOf(state, group)?.ownership === 'running';
  return roleOf === undefined || !isProbedAsUnmanaged(state, group) || !isPromotedAtPeer;
}

const byNumber = (left: number, right: number): number => left - right;
