/**
 * haresources was read again: which resources belong to which group here from now on. What `wanted` says becomes true
 * step by step, by rules that look at levels and not at events:
 *
 * - A resource that haresources does not name any more is stopped; that needs nobody's permission. The same with a group.
 * - A resource that haresources names and that is not in force yet is *claimed*, and said to be so. It comes into force
 *   (and is started, where its group runs) when the peer does not have it in another group, by a report that answers
 *   ours: the peer has read the claim, and from then on claims no such thing itself. With the same lists on both nodes,
 *   or without a peer, there is nothing to wait for.
 * - A group of which no resource is in force is *pending*. It is not started, and it keeps its last list of resources.
 * - If both claim it for different groups, the group with the lower name goes first. If both run it in different groups
 *   (brought into force while they did not hear each other), the one with the higher name gives it up.
 *
 * So nothing runs twice while only one of the two nodes has been reloaded, and what both files agree upon runs once both
 * have (docs/operate/change-configuration.md). Who starts the groups themselves is none of this file's business.
 */

import { isNonEmpty } from '../../base/non-empty.ts';
import { arm, disarm } from '../../base/timers.ts';
import { compareText } from '../../base/types.ts';
import type { GroupConfiguration, ResourceConfiguration } from '../../config/configuration.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import { ownConfigurationChanged } from '../membership/configuration-difference.ts';
import { mayRunAtPeer } from '../ownership/facts.ts';
import { unpublished } from '../ownership/ownership-record.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import { changePingNodes } from '../ping/reach.ts';
import type { NodeSettings } from '../settings.ts';
import { type NodeState, stageOf, waitsUntilUs } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { armPeriodicAnnounce, isAddress } from './addresses.ts';
import { isBackingOff } from './back-off.ts';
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
  reservationsOf,
} from './reservations.ts';
import { recordIdenticalResources } from './resource-lists.ts';

export function reconfigure(state: NodeState, settings: NodeSettings): void {
  const before = state.options;
  state.options = { ...before, ...traitsOf(state).completeSettings(state, settings) };
  recordIdenticalResources(state, before.groups);
  recordIdenticalResources(state, settings.groups);
  resolveConfiguration(state, before.groups, () => applyGroups(state, settings.groups));
  for (const group of state.groups) {
    const { value, context } = group.snapshot;
    group.snapshot = { value, context: { ...context, stopRetryMax: settings.stopRetryMax } };
  }
  if (settings.announceIntervalMs !== before.announceIntervalMs) {
    disarm(state.timers, 'announce');
    armPeriodicAnnounce(state);
  }
  changePingNodes(state, settings.reach);
  ownConfigurationChanged(state);
  if (stageOf(state) === 'joining' && state.waitMs === before.initdeadMs) {
    state.waitMs = settings.initdeadMs;
    arm(state.timers, 'wait', waitsUntilUs(state));
  }
  // Said at once, also where nothing of the report has changed: the deadtime, the digest.
  state.published.ack = -1;
}

/** The rules. Called after every event. */
export function settleResources(state: NodeState): void {
  const stage = stageOf(state);
  // Without a configuration nothing says that what runs is to stop.
  if ((stage !== 'member' && stage !== 'joining') || state.options.awaitsCib === true) return;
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
    settleLeftOut(state, group);
    if (group.leftOut !== leftOut || !isContextStillValid(group, ownership, before)) context = undefined;
  }
  // What is offered under its former name is there until the other node has read the offer.
  const isOnOffer = ({ ownership }: GroupState): boolean =>
    ownership === 'offered' && traitsOf(state).regroupsResources;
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
 * What was claimed may have come into force since, and be looked for: neither the other node nor another group here learns anything
 * from that.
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

/** The group may start if it waits for no claimed resource, and no earlier failure delays the start. */
export function isReadyToStart(state: NodeState, group: GroupState): boolean {
  if (group.wanted === undefined || group.isPending || isAgentNameInUse(state, group)) return false;
  if (!isListSettled(group) && reservationsOf(createListContext(state), group).length > 0) return false;
  return !isBackingOff(state, group, 'start');
}

