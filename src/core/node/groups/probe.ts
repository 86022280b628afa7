/**
 * What already runs when the daemon starts, and that nobody has watched: left behind, or started by the boot of the machine.
 * Every resource is asked. Until all have answered and it is decided what becomes of the group, it counts as held (`u`), so the
 * peer cannot start it meanwhile; nothing is stopped either.
 *
 *   the peer holds it                       stopped here
 *   the peer is heard and does not          kept, without a stop; what is missing is started. If both found it, the one with
 *                                           the address keeps it, else the owner
 *   nobody was ever heard, on a first start kept, as long as no other machine answers for its address; what is missing is
 *                                           started after initdead
 *   anything else                           released
 *
 * In crm mode that goes along the chains: what is kept waits for what it rests on, and is released where that does not run here;
 * before something is released, whatever rests on it is.
 *
 * To keep it is a start like any other: the ownership gate decides, and agents do nothing to what runs.
 */

import { arm } from '../../base/timers.ts';
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { ResourceConfiguration } from '../../config/configuration.ts';
import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import { type InventoryEntry, isNotRunningResult, type Operation, type OperationResult } from '../agents.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { factsFor, peerStatementOf } from '../ownership/facts.ts';
import { effectiveOwner, evidenceForFound } from '../ownership/gate.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import type { ProbeResult } from '../ownership/report-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { isAddress, releaseAddresses } from './addresses.ts';
import { isOutdated, sameResource } from './change.ts';
import { findGroup } from './find-group.ts';
import { operationFor, sendToGroup, startGroup, stopGroup } from './group-driver.ts';
import type { GroupState, Probe } from './group-state.ts';
import { isGivingAway } from './handover-phase.ts';
import { isUnmanaged } from './maintenance.ts';
import { hasStandardStatus } from './monitor-state.ts';
import { isBeingRenamed, peerHoldOfSameResource } from './renaming/identity.ts';
import { findHeldRole, stopRoleFirst } from './roles.ts';
import { dependencyStatus } from './stop-order.ts';

const reprobeIntervalUs = 5 * usPerSecond;
/** OCF: generic error, failed while promoted. Other codes say that it cannot run here: nothing does. */
const failedButActiveCodes: ReadonlySet<number> = new Set([1, 9]);

/** At boot: nobody knows whether any of it runs here. */
export function startProbe(
  state: NodeState,
  group: GroupState,
  entries: readonly InventoryEntry[],
  wasUnmanaged: boolean = isUnmanaged(state, group),
): void {
  // The agent of a pending group would report a resource that still belongs to another group.
  if (group.isPending) return;
  sendToGroup(state, group, { type: 'look' });
  const { nowUs } = state;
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
  };
  requestStatus(state, group, group.configuration.resources.keys());
}

/** After a failed stop: what agents can tell of it is asked before another stop. */
export function probeAfterFailedStop(state: NodeState, group: GroupState): void {
  sendToGroup(state, group, { type: 'look' });
  const emptyProbe = { pending: [], running: [], unproven: [], isReported: false, recorded: false, keepsHere: false };
  group.probe = { ...emptyProbe, conflict: false, followsFailedStop: true, sinceUs: state.nowUs, nextProbeUs: 0 };
  requestStatus(state, group, group.configuration.resources.keys());
}

/** What a change of the configuration has brought may run already: somebody else has started it. */
export function probeIfNew(state: NodeState, group: GroupState): void {
  if (group.isNew !== true || group.ownership !== 'stopped') return;
  group.isNew = false;
  startProbe(state, group, []);
}

/** A new agent host: what the one before it was asked is unanswered. */
export function repeatProbes(state: NodeState): void {
  for (const group of state.groups) {
    if (group.probe === undefined) continue;
    for (const { id } of group.probe.pending) state.probes.delete(id);
    group.probe = { ...group.probe, pending: [], running: [], isReported: false };
    requestStatus(state, group, group.configuration.resources.keys());
  }
}

/** False: it was not asked here. */
export function handleProbeResult(state: NodeState, result: OperationResult): boolean {
  const key = state.probes.get(result.id);
  if (key === undefined) return false;
  state.probes.delete(result.id);
  const group = findGroup(state, key);
  const request = group?.probe?.pending.find(({ id }) => id === result.id);
  if (group?.probe === undefined || request === undefined) return true;
  const { index, isRetry } = request;
  group.probe.pending = group.probe.pending.filter(({ id }) => id !== result.id);
  // The host may be dying: its next one is asked everything anew.
  if (result.outcome === 'unknown' && !isRetry) requestStatus(state, group, [index], true);
  else if (countsAsRunning(group, index, result))
    group.probe.running = [...new Set([...group.probe.running, index])].sort(byNumber);
  else group.probe.running = group.probe.running.filter((other) => other !== index);
  if (result.conflictWith !== undefined) group.probe.conflict = true;
  return true;
}

