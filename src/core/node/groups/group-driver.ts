/**
 * Drives the state machine of each group (group-machine.ts): it turns the machine's actions into operations for the
 * agent host, and their results into events. Both haresources mode and crm mode start and stop groups through this
 * file. Every start operation is built by the ownership gate (`authorizeStart`), which demands evidence that the peer
 * does not run the group.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - An offer is a reported state that lets the peer start the group.
 * - The event `suspect` marks a group as possibly running, so that it gets stopped.
 * - A group's `snapshot` is the state of its machine, and `ownership` the simpler state that is reported to the peer.
 * - The kinds of evidence that matter here are `peerConfirmedStopped` (the peer's report, whose state for the group is
 *   recorded as `letter`), `operator` (an administrator's confirmation) and `unprotected` (the peer's silence alone).
 * - `takenUnfenced` marks a group that a node took over from a silent peer without fencing it.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 */

import { assert } from '../../base/assert.ts';
import { advance, type MachineAction } from '../../base/machine.ts';
import { isNonEmpty } from '../../base/non-empty.ts';
import { arm, disarm } from '../../base/timers.ts';
import { type GroupKey, usPerMs, usPerSecond } from '../../base/types.ts';
import { crmResource } from '../../config/crm-configuration.ts';
import { heldStoppingBefore } from '../../config/resources/stop-order.ts';
import type { AgentAction, InventoryEntry, Operation, OperationResult } from '../agents.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { Permit, StartEvidence } from '../evidence.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import { mayRunAtPeer } from '../ownership/facts.ts';
import { authorizeStart, permitPart } from '../ownership/gate.ts';
import { changeOwnership, unpublished } from '../ownership/ownership-record.ts';
import { isOffered } from '../ownership/ownership-state.ts';
import { decodeOwnership } from '../ownership/state-letters.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { countAttempt, endBackOff } from './back-off.ts';
import { clearLeftOut, finishChange, leaveOut, sameResource, setResources } from './change.ts';
import {
  type AfterStop,
  type GroupChange,
  type GroupEvent,
  groupMachine,
  ownershipOfMachineState,
} from './group-machine.ts';
import type { GroupState } from './group-state.ts';
import { keepsHealthyPart, resumeRetries } from './healthy-part.ts';
import { breaksLeaseTerms } from './lease-terms.ts';
import { syncWatches } from './monitor-state.ts';
import { verifyAfterStart } from './network-loss.ts';
import { chooseAgentName, resetAgentName } from './renaming/identity.ts';
import { forgetReplicationReports } from './replication-reports.ts';
import { endStrayAddressAlarms } from './stray-addresses.ts';
import { startableResources, withheldHere } from './withheld.ts';

/** A group that ran here this recently is started without the check for another user of its address (`isColdStart`). */
const recentRunUs = 10 * usPerSecond;

/** The permit that each event needs. `start` also completes a group of which a probe has found a part. */
interface PermitOfEvent {
  readonly start: Permit<'start' | 'keep'>;
  readonly adopt: Permit<'keep'>;
  readonly arrive: Permit<'arrival'>;
}

/**
 * Begins to start a group, which is possible only here. The permit is stored, and passed to the gate for each
 * resource. `event` is `arrive` for the target's half of a live migration, and `adopt` for a running resource that is
 * kept without calling its agent.
 */
export function startGroup<Event extends keyof PermitOfEvent>(
  state: NodeState,
  group: GroupState,
  event: Event,
  evidence: PermitOfEvent[Event],
): void {
  // A resource that has migrated here is active, whatever this node was still waiting for.
  if (event === 'arrive') group.isPending = false;
  // In crm mode the agent receives one resource name from start to stop, even if the resource is renamed meanwhile. It
  // is chosen here, and reset in `resetAfterStop`.
  if (group.ownership === 'stopped') chooseAgentName(state, group);
  if (group.ownership === 'stopped' && event === 'start') forgetReplicationReports(state, group);
  const startable = group.ownership === 'stopped' ? startableResources(state, group) : [];
  if (isNonEmpty(startable) && startable.length < group.configuration.resources.length) setResources(group, startable);
  endStrayAddressAlarms(state, group);
  group.evidence = evidence;
  group.decidedUs = state.nowUs;
  group.failedResource = undefined;
  group.takenUnfenced = evidence.kind === 'unprotected' || isBasedOnManualConfirmation(state, evidence);
  // The next keepalive publishes the start. The peer's acknowledgement of that version shows that it knows.
  group.heldAtVersion = unpublished;
  // An administrator's confirmation that the group has stopped on the peer is valid for one start only. The result of
  // the probe that led to the last stop is obsolete too.
  group.confirmedStoppedBy = undefined;
  group.releasedProbeResult = undefined;
  if (evidence.kind === 'operator') group.stopFailedAtPeer = false;
  const fields = { group: group.configuration.key, evidence: evidence.kind };
  // An adopted resource is not started, and the caller has logged that it is kept.
  if (event !== 'adopt')
    state.effects.push({
      type: 'log',
      level: evidence.kind === 'unprotected' ? 'warning' : 'notice',
      message: { code: 'group-starting', fields },
    });
  advanceGroup(state, group, { type: event });
}