function applyGroups(state: NodeState, configured: readonly GroupConfiguration[]): void {
  const byKey = new Map(configured.map((configuration) => [configuration.key, configuration]));
  const places = new Map(configured.map(({ key }, at) => [key, at]));
  const place = ({ configuration: { key } }: GroupState): number => places.get(key) ?? configured.length;
  const present = new Set(state.groups.map(({ configuration }) => configuration.key));
  for (const group of state.groups) {
    const wanted = byKey.get(group.configuration.key);
    group.wanted = wanted;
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
    if (traitsOf(state).probesAddedGroups) group.isNew = true;
    // It may have been offered before it was forgotten: the other node must have read that this is over.
    else group.withdrawnAtVersion = unpublished;
    state.groups.push(group);
  }
  state.groups.sort((left, right) => place(left) - place(right));
  applyDeferredFailedStops(state);
}

/** Nothing of it runs here, and nobody needs to know of it any more. */
function dropGroup(state: NodeState, group: GroupState): false {
  disarm(state.timers, `retry ${group.configuration.key}`);
  for (const name of [...state.alarms.keys()])
    if (name.split(' ')[1] === group.configuration.key) state.alarms.delete(name);
  return false;
}

function settleList(context: ListContext, group: GroupState, wanted: GroupConfiguration): void {
  const { state } = context;
  // When it may stop, and what stops before it, is for the planner to say.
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
    if (!hasSameItems(group.configuration.resources, resources)) setResources(group, resources);
    else if (complete) group.configuration = { ...group.configuration, resources };
    if (complete) probeIfNew(state, group);
    return;
  }
  // Somebody works on it with his own hands.
  if (ownership !== 'running' || group.inFlight !== undefined || group.unmanaged !== undefined) return;
  if (!isNonEmpty(resources)) return stopWholeGroup(state, group);
  const plan = planChange(group.configuration.resources, resources);
  if (plan === undefined) {
    const reordered = !hasSameItems(group.configuration.resources, resources);
    setResources(group, resources);
    // All of it is in force already, in other words perhaps: nothing is left to be settled.
    if (resources.length === wanted.resources.length) group.wanted = { ...wanted, resources };
    if (reordered) sendListToHost(state, group);
    return;
  }
  if (plan.starts.length > 0 && (stageOf(state) !== 'member' || mayRunAtPeer(state, group))) return;
  if (isHandingOver(state) && isInHandover(state, group.key)) return;
  if (!state.hostReady) return;
  const { merged, ...change } = plan;
  if (change.starts.length > 0 && !confirmRunning(state, group, runningBeforeFirstStart(group, plan))) return;
  logChange(state, group, merged, change.stops.length, change.starts.length);
  changeGroup(state, group, change, merged);
  sendListToHost(state, group);
}

/** No resource of a running group may stay in it: the group stops as a whole, and is pending afterwards. */
function stopWholeGroup(state: NodeState, group: GroupState): void {
  if (!state.hostReady || (isHandingOver(state) && isInHandover(state, group.key))) return;
  const { resources } = group.configuration;
  logChange(state, group, resources, resources.length, 0);
  stopGroup(state, group, 'stopped');
}

/**
 * What the group is to consist of now. S10: behind a resource that may not be started here nothing is started, and no
 * service goes on that would have to be started again because that resource goes. What runs already goes on.
 */
function permittedResources(
  context: ListContext,
  group: GroupState,
  wanted: GroupConfiguration,
): ResourceConfiguration[] {
  const permitted: ResourceConfiguration[] = [];
  let hasGap = false;
  let isServiceRemoved = false;
  for (const resource of wanted.resources) {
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

/** What goes on running to the left of the first start, as indexes in the list that is in force. */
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

/** While the group is not held the lists of both nodes are compared anew: what it consists of is only a wish. */
function isActiveAndHeld(group: GroupState, resource: ResourceConfiguration): boolean {
  return isHeld(group.ownership) && findActive(group, resource) !== undefined;
}

/**
 * Both run it, in different groups: only after a time in which they did not hear each other. In crm mode that is the same thing with two
 * names, and settled like any other split.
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

/** The peer's lists and ours are not the same: then they are looked at again and again. */
function listsDifferFromPeer({ peer, published }: NodeState): boolean {
  return peer.presence === 'up' && peer.report?.lists !== undefined && peer.report.lists !== published.listsDigest;
}

function updateElsewhereAlarm(state: NodeState, group: GroupState, resource: ResourceConfiguration): void {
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

function sendListToHost(state: NodeState, { configuration: { key, resources } }: GroupState): void {
  state.effects.push({ type: 'regroup', group: key, resources });
}

function hasSameItems<Item>(left: readonly Item[], right: readonly Item[]): boolean {
  return left.length === right.length && left.every((item, at) => item === right[at]);
}