/** Only while it is open what becomes of it, or it is being let go of. */
export function probeResultOf(group: GroupState): ProbeResult | undefined {
  const { probe, configuration } = group;
  if (probe === undefined) return group.ownership === 'stopping' ? group.releasedProbeResult : undefined;
  if (!probe.isReported && probe.pending.length > 0) return 'probing';
  if (probe.running.length === 0) return 'nothing';
  return hasAddress(probe, configuration.resources) ? 'address' : 'service';
}

/** Of a group that is held because it was found here: what becomes of it, if that can be said. `mayStop`: nothing else stops before it. */
export function settleProbe(state: NodeState, group: GroupState, mayStop: boolean): void {
  const { probe } = group;
  if (probe === undefined || !state.hostReady || (probe.pending.length > 0 && !probe.isReported)) return;
  if (probe.running.length === 0) return settleNothingFound(state, group, mayStop);
  if (probe.followsFailedStop === true) {
    endProbe(state, group);
    return stopGroup(state, group, 'stopped');
  }
  if (!probe.isReported) reportFound(state, group, probe);
  const verdict = decideVerdict(state, group, probe);
  const dependencies =
    verdict === 'keep' && !isProbedAsUnmanaged(state, group) ? dependencyStatus(state, group) : 'there';
  if (verdict === 'release' || typeof dependencies === 'object') {
    if (!stopDependentsFirst(state, group) && mayStop && !waitsForDependent(state, group))
      return release(state, group, dependencies);
  } else if (verdict === 'keep' && dependencies === 'there' && tryKeep(state, group, probe)) return;
  const { nowUs } = state;
  if (nowUs >= probe.nextProbeUs) {
    probe.nextProbeUs = nowUs + reprobeIntervalUs;
    if (probe.pending.length === 0) requestStatus(state, group, probe.running);
  }
  const waitUntilUs = probe.sinceUs + peerWaitUs(state);
  arm(state.timers, 'found', nowUs < waitUntilUs ? Math.min(waitUntilUs, probe.nextProbeUs) : probe.nextProbeUs);
}

/** What was found and not decided goes the way of everything that may run: it is stopped. */
export function endProbe(state: NodeState, group: GroupState): void {
  group.probe = undefined;
  endAlarm(state, 'found-running-kept', group.configuration.key);
}

type Verdict = 'wait' | 'keep' | 'release';

function decideVerdict(state: NodeState, group: GroupState, probe: Probe): Verdict {
  const { peer } = state;
  if (stageOf(state) === 'leaving') return isUnmanaged(state, group) ? 'wait' : 'release';
  if (probe.conflict) return 'release';
  if (group.wanted === undefined && traitsOf(state).stopsProbedOrphans && !survivesRemoval(state, group))
    return 'release';
  const mayStillWait = state.nowUs < probe.sinceUs + peerWaitUs(state);
  // The gate has the last word. An instance takes its new name first, which waits for the end of its demotion.
  if (group.isShared) return group.wanted === undefined && isBeingRenamed(state, group) ? 'wait' : 'keep';
  // An unmanaged resource is stopped only where S1 demands it.
  if (isProbedAsUnmanaged(state, group) && (peer.presence !== 'up' || !peer.fresh)) return 'keep';
  const isFirstStartWithAddress = state.firstStart && hasAddress(probe, group.configuration.resources);
  switch (peer.presence) {
    case 'up':
      if (!peer.fresh || peer.report === undefined) return mayStillWait || isFirstStartWithAddress ? 'wait' : 'release';
      return verdictFromPeerReport(state, group, probe);
    case 'never':
      // The gate has the last word: not before initdead, and not without a proof where one is needed.
      if (isFirstStartWithAddress || mayKeepAddedGroup(state, group)) return 'keep';
      return mayStillWait ? 'wait' : 'release';
    default:
      return mayKeepAddedGroup(state, group) ? 'keep' : 'release';
  }
}

/** No configuration names it any more, and it goes on all the same: under another name, or as it is. */
const survivesRemoval = (state: NodeState, group: GroupState): boolean =>
  state.options.crm?.keepsRemoved === true || state.options.awaitsCib === true || isBeingRenamed(state, group);