/**
 * An administrator who confirms that the peer is off may be mistaken. The start then counts as unfenced, so the peer
 * keeps the group after a split brain.
 */
function isBasedOnManualConfirmation({ fencing }: NodeState, { kind }: StartEvidence): boolean {
  return kind === 'operator' && fencing.proof?.by === 'operator';
}

/**
 * Begins to stop a group. `after` is the state that follows: `stopped`, `offered` or `failed` (as after a failed
 * start).
 */
export function stopGroup(state: NodeState, group: GroupState, after: AfterStop): void {
  sendToGroup(state, group, { type: 'stop', after });
}

/**
 * Stops and starts part of a running group. `resources` is the list that the indexes refer to, and becomes the group's
 * list.
 */
export function changeGroup(
  state: NodeState,
  group: GroupState,
  change: Omit<GroupChange, 'size'>,
  resources = group.configuration.resources,
): void {
  assert(group.ownership === 'running', `only a running group can be changed in place: ${group.configuration.key}`);
  group.configuration = { ...group.configuration, resources };
  syncWatches(group.monitor, resources);
  group.beingRemoved = change.stops.filter((at) => !change.starts.includes(at)).map((at) => resources[at]!);
  sendToGroup(state, group, { type: 'change', size: resources.length, ...change });
}

/** Sends an event that needs no permit. `startGroup` sends the others. */
export function sendToGroup(
  state: NodeState,
  group: GroupState,
  event: Exclude<GroupEvent, { type: keyof PermitOfEvent }>,
): void {
  advanceGroup(state, group, event);
}

/** Advances the group's state machine, updates its ownership state, and performs the resulting actions. */
function advanceGroup(state: NodeState, group: GroupState, event: GroupEvent): void {
  const { snapshot, actions } = advance(groupMachine, group.snapshot, event);
  const ran = group.ownership === 'running';
  group.snapshot = snapshot;
  changeOwnership(group, ownershipOfMachineState[snapshot.value]);
  if (ran && group.ownership !== 'running') group.ranUntilUs = state.nowUs;
  if (group.ownership === 'stopped' || isOffered(group.ownership)) resetAfterStop(state, group);
  for (const action of actions) performAction(state, group, action);
}

/**
 * Applies the result of a group's operation in flight, and returns that operation. The result of a superseded operation
 * is ignored. The event `lost` stands for an unknown outcome.
 */
export function handleGroupResult(state: NodeState, result: OperationResult): Operation | undefined {
  const group = state.groups.find((candidate) => candidate.inFlight?.id === result.id);
  if (group?.inFlight === undefined) return undefined;
  const operation = group.inFlight;
  group.inFlight = undefined;
  if (result.outcome !== 'done') reportFailure(state, group, operation, result);
  if (group.snapshot.value === 'restoring') return handleRestoreResult(state, group, operation, result);
  if (result.outcome !== 'done' && operation.action === 'start') group.failedResource = operation.resource.written;
  // `conflictWith` is the hardware address of another machine that answers for the resource's IP address.
  if (result.conflictWith !== undefined) {
    const fields = {
      group: group.configuration.key,
      resource: operation.resource.written,
      hardwareAddress: result.conflictWith,
    };
    state.effects.push({ type: 'log', level: 'critical', message: { code: 'address-in-use', fields } });
    raiseAlarm(state, { code: 'address-in-use', fields }, group.configuration.key);
    group.wasRefusedAlone = state.peer.presence !== 'up' || !state.peer.fresh;
  } else if (operation.action === 'start' && group.wasRefusedAlone === true) group.wasRefusedAlone = false;
  if (result.outcome === 'done') sendToGroup(state, group, { type: 'done' });
  else if (result.outcome === 'unknown') sendToGroup(state, group, { type: 'lost' });
  // `failed` would stop the group at once, but its dependents have to stop first. `suspect` leaves the order to
  // stop-order.ts.
  else if (operation.action === 'start' && hasActiveDependents(state, group))
    sendToGroup(state, group, { type: 'suspect' });
  else failOperation(state, group, operation);
  // The configured retries of a stop have their own delay, and count as one attempt. `countAttempt` counts a failure,
  // and delays the next start or stop of the group if failures repeat.
  if (!state.timers.armed.has(`retry ${group.key}`)) countAttempt(state, group, operation, result.outcome);
  return operation;
}

