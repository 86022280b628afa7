/**
 * Applies a new configuration to the groups of this node, after a reload of haresources or a commit in crm mode.
 * `reconfigure` stores it as each group's `wanted`. The rules in `settleResources` then move the active resource lists
 * towards it, step by step:
 *
 * - A resource or group that is no longer configured is stopped. That needs no permission.
 * - A resource that is configured but not active yet is *reserved*, and reported as such (reservations.ts). It becomes
 *   active, and is started if its group runs, once the peer has acknowledged the reservation and does not have it in
 *   another group. If both nodes have the same lists, or there is no peer, there is nothing to wait for.
 * - A group without any active resource is *pending*. It is not started, and it keeps its last list of resources.
 * - If the nodes reserve a resource for different groups, the group with the lower name wins. If they run it in
 *   different groups, which is possible after a partition, the group with the higher name gives it up.
 *
 * So nothing runs twice while only one node has reloaded, and everything that both configurations agree on runs once
 * both have. The managers decide where whole groups start.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A manager holds the rules of one mode, haresources or crm.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - A node holds a group that runs or may run there.
 * - The daemon settles after each event: it applies its rules in rounds until nothing changes.
 * - A list is settled once the active resources are exactly the `wanted` ones. `leftOut` names added resources whose
 *   start failed.
 * - A trait (`traitsOf`) is a named difference between the two modes. `regroupsResources` is true in haresources mode,
 *   and `probesAddedGroups` and `restartsOnChangedParameters` in crm mode.
 * - `group.unmanaged` is set by the command `pairbeat unmanage`, whereas `isUnmanaged` tests whether the CIB leaves the
 *   resource unmanaged.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
 */