/** New to a cluster of which this node is all there is: the gate knows whether that is certain. */
function mayKeepAddedGroup(state: NodeState, group: GroupState): boolean {
  return group.isNew === false && evidenceForFound(factsFor(state, group), true).ok;
}

function verdictFromPeerReport(state: NodeState, group: GroupState, probe: Probe): Verdict {
  const peerStatement = peerStatementOf(state, group) ?? peerHoldOfSameResource(state, group);
  // In crm mode it has not read of it yet.
  if (peerStatement === undefined) return traitsOf(state).replicatesConfiguration ? 'wait' : 'release';
  if (peerStatement.probeResult === 'probing' || peerStatement.probeResult === 'nothing') return 'wait';
  // It read what both have found before this node did, and has decided.
  if (peerStatement.probeResult !== undefined && peerStatement.ownership === 'stopping') return 'wait';
  if (peerStatement.probeResult !== undefined) {
    probe.keepsHere = winsTieBreak(state, group, probe, peerStatement.probeResult, peerStatement.owner);
    return probe.keepsHere ? 'wait' : 'release';
  }
  // It lets go of what both had found.
  if (probe.keepsHere && (peerStatement.ownership === 'unknown' || peerStatement.ownership === 'stopping'))
    return 'wait';
  // The peer does not monitor it, and probes it when it reads that it was found here (reprobe.ts).
  if (peerStatement.staysRunning === true) return 'wait';
  return isHeld(peerStatement.ownership) ? 'release' : 'keep';
}

/** Both nodes found it running: the same answer on both. */
function winsTieBreak(
  state: NodeState,
  group: GroupState,
  probe: Probe,
  peerResult: ProbeResult,
  ownerByPeer: string,
): boolean {
  const hasAddressHere = hasAddress(probe, group.configuration.resources);
  const hasAddressAtPeer = peerResult === 'address';
  if (hasAddressHere !== hasAddressAtPeer) return hasAddressHere;
  return effectiveOwner(group.configuration.owner, ownerByPeer) === state.options.self;
}

/** False: the gate does not permit it, or not yet. */
function tryKeep(state: NodeState, group: GroupState, probe: Probe): boolean {
  const evidence = evidenceForFound(
    factsFor(state, group, isHeartbeat3Peer(state) && isGivingAway(state, group)),
    !isHeartbeat3Peer(state),
  );
  if (!evidence.ok) return false;
  const key = group.configuration.key;
  const missing = findMissingDependency(probe, group.configuration.resources);
  if (missing !== undefined) {
    release(state, group, { missing: missing.written });
    return true;
  }
  const isAdopted = isProbedAsUnmanaged(state, group);
  endProbe(state, group);
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'found-kept', fields: { group: key } } });
  if (isAdopted) {
    group.startedUs = state.nowUs;
    const operations = probe.running.map((index) => ({ ...operationFor(state, group, index, 'start'), isAdopted }));
    state.effects.push({ type: 'keep', operations });
  }
  startGroup(state, group, evidence.value, isAdopted ? 'adopt' : 'start');
  return true;
}

const isProbedAsUnmanaged = (state: NodeState, group: GroupState): boolean =>
  group.probe?.wasUnmanaged === true || isUnmanaged(state, group);

/** A service that runs beside a file system that is not there must not go on when that is mounted over it (S10). */
function findMissingDependency(
  { running }: Probe,
  resources: readonly ResourceConfiguration[],
): ResourceConfiguration | undefined {
  const services = running.filter((index) => !isAddress(resources[index]!));
  const last = services.at(-1) ?? 0;
  return resources.find((resource, index) => index < last && !running.includes(index) && !isAddress(resource));
}

/** S10. True: something rests on it, and ends first. */
function stopDependentsFirst(state: NodeState, base: GroupState): boolean {
  const { groups, options } = state;
  if (!traitsOf(state).hasStopOrder(state)) {
    // Without a configuration only that is known.
    const role = findHeldRole(state, base);
    if (role !== undefined) markForStop(state, role);
    return role !== undefined;
  }
  const isUp = (group: GroupState): boolean =>
    !isUnmanaged(state, group) &&
    (group.ownership === 'running' ? group.unmanaged === undefined : group.probe !== undefined);
  const up = new Map<string, GroupState>(groups.flatMap((group) => (isUp(group) ? [[group.key, group]] : [])));
  const dependents = heldStoppingBefore(base.key, new Set(up.keys()), options.crm?.lettingGo);
  for (const name of dependents) markForStop(state, up.get(name)!);
  return dependents.length > 0;
}