function failOperation(state: NodeState, group: GroupState, { index, resource }: Operation): void {
  const { value, context } = group.snapshot;
  resumeRetries(state, group, index, resource.written);
  // After a probe, or while a reload adds a resource, the resources after the failed one may be running.
  const isRestStopped =
    (value === 'starting' && context.wasFound !== true) || (value === 'filling' && context.optional.length === 0);
  if (!isRestStopped || !keepsHealthyPart(state, group, index)) return sendToGroup(state, group, { type: 'failed' });
  if (value === 'starting') group.startedUs = state.nowUs;
  group.partial = { resource: resource.written, failures: 0 };
  sendToGroup(state, group, { type: 'failedPart' });
}

/** Returns the operation only if it has succeeded, so that the manager counts no failure. */
function handleRestoreResult(
  state: NodeState,
  group: GroupState,
  operation: Operation,
  { outcome }: OperationResult,
): Operation | undefined {
  const { restores, watches } = group.monitor;
  const watch = watches[operation.index];
  if (restores !== undefined) restores.endedUs = state.nowUs;
  if (outcome !== 'done' || watch === undefined) {
    sendToGroup(state, group, { type: outcome === 'unknown' ? 'lost' : 'failed' });
    return undefined;
  }
  watch.loss = undefined;
  watch.lastResult = 'running';
  if (group.leftOut.length === 0) group.lastFailure = undefined;
  const fields = { group: group.key, resource: watch.written };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'network-resource-restored', fields } });
  verifyAfterStart(state, group);
  sendToGroup(state, group, { type: 'done' });
  return operation;
}

/**
 * Returns whether a dependent of the group still runs here, which happens if a probe found both running. S10 (order)
 * then applies to the stop.
 */
function hasActiveDependents(state: NodeState, { key }: GroupState): boolean {
  const isUp = ({ ownership }: GroupState): boolean =>
    ownership === 'running' || ownership === 'unknown' || ownership === 'stopping';
  const up = new Set<string>(state.groups.filter(isUp).map((group) => group.key));
  return heldStoppingBefore(key, up, knownStopOrder(state)).length > 0;
}

/**
 * Takes over a group from the inventory of an agent host that outlived the previous daemon. A group that runs
 * completely is adopted, a failed stop is remembered, and anything else is stopped.
 */
export function adoptInventory(state: NodeState, group: GroupState, inventory: readonly InventoryEntry[]): void {
  const entries = inventory.filter((entry) => entry.group === group.configuration.key);
  if (entries.length === 0) return;
  const { resources } = group.configuration;
  // An entry with `found` does not count: a probe found it running, and the previous daemon had not decided to keep it.
  const complete = resources.every((resource) =>
    entries.some((entry) => entry.state === 'running' && !entry.found && sameResource(entry.resource, resource)),
  );
  if (entries.some((entry) => entry.state === 'stop-failed')) sendToGroup(state, group, { type: 'restoreFailedStop' });
  else if (complete && entries.length === resources.length) {
    // The previous daemon had the permit, and the agent host has held the group since.
    advanceGroup(state, group, { type: 'adopt' });
    for (const { resource, statusSeenRunning } of entries) {
      // A watch is the monitoring state of one resource, and `written` is the resource as it is configured.
      const watch = group.monitor.watches.find(({ written }) => written === resource.written);
      // Its status has reported "running" before, so a later "stopped" can be trusted.
      if (watch !== undefined && statusSeenRunning === true) watch.proven = true;
    }
  } else sendToGroup(state, group, { type: 'suspect' });
}

