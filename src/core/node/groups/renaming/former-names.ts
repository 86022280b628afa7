/**
 * Keeps the table of group names that the configuration no longer uses (`state.formerGroups`), and uses it to resolve
 * the names that the peer and its guardian report. A statement about a former name also applies to the group that has
 * those resources now. rename-group.ts uses the same table to rename running groups.
 *
 * This matters for safety: if a resource is renamed while the peer is stopping it, or after its stop failed there, the
 * peer still holds it under the former name. A peer that died before it read the new configuration has never reported
 * what that name consists of, so only this table shows the connection.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - A report holds the group states that a node sends in every keepalive.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - A statement is what a report says about one group, and a hold is a group that the guardian has not stopped yet.
 * - A resource ID is a hash of a resource's definition without its name.
 * - A table entry has the former `key`, the `ids` of its resources, and the current `name` if it was renamed and not
 *   removed.
 * - A place is a group of the peer that contains a given resource; if it is `reserved`, the resource is not active
 *   there yet.
 * - `areIdenticalResources` is true if one configuration had the same definition under both names. They are then two
 *   resources, and not one that was renamed.
 * - The trait `renamesRunningResources` is true in crm mode, where a resource whose name alone changes keeps running.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - `takenUnfenced` marks a group that a node took over from a silent peer without fencing it.
 */

import type { GroupConfiguration } from '../../../config/configuration.ts';
import { anyGroup } from '../../../transport/liveness/guardian-report.ts';
import type { GuardianHold } from '../../../transport/liveness/guardian-state.ts';
import { peerStatementOf } from '../../ownership/facts.ts';
import { isHeld } from '../../ownership/ownership-state.ts';
import type { GroupStatement } from '../../ownership/report-state.ts';
import type { NodeState } from '../../state.ts';
import { traitsOf } from '../../traits.ts';
import { findGroup } from '../find-group.ts';
import { activeResources, type GroupState } from '../group-state.ts';
import { areIdenticalResources, firstPlaceAtPeer, isSameList, placesAtPeer, resourceId } from '../resource-lists.ts';
import type { FormerGroup } from './former-group.ts';

/** Bounds the table of a daemon that runs through many renames. The oldest entries are dropped first. */
const formerGroupsMax = 1000;

/**
 * Resolves the names of a new configuration, which is already in `state.options`. It records which groups of `before`
 * were renamed, calls `applyGroups` to update `state.groups`, and carries over what is known about the peer before any
 * new group can start.
 */
export function resolveConfiguration(
  state: NodeState,
  before: readonly GroupConfiguration[],
  applyGroups: () => void,
): void {
  recordFormerNames(state, before, state.options.groups);
  applyGroups();
  applyFormerNames(state, before);
}

/**
 * Returns the name that the group `key` has in the current configuration, which is `key` itself unless it was renamed.
 */
export function resolveName({ formerGroups }: NodeState, key: string): string {
  return formerGroups?.find((former) => former.key === key)?.name ?? key;
}

/** Updates the table for the configuration `next`. This must run before `state.groups` is updated. */
function recordFormerNames(
  state: NodeState,
  before: readonly GroupConfiguration[],
  next: readonly GroupConfiguration[],
): void {
  const present = keysOf(next);
  const gone = before.filter(({ key }) => !present.has(key));
  // An earlier entry is dropped if its name is configured again, or if it gets a new entry below.
  const supersededKeys = new Set<string>([...present, ...gone.map(({ key }) => key)]);
  const earlier = (state.formerGroups ?? []).filter(({ key }) => !supersededKeys.has(key));
  if (gone.length === 0 && earlier.length === (state.formerGroups?.length ?? 0)) return;
  const names = traitsOf(state).renamesRunningResources ? matchNames(before, gone, next) : noNames;
  const named = gone.map(({ key, resources }) => withName({ key, ids: resources.map(resourceId) }, names.get(key)));
  const updated = earlier.map((former): FormerGroup => {
    if (former.name === undefined || present.has(former.name)) return former;
    // A was renamed to B, and B is now gone too. If the group B is still unused (`isNew`), A never took that name, so
    // A's entry now points to the new name of B. Otherwise A has no successor any more.
    const isRenameDone = findGroup(state, former.name)?.isNew !== true;
    return withName(former, isRenameDone ? undefined : names.get(former.name));
  });
  state.formerGroups = [...updated, ...named].slice(-formerGroupsMax);
}

const withName = ({ key, ids }: FormerGroup, name: string | undefined): FormerGroup =>
  name === undefined ? { key, ids } : { key, ids, name };

/**
 * Returns the new name for each removed group that has an identical successor. Both nodes derive this from the same two
 * configurations, in order. Otherwise, among several identical resources, each node could give the same new name to a
 * different one.
 */
function matchNames(
  before: readonly GroupConfiguration[],
  gone: readonly GroupConfiguration[],
  next: readonly GroupConfiguration[],
): ReadonlyMap<string, string> {
  const known = keysOf(before);
  const unmatched = [...gone];
  const names = new Map<string, string>();
  for (const { key, resources } of next) {
    const at = known.has(key) ? -1 : unmatched.findIndex((former) => isSameList(former.resources, resources));
    if (at >= 0) names.set(unmatched.splice(at, 1)[0]!.key, key);
  }
  return names;
}

const noNames: ReadonlyMap<string, string> = new Map();

const keysOf = (groups: readonly GroupConfiguration[]): ReadonlySet<string> => new Set(groups.map(({ key }) => key));

/**
 * Applies what the peer and its guardian reported under former names to the groups of the new configuration, before any
 * of them can start.
 */