/** S10. Unmanaged resources have no turn in stop-order.ts, because most of them stay. Those that must yield keep their order here. */
function waitsForDependent(state: NodeState, base: GroupState): boolean {
  if (!isProbedAsUnmanaged(state, base)) return false;
  const isAboutToStop = (group: GroupState): boolean =>
    group.probe === undefined
      ? group.ownership === 'stopping' || group.ownership === 'unknown'
      : !group.probe.isReported || decideVerdict(state, group, group.probe) === 'release';
  const stopping = new Set<string>(state.groups.filter(isAboutToStop).map(({ key }) => key));
  const table = state.options.crm?.lettingGo;
  // In a circle of orders, the first one waits for nothing.
  const earlier = inStopOrder(stopping, table);
  return heldStoppingBefore(base.key, stopping, table).some((key) => earlier.indexOf(key) < earlier.indexOf(base.key));
}

function markForStop(state: NodeState, group: GroupState): void {
  if (group.ownership === 'running') sendToGroup(state, group, { type: 'suspect' });
  else endProbe(state, group);
}

function release(
  state: NodeState,
  group: GroupState,
  dependencies: ReturnType<typeof dependencyStatus> = 'there',
): void {
  if (typeof dependencies === 'object') {
    const fields = { group: group.configuration.key, resource: dependencies.missing };
    state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-without-its-base', fields } });
  }
  const probeResult = probeResultOf(group);
  endProbe(state, group);
  group.releasedProbeResult = probeResult;
  const fields = { group: group.configuration.key, peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'found-released', fields } });
  releaseAddresses(state, [group]);
  stopGroup(state, group, stageOf(state) === 'leaving' ? 'offered' : 'stopped');
}

/**
 * What ended by itself since it was found is stopped all the same: only that takes it off the host's record. In its turn, since a
 * status may be wrong.
 */
function settleNothingFound(state: NodeState, group: GroupState, mayStop: boolean): void {
  const isRecorded = group.probe?.recorded === true && !isProbedAsUnmanaged(state, group);
  if (isRecorded && (stopDependentsFirst(state, group) || !mayStop)) return;
  // The administrator may have restarted it by hand with the new parameters, so it is probed with those too (probeIfNew).
  if (isProbedAsUnmanaged(state, group) && isOutdated(group)) group.isNew = true;
  endProbe(state, group);
  if (isRecorded) stopRoleFirst(state, group, stageOf(state) === 'leaving' ? 'offered' : 'stopped');
  else sendToGroup(state, group, { type: 'absent' });
}

/** The administrator, and first of all the host: a guardian lets go only of what it knows. */
function reportFound(state: NodeState, group: GroupState, probe: Probe): void {
  probe.isReported = true;
  probe.recorded = true;
  probe.nextProbeUs = state.nowUs + reprobeIntervalUs;
  const { key, resources } = group.configuration;
  const operations = probe.running.map((index) => operationFor(state, group, index, 'start'));
  state.effects.push({ type: 'keep', operations });
  if (probe.wasUnmanaged === true) return;
  const services = probe.running.map((index) => resources[index]!).filter((resource) => !isAddress(resource));
  const fields = { group: key, outcome: 'running', units: services.map(({ type }) => type).join(' ') };
  const problem = { code: 'found-running-at-boot', fields };
  state.effects.push({ type: 'log', level: 'warning', message: problem });
  if (state.firstStart) raiseAlarm(state, { code: 'found-running-kept', fields: { group: key } }, key);
}

function requestStatus(state: NodeState, group: GroupState, indexes: Iterable<number>, isRetry = false): void {
  const { probe } = group;
  if (probe === undefined) return;
  for (const index of indexes) {
    const status = operationFor(state, group, index, 'status');
    // An address that is here: does anybody else answer for it?
    const operation: Operation = {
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
 * An address counts as here unless its agent says that it is not. Many a script has no status worth the name: a service
 * counts only when it says that it runs, or that it is broken.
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

const hasAddress = ({ running }: Probe, resources: readonly ResourceConfiguration[]): boolean =>
  running.some((index) => isAddress(resources[index]!));

/** So long a peer may take to be heard. */
const peerWaitUs = ({ options }: NodeState): Microseconds => Math.min(options.deadtimeMs, options.initdeadMs) * usPerMs;

const byNumber = (left: number, right: number): number => left - right;