import { isNonEmpty } from '../../base/non-empty.ts';
import { arm, disarm } from '../../base/timers.ts';
import { compareText } from '../../base/types.ts';
import type { GroupConfiguration, ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { ownConfigurationChanged } from '../membership/configuration-difference.ts';
import { mayRunAtPeer, peerStatementOf } from '../ownership/facts.ts';
import { unpublished } from '../ownership/ownership-record.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import { changePingNodes } from '../ping/reach.ts';
import type { NodeSettings } from '../settings.ts';
import { type NodeState, stageOf, waitsUntilUs } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { noteAddedServices } from './added-services.ts';
import { armPeriodicAnnounce } from './addresses.ts';
import { clearLeftOut, isOutdated, setResources } from './change.ts';
import { type ChangePlan, planChange } from './change-plan.ts';
import { changeGroup, stopGroup } from './group-driver.ts';
import {
  activeResources,
  changeOwner,
  changeSharing,
  createGroup,
  type GroupState,
  isListSettled,
} from './group-state.ts';
import { isHandingOver, isInHandover } from './handover-phase.ts';
import { isAddress } from './is-address.ts';
import { breaksLeaseTerms } from './lease-terms.ts';
import { settleLeftOut } from './left-out.ts';
import { isUnmanaged } from './maintenance.ts';
import { mayRunHere } from './migration.ts';
import { confirmRunning } from './monitor.ts';
import { applyDeferredFailedStops } from './persisted-flags.ts';
import { probeIfNew } from './probe.ts';
import { reloadParameters } from './reload-parameters.ts';
import { settleRemoved } from './removed.ts';
import { isAgentNameInUse, resolveConfiguration } from './renaming/identity.ts';
import {
  areReservationsAcknowledged,
  createListContext,
  findActive,
  isBlockedByPeer,
  isStillInOtherGroup,
  type ListContext,
  otherGroupAtPeer,
} from './reservations.ts';
import { recordIdenticalResources, resourceId } from './resource-lists.ts';
import { withheldHere } from './withheld.ts';

/** Stores the new settings, and makes their groups the `wanted` ones. Nothing is started or stopped yet. */
export function reconfigure(state: NodeState, settings: NodeSettings): void {
  const before = state.options;
  // In crm mode, `completeSettings` carries over the stop order of removed resources, which still have to stop.
  state.options = { ...before, ...traitsOf(state).completeSettings(state, settings) };
  // Groups with identical resources are remembered, so that they are not mistaken for one resource that has moved.
  recordIdenticalResources(state, before.groups);
  recordIdenticalResources(state, settings.groups);
  // This records which groups were renamed, and applies what the peer reported under their former names.
  resolveConfiguration(state, before.groups, () => applyGroups(state, settings.groups));
  if (traitsOf(state).regroupsResources) noteAddedServices(state, before.groups);
  for (const group of state.groups) {
    // `snapshot` is the group's state machine, which has its own copy of the limit for stop retries.
    const { value, context } = group.snapshot;
    group.snapshot = { value, context: { ...context, stopRetryMax: settings.stopRetryMax } };
  }
  if (settings.announceIntervalMs !== before.announceIntervalMs) {
    disarm(state.timers, 'announce');
    armPeriodicAnnounce(state);
  }
  changePingNodes(state, settings.reach);
  // Updates the list of lines in which the two nodes' files differ, which the status shows.
  ownConfigurationChanged(state);
  // A node that is still in its initial wait for the peer takes the new initdead.
  if (stageOf(state) === 'joining' && state.waitMs === before.initdeadMs) {
    state.waitMs = settings.initdeadMs;
    arm(state.timers, 'wait', waitsUntilUs(state));
  }
  // No real acknowledgement is -1, so this publishes the report at once. That is needed even if it is unchanged,
  // because the deadtime or the configuration digest may have changed.
  state.published.ack = -1;
}

/** Applies the rules above. This runs in every round of the node machine's rules. */
export function settleResources(state: NodeState): void {
  const stage = stageOf(state);
  // Before the first CIB has arrived, no resource counts as removed.
  if ((stage !== 'member' && stage !== 'joining') || state.options.awaitsCib === true) return;
  // Stops or renames the groups that are no longer configured.
  settleRemoved(state);
  let context: ListContext | undefined;
  const differs = listsDifferFromPeer(state);
  for (const group of state.groups) {
    const { ownership, leftOut, wanted } = group;
    if (wanted === undefined) continue;
    const before = activeResources(group);
    if (!isListSettled(group) || differs) {
      context ??= createListContext(state);
      settleList(context, group, wanted);
    }
    // If a failed addition has left services down, this offers the group to a peer that can run all of it.
    settleLeftOut(state, group);
    if (group.leftOut !== leftOut || !isContextStillValid(group, ownership, before)) context = undefined;
  }
  // An offered group stays listed under its former name until the peer has acknowledged the offer.
  const isOnOffer = ({ ownership }: GroupState): boolean =>
    ownership === 'offered' && traitsOf(state).regroupsResources;
  // A removed group also stays while it may run here, its stop has failed on the peer, or the outcome of its migration
  // to the peer is open (`isSentToPeer`).
  const stays = (group: GroupState): boolean =>
    group.wanted !== undefined ||
    mayRunHere(group) ||
    isOnOffer(group) ||
    group.stopFailedAtPeer ||
    group.isSentToPeer === true;
  if (!state.groups.every(stays))
    state.groups = state.groups.filter((group) => stays(group) || dropGroup(state, group));
}

/**
 * Returns whether the `ListContext`, which caches what the reservation rules need to know about all groups, survives a
 * change of this group. It does if the group only activated its reservations and perhaps began a probe, which changes
 * nothing for the peer or for other groups.
 */
function isContextStillValid(
  group: GroupState,
  ownershipBefore: OwnershipState,
  before: readonly ResourceConfiguration[],
): boolean {
  if (activeResources(group) === before && group.ownership === ownershipBefore) return true;
  if (isHeld(ownershipBefore) || !isListSettled(group)) return false;
  return before.every((resource) => findActive(group, resource) !== undefined);
}

function applyGroups(state: NodeState, configured: readonly GroupConfiguration[]): void {
  const byKey = new Map(configured.map((configuration) => [configuration.key, configuration]));
  const places = new Map(configured.map(({ key }, at) => [key, at]));
  const place = ({ configuration: { key } }: GroupState): number => places.get(key) ?? configured.length;
  const present = new Set(state.groups.map(({ configuration }) => configuration.key));
  for (const group of state.groups) {
    const wanted = byKey.get(group.configuration.key);
    group.wanted = wanted;
    // removed.ts decides anew whether a removed group keeps running until the peer has reloaded too.
    group.awaitsPeerReload = false;
    clearLeftOut(state, group);
    if (wanted !== undefined) {
      changeOwner(group, wanted.owner);
      changeSharing(group, wanted.isShared === true);
      group.configuration = { ...group.configuration, index: wanted.index };
    }
  }
  for (const configuration of configured) {
    if (present.has(configuration.key)) continue;
    const group = createGroup({ ...configuration }, state.options.stopRetryMax);
    group.wanted = configuration;
    group.isPending = true;
    // The peer may fall silent before its next report would set this.
    group.stopFailedAtPeer = peerStatementOf(state, group)?.ownership === 'stopFailed';
    if (traitsOf(state).probesAddedGroups) group.isNew = true;
    // An earlier group of this name may have been offered, so the peer must acknowledge that the offer is over.
    else {
      group.withdrawnAtVersion = unpublished;
      if (isNewService(state, configuration, configured)) group.isNew = true;
    }
    state.groups.push(group);
  }
  state.groups.sort((left, right) => place(left) - place(right));
  applyDeferredFailedStops(state);
}

/**
 * Returns whether an added line has a service, and shares no resource with a former or present line. The probe of a
 * shared resource would report on that other line.
 */
function isNewService(state: NodeState, added: GroupConfiguration, configured: readonly GroupConfiguration[]): boolean {
  if (added.resources.every(isAddress)) return false;
  const ids = new Set(added.resources.map(resourceId));
  return [...configured, ...state.groups.map(({ configuration }) => configuration)].every(
    ({ key, resources }) => key === added.key || resources.every((resource) => !ids.has(resourceId(resource))),
  );
}

/** Removes the timer and alarms of a group that is being dropped. Returns false, for use in a filter. */
function dropGroup(state: NodeState, group: GroupState): false {
  disarm(state.timers, `retry ${group.configuration.key}`);
  for (const name of [...state.alarms.keys()])
    if (name.split(' ')[1] === group.configuration.key) state.alarms.delete(name);
  return false;
}

/** Moves the group's active resource list as far towards `wanted` as is permitted now. */
function settleList(context: ListContext, group: GroupState, wanted: GroupConfiguration): void {
  const { state } = context;
  // In crm mode, the agent is only asked to reload changed parameters (`isOutdated`). If it cannot, the scheduler
  // decides when the resource restarts, and what stops before it.
  if (traitsOf(state).restartsOnChangedParameters && mayRunHere(group) && isOutdated(group)) {
    const isManaged = group.unmanaged === undefined && !isUnmanaged(state, group);
    if (group.ownership === 'running' && isManaged) reloadParameters(state, group, wanted);
    return;
  }
  // The target of a migration keeps the list with which the resource is arriving.
  if (group.isArriving === true && !isHeld(group.ownership)) return;
  const permitted = permittedResources(context, group, wanted);
  for (const resource of wanted.resources) updateElsewhereAlarm(state, group, resource);
  const ownership = group.ownership;
  const complete =
    permitted.length === wanted.resources.length &&
    permitted.every((resource, at) => resource === wanted.resources[at]);
  const resources = complete ? wanted.resources : permitted;
  if (!isHeld(ownership)) {
    group.isPending = !isNonEmpty(resources);
    if (!isNonEmpty(resources)) return;
    // A complete list with the same items is replaced too, because it counts as settled only if it is the very object
    // that `wanted` has.
    if (!hasSameItems(group.configuration.resources, resources)) setResources(group, resources);
    else if (complete) group.configuration = { ...group.configuration, resources };
    if (complete && traitsOf(state).probesAddedGroups) probeIfNew(state, group);
    return;
  }
  // Only a running, idle group is changed in place, and not while an administrator has unmanaged it.
  if (ownership !== 'running' || group.inFlight !== undefined || group.unmanaged !== undefined) return;
  if (isNonEmpty(resources)) changeRunningGroup(state, group, wanted, resources);
  else stopWholeGroup(state, group);
}

/**
 * Makes a running group consist of `resources`, with as few stops and starts as possible, once nothing forbids that.
 */
function changeRunningGroup(
  state: NodeState,
  group: GroupState,
  wanted: GroupConfiguration,
  resources: ResourceList,
): void {
  // The plan is `undefined` if nothing has to stop or start. Its `stops` and `starts` are indexes into `merged`, a list
  // with both the removed and the added resources.
  const plan = planChange(group.configuration.resources, resources);
  if (plan === undefined) {
    const reordered = !hasSameItems(group.configuration.resources, resources);
    setResources(group, resources);
    // Every resource is active already, perhaps in another spelling, so the list counts as settled.
    if (resources.length === wanted.resources.length) group.wanted = { ...wanted, resources };
    if (reordered) sendListToHost(state, group);
    return;
  }
  if (plan.starts.length > 0 && (stageOf(state) !== 'member' || mayRunAtPeer(state, group))) return;
  if (isHandingOver(state) && isInHandover(state, group.key)) return;
  if (!state.hostReady) return;
  // The gate would refuse the start, so nothing is stopped for it either.
  if (plan.starts.length > 0 && breaksLeaseTerms(state, group, resources)) return;
  const { merged, ...change } = plan;
  // A start waits until new status checks have shown that the resources to its left run.
  if (change.starts.length > 0 && !confirmRunning(state, group, runningBeforeFirstStart(group, plan))) return;
  logChange(state, group, merged, change.stops.length, change.starts.length);
  changeGroup(state, group, change, merged);
  sendListToHost(state, group);
}

/** Stops a running group in which no resource may stay. The group is pending afterwards. */
function stopWholeGroup(state: NodeState, group: GroupState): void {
  if (!state.hostReady || (isHandingOver(state) && isInHandover(state, group.key))) return;
  const { resources } = group.configuration;
  logChange(state, group, resources, resources.length, 0);
  stopGroup(state, group, 'stopped');
}

/**
 * Returns the resources that the group may consist of now. By S10 (order), nothing is started after a resource that is
 * not permitted here. A running resource after such a gap keeps running, unless it is a service and the gap is a
 * running service that has to go.
 */
function permittedResources(
  context: ListContext,
  group: GroupState,
  wanted: GroupConfiguration,
): ResourceConfiguration[] {
  const { state } = context;
  const permitted: ResourceConfiguration[] = [];
  let hasGap = false;
  let isServiceRemoved = false;
  const isTrimmed = isHeld(group.ownership) && traitsOf(state).runsGroupsInPart;
  for (const resource of wanted.resources) {
    if (isTrimmed && withheldHere(state, group, resource)) continue;
    const runs = isActiveAndHeld(group, resource);
    const keepsRunning = runs && (isAddress(resource) || !isServiceRemoved);
    if (isPermitted(context, group, resource) && (!hasGap || keepsRunning))
      permitted.push((runs ? findActive(group, resource) : undefined) ?? resource);
    else {
      hasGap = true;
      isServiceRemoved ||= runs && !isAddress(resource);
    }
  }
  return permitted;
}

/** Returns the resources that keep running to the left of the plan's first start, as indexes into the active list. */
function runningBeforeFirstStart({ configuration }: GroupState, { merged, starts, stops }: ChangePlan): number[] {
  const [firstStart = 0] = starts;
  const before = merged.filter((_, at) => at < firstStart && !stops.includes(at));
  return before.map((resource) => configuration.resources.indexOf(resource)).filter((at) => at >= 0);
}

function isPermitted(context: ListContext, group: GroupState, resource: ResourceConfiguration): boolean {
  if (group.leftOut.includes(resource.written)) return false;
  if (isActiveAndHeld(group, resource)) return !mustYieldResource(context.state, group, resource);
  if (isAgentNameInUse(context.state, group)) return false;
  return (
    !isBlockedByPeer(context.state, group, resource) &&
    !isStillInOtherGroup(context, group, resource) &&
    areReservationsAcknowledged(context)
  );
}

/** A group that is not held has no claim to its resources, so they are compared with the peer's lists again. */
function isActiveAndHeld(group: GroupState, resource: ResourceConfiguration): boolean {
  return isHeld(group.ownership) && findActive(group, resource) !== undefined;
}

/**
 * Returns whether both nodes run the resource in different groups, and ours has the higher name. That can happen only
 * after a partition. In crm mode it is one resource with two names, and split-brain.ts resolves it.
 */
function mustYieldResource(state: NodeState, group: GroupState, resource: ResourceConfiguration): boolean {
  if (!state.peer.fresh || !traitsOf(state).regroupsResources) return false;
  const otherGroup = otherGroupAtPeer(state, group, resource);
  if (
    otherGroup === undefined ||
    otherGroup.reserved ||
    !['starting', 'running', 'unknown', 'stopFailed'].includes(otherGroup.ownership)
  )
    return false;
  return compareText(otherGroup.key, group.configuration.key) < 0;
}

/**
 * Returns whether the peer's resource lists differ from ours. While they do, every group's list is checked in every
 * round.
 */
function listsDifferFromPeer({ peer, published }: NodeState): boolean {
  return peer.presence === 'up' && peer.report?.lists !== undefined && peer.report.lists !== published.listsDigest;
}

/**
 * Raises an alarm while a configured resource cannot become active because the peer has it in another group. In crm
 * mode that needs no administrator: it lasts only until both nodes have received the same commit.
 */
function updateElsewhereAlarm(state: NodeState, group: GroupState, resource: ResourceConfiguration): void {
  if (!traitsOf(state).regroupsResources) return;
  const subject = `${group.configuration.key} ${resource.written}`;
  const otherGroup = isActiveAndHeld(group, resource) ? undefined : otherGroupAtPeer(state, group, resource);
  if (otherGroup === undefined) return endAlarm(state, 'resource-elsewhere', subject);
  if (state.alarms.has(`resource-elsewhere ${subject}`)) return;
  const { peer } = state.options;
  const fields = { group: group.configuration.key, resource: resource.written, peer, other: otherGroup.key };
  raiseAlarm(state, { code: 'resource-elsewhere', fields }, subject);
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'resource-elsewhere', fields } });
}

function logChange(
  state: NodeState,
  group: GroupState,
  merged: readonly ResourceConfiguration[],
  stops: number,
  starts: number,
): void {
  const fields = { group: group.configuration.key, stops, starts, resources: merged.length };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-changing', fields } });
}

/** Sends the new list to the agent host, so that it can stop the resources in the right order if this daemon dies. */
function sendListToHost(state: NodeState, { configuration: { key, resources } }: GroupState): void {
  state.effects.push({ type: 'regroup', group: key, resources });
}

function hasSameItems<Item>(left: readonly Item[], right: readonly Item[]): boolean {
  return left.length === right.length && left.every((item, at) => item === right[at]);
}