function applyFormerNames(state: NodeState, before: readonly GroupConfiguration[]): void {
  const { guardian } = state.peer;
  if (guardian !== undefined) state.peer.guardian = { ...guardian, holds: resolveGuardianHolds(state, guardian.holds) };
  // A failed stop on the peer passes from a removed group to the added group that has its resources, together with the
  // administrator's confirmation that it has stopped after all (`confirmedStoppedBy`), if there is one.
  const stopFailed = state.groups.filter(({ wanted, stopFailedAtPeer }) => wanted === undefined && stopFailedAtPeer);
  if (stopFailed.length === 0) return;
  const known = keysOf(before);
  for (const group of state.groups) {
    if (group.wanted === undefined || group.stopFailedAtPeer || known.has(group.key)) continue;
    const names = namesAtPeer(state, group);
    const former = stopFailed.find(({ key }) => names.includes(key));
    if (former === undefined) continue;
    group.stopFailedAtPeer = true;
    group.confirmedStoppedBy = former.confirmedStoppedBy;
  }
}

/**
 * Returns the other names under which the peer may have resources of this group, according to its last report or to an
 * earlier configuration.
 */
function namesAtPeer(state: NodeState, group: GroupState): readonly string[] {
  const { key, wanted } = group;
  const ids = new Set([...activeResources(group), ...(wanted?.resources ?? [])].map(resourceId));
  const isFormer = (former: FormerGroup): boolean =>
    former.key !== key && former.ids.some((id) => ids.has(id) && !areIdenticalResources(state, id, key, former.key));
  return [
    ...[...ids].flatMap((id) => firstPlaceAtPeer(state, key, id)?.key ?? []),
    ...(state.formerGroups ?? []).filter(isFormer).map((former) => former.key),
  ];
}

/** Returns the guardian's holds, with an added hold for each of our groups that it may hold under another name. */
export function resolveGuardianHolds(state: NodeState, holds: readonly GuardianHold[]): readonly GuardianHold[] {
  // Nothing needs resolving if every hold names a configured group.
  if (holds.every(({ key }) => state.groups.some((group) => group.key === key && group.wanted !== undefined)))
    return holds;
  const unknownHold = holds.find(({ key }) => isUnknownName(state, key));
  const resolved = state.groups.flatMap((group) => {
    if (holds.some(({ key }) => key === group.key)) return [];
    const names = namesAtPeer(state, group);
    const wasHeldByPeer = isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');
    // A hold under an unknown name could be any group that the peer last held, so it blocks each of them.
    const hold = holds.find(({ key }) => names.includes(key)) ?? (wasHeldByPeer ? unknownHold : undefined);
    return hold === undefined ? [] : [{ ...hold, key: group.key }];
  });
  return resolved.length === 0 ? holds : [...holds, ...resolved];
}

/**
 * Returns whether the guardian uses a name from a configuration that only the peer had and never reported. The name may
 * then stand for any resource that the peer held. `anyGroup` is no name, but the guardian's wildcard for all groups. In
 * haresources mode an unknown name cannot occur, because a running group keeps its name until both nodes know the new
 * one.
 */
function isUnknownName(state: NodeState, key: string): boolean {
  if (!traitsOf(state).renamesRunningResources || key === anyGroup || findGroup(state, key) !== undefined) return false;
  if (state.formerGroups?.some((former) => former.key === key) === true) return false;
  return state.peer.report?.groups.some((statement) => statement.key === key) !== true;
}

/**
 * Sets `stopFailedAtPeer` on each group whose stop has failed on the peer under another name, because a failed stop
 * must block every start of that resource. This runs after each report of the peer.
 */
export function resolveFailedStops(state: NodeState): void {
  const stopFailed = state.peer.report?.groups.filter(({ ownership }) => ownership === 'stopFailed') ?? [];
  if (stopFailed.length === 0) return;
  for (const group of state.groups) {
    if (group.stopFailedAtPeer) continue;
    const names = namesAtPeer(state, group);
    if (stopFailed.some(({ key }) => names.includes(key))) group.stopFailedAtPeer = true;
  }
}

/**
 * In crm mode, returns the peer's statement if it holds this group's resource under another name. That happens while
 * only one node has applied the rename.
 */
export function peerHoldOfSameResource(state: NodeState, group: GroupState): GroupStatement | undefined {
  const [resource] = activeResources(group);
  if (!traitsOf(state).renamesRunningResources || group.isShared || resource === undefined) return undefined;
  const places = placesAtPeer(state, group.key, resourceId(resource));
  const place = places.find(({ ownership, reserved }) => !reserved && isHeld(ownership));
  return place === undefined ? undefined : peerStatementOf(state, place);
}

/**
 * Returns whether a statement of a peer that does not receive our packets is about this group's resource, under a name
 * that is not configured here. As in any split brain over a renamed resource, one of the nodes must have taken it over
 * without fencing.
 */
export function isSameResourceAs(state: NodeState, group: GroupState, peerStatement: GroupStatement): boolean {
  const [resource] = activeResources(group);
  if (
    !traitsOf(state).renamesRunningResources ||
    resource === undefined ||
    !(peerStatement.takenUnfenced || group.takenUnfenced)
  )
    return false;
  if (findGroup(state, peerStatement.key)?.wanted !== undefined) return false;
  const id = resourceId(resource);
  const ids =
    peerStatement.resources?.flatMap((reported) => (reported.reserved ? [] : [reported.id])) ??
    state.formerGroups?.find(({ key }) => key === peerStatement.key)?.ids;
  return ids?.includes(id) === true && !areIdenticalResources(state, id, group.key, peerStatement.key);
}