/** Builds an operation for one resource of the group, with a new ID and the timeout for that action. */
export function operationFor<Action extends AgentAction>(
  state: NodeState,
  group: GroupState,
  index: number,
  action: Action,
): Operation<Action> {
  const resource = group.configuration.resources[index];
  assert(resource !== undefined, `group ${group.configuration.key} has a resource ${index}`);
  const { statusTimeoutMs, crm } = state.options;
  const configured = crmResource(crm, group.key);
  const { startTimeoutMs, stopTimeoutMs } = configured ?? state.options;
  let timeoutMs = configured?.timeoutsMs?.[action] ?? crm?.defaultTimeoutMs ?? statusTimeoutMs;
  if (action === 'start') timeoutMs = startTimeoutMs;
  // The stop order has the timeout if the resource has been removed from the CIB, or the CIB has not arrived yet.
  const removed = configured === undefined ? knownStopOrder(state)?.[group.key] : undefined;
  if (action === 'stop') timeoutMs = removed?.timeoutMs ?? stopTimeoutMs;
  const variables =
    group.notifyVariables === undefined || action === 'status' ? {} : { metaAttributes: group.notifyVariables };
  return {
    id: state.nextOperationId++,
    group: group.configuration.key,
    index,
    resource,
    action,
    timeoutMs,
    ...variables,
  };
}

function performAction(
  state: NodeState,
  group: GroupState,
  { type, params }: MachineAction<typeof groupMachine>,
): void {
  const key = group.configuration.key;
  switch (type) {
    // The parameter `at` is the index of the resource in its group.
    case 'runStart':
      // `filling`: part of a running group is being started, after a reload or a failed monitor.
      if (group.snapshot.value === 'filling' || group.snapshot.value === 'restoring')
        return startPart(state, group, params.at);
      return startResource(state, group, params.at, group.evidence, isColdStart(state, group));
    case 'runStop': {
      if (group.configuration.roleOf !== undefined) postponeChecks(state, group.configuration.roleOf);
      const operation = operationFor(state, group, params.at, 'stop');
      group.inFlight = operation;
      group.inFlightSinceUs = state.nowUs;
      state.effects.push({ type: 'operation', operation });
      return;
    }
    case 'runMigrateTo':
      return migrate(state, group, 'migrate_to', state.options.self, state.options.peer);
    case 'runMigrateFrom':
      return migrate(state, group, 'migrate_from', state.options.peer, state.options.self);
    case 'armRetry':
      arm(state.timers, `retry ${key}`, state.nowUs + state.options.stopRetryDelayMs * usPerMs);
      return;
    case 'started':
      // A success clears the delay that earlier failures have built up.
      endBackOff(state, group, 'start');
      group.startedUs = state.nowUs;
      group.lastFailure = undefined;
      state.effects.push({
        type: 'log',
        level: 'notice',
        message: { code: 'group-running', fields: { group: key, tookMs: (state.nowUs - group.decidedUs) / usPerMs } },
      });
      return;
    case 'stopped':
      endBackOff(state, group, 'stop');
      state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-stopped', fields: { group: key } } });
      return;
    case 'startFailed':
      state.effects.push({
        type: 'log',
        level: 'error',
        message: { code: 'group-start-failed', fields: { group: key, reason: group.lastFailure ?? '' } },
      });
      return;
    case 'changed':
      if (finishChange(state, group)) return;
      // No resource of the group runs, which is the same as a failed start: the peer may try.
      clearLeftOut(state, group);
      performAction(state, group, { type: 'startFailed', params: undefined });
      return stopGroup(state, group, 'failed');
    // An added resource failed to start. The group runs on without it, and without those `behind` it in the start
    // order.
    case 'leftOut':
      return leaveOut(state, group, params.at, params.behind);
    case 'stopFailedForGood':
      raiseAlarm(state, { code: 'group-stop-failed', fields: { group: key, reason: group.lastFailure ?? '' } }, key);
      state.effects.push({
        type: 'log',
        level: 'critical',
        message: { code: 'group-stop-failed', fields: { group: key, reason: group.lastFailure ?? '' } },
      });
      persistFailedStops(state);
      return;
  }
}

function migrate(
  state: NodeState,
  group: GroupState,
  action: 'migrate_to' | 'migrate_from',
  source: string,
  target: string,
): void {
  const usual = operationFor(state, group, 0, action);
  // Pacemaker sets this variable for `migrate_to` alone.
  const pending = action === 'migrate_to' ? { record_pending: 'true' } : {};
  const operation = {
    ...usual,
    metaAttributes: { ...usual.metaAttributes, ...pending, migrate_source: source, migrate_target: target },
  };
  group.inFlight = operation;
  group.inFlightSinceUs = state.nowUs;
  if (action === 'migrate_from') state.effects.push(authorizeStart({ ...operation, action }, group.evidence));
  else state.effects.push({ type: 'operation', operation: { ...operation, action } });
}

/**
 * Drops the pending checks of an instance and its role, and repeats them a second later. Other operations go first,
 * because the agent handles one call at a time.
 */
export function postponeChecks({ groups, nowUs }: NodeState, instance: GroupKey): void {
  for (const { key, configuration, monitor } of groups) {
    if (key !== instance && configuration.roleOf !== instance) continue;
    for (const watch of monitor.watches)
      if (watch.check !== undefined) Object.assign(watch, { check: undefined, dueUs: nowUs + usPerSecond });
  }
}

/** With `careful`, the agent first checks that no other machine has the resource's address. */
function startResource(
  state: NodeState,
  group: GroupState,
  at: number,
  permit: Permit | undefined,
  careful: boolean,
): void {
  // The unit's record may have changed since the permit for its group was issued.
  if (withheldHere(state, group, group.configuration.resources[at]!)) {
    group.lastFailure = `the data of ${group.configuration.resources[at]!.written} may be older on this node`;
    return sendToGroup(state, group, { type: 'failed' });
  }
  if (group.configuration.roleOf !== undefined) postponeChecks(state, group.configuration.roleOf);
  const operation = { ...operationFor(state, group, at, 'start'), careful };
  group.inFlight = operation;
  group.inFlightSinceUs = state.nowUs;
  state.effects.push(authorizeStart(operation, permit));
}

function startPart(state: NodeState, group: GroupState, at: number): void {
  const held = { sinceUs: group.startedUs, first: group.evidence };
  const isAdded = group.snapshot.context.optional.includes(at);
  const breaksTerms = isAdded && breaksLeaseTerms(state, group, group.configuration.resources.slice(at, at + 1));
  const permit = permitPart(group.ownership, held, mayRunAtPeer(state, group), breaksTerms);
  // No client waits for a resource that a reload adds (`optional`), so there is time to check carefully.
  if (permit.ok) return startResource(state, group, at, permit.value, isAdded);
  group.lastFailure = breaksTerms
    ? `${state.options.peer} expects only addresses here`
    : `the group may run on ${state.options.peer}`;
  sendToGroup(state, group, { type: 'failed' });
}

/**
 * Writes the failed stops to disk, so that S9 (a failed stop blocks every start) survives this daemon. Nothing waits
 * for the write, because the state `stopFailed` already forbids every start.
 */
export function persistFailedStops(state: NodeState): void {
  const groups = state.groups
    .filter((group) => group.ownership === 'stopFailed')
    .map((group) => group.configuration.key);
  const recordId = state.nextRecordId++;
  state.effects.push({ type: 'persist', recordId, name: 'failed-stops.json', content: JSON.stringify({ groups }) });
}

/**
 * Returns whether no client is waiting for this start, so that there is time to check first whether another machine has
 * the address. That check also keeps a node that boots cut off from its peer from taking a live address.
 */
function isColdStart(state: NodeState, { evidence, ranUntilUs }: GroupState): boolean {
  // Without `peerSeen`, this node has never heard the peer, so the start is not a failover.
  if (evidence?.kind !== 'peerConfirmedStopped') return evidence?.kind === 'unprotected' && !evidence.peerSeen;
  // If it has just run in this cluster, clients are waiting, and no other machine can have taken the address meanwhile.
  const ranRecently = ranUntilUs !== undefined && state.nowUs - ranUntilUs < recentRunUs;
  // An offer usually means a handover, but in crm mode every start on the peer is ordered by an offer.
  return !ranRecently && (decodeOwnership(evidence.letter) === 'stopped' || traitsOf(state).ordersStartsByOffer);
}

function resetAfterStop(state: NodeState, group: GroupState): void {
  group.takenUnfenced = false;
  group.evidence = undefined;
  // A split brain over the group is resolved once it has stopped here.
  group.disputedSinceUs = undefined;
  forgetReplicationReports(state, group);
  resetAgentName(group);
  // The failure is over once a stop has succeeded or an administrator has cleaned it up.
  if (group.ownership !== 'startFailed') group.lastFailure = undefined;
  endAlarm(state, 'address-in-use', group.configuration.key);
  endAlarm(state, 'address-shared', group.configuration.key);
  disarm(state.timers, `retry ${group.configuration.key}`);
}

function reportFailure(state: NodeState, group: GroupState, operation: Operation, result: OperationResult): void {
  group.lastFailure = `${operation.action} of ${operation.resource.written}: ${result.outcome}${result.reason ? ` (${result.reason})` : ''}`;
  const fields = {
    group: operation.group,
    resource: operation.resource.written,
    action: operation.action,
    outcome: result.outcome,
    reason: result.reason ?? '',
    exitCode: result.exitCode ?? -1,
  };
  state.effects.push({ type: 'log', level: 'error', message: { code: 'operation-failed', fields } });
}
