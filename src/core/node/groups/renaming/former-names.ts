/**
 * The names that this node's configuration has given up: what was called so, and what that is called now. By this one table something
 * that runs here goes on under its new name (rename-group.ts), and what is said of a former name holds for the group that has it now.
 *
 * For a resource that is renamed while the peer cannot stop it, or is still stopping it, is there under its former name. A peer that died
 * before it could read of the new one has never said what the former one consists of.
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

const formerGroupsMax = 1000;

/**
 * Resolves the names of a new configuration, which is already in `state.options`. It records which groups of `before` were renamed, calls
 * `applyGroups` to update `state.groups`, and carries over what is known about the peer before any new group can start.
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

/** Returns the name that the group `key` has in the current configuration, which is `key` itself unless it was renamed. */
export function resolveName({ formerGroups }: NodeState, key: string): string {
  return formerGroups?.find((former) => former.key === key)?.name ?? key;
}

/** Before the groups are those of `next`. */
function recordFormerNames(
  state: NodeState,
  before: readonly GroupConfiguration[],
  next: readonly GroupConfiguration[],
): void {
  const present = keysOf(next);
  const gone = before.filter(({ key }) => !present.has(key));
  const supersededKeys = new Set<string>([...present, ...gone.map(({ key }) => key)]);
  const earlier = (state.formerGroups ?? []).filter(({ key }) => !supersededKeys.has(key));
  if (gone.length === 0 && earlier.length === (state.formerGroups?.length ?? 0)) return;
  const names = traitsOf(state).renamesRunningResources ? matchNames(before, gone, next) : noNames;
  const named = gone.map(({ key, resources }) => withName({ key, ids: resources.map(resourceId) }, names.get(key)));
  const updated = earlier.map((former): FormerGroup => {
    if (former.name === undefined || present.has(former.name)) return former;
    // It may not have come to the last change of its name.
    const isRenameDone = findGroup(state, former.name)?.isNew !== true;
    return withName(former, isRenameDone ? undefined : names.get(former.name));
  });
  state.formerGroups = [...updated, ...named].slice(-formerGroupsMax);
}

const withName = ({ key, ids }: FormerGroup, name: string | undefined): FormerGroup =>
  name === undefined ? { key, ids } : { key, ids, name };

/**
 * Which new name stands for which former one. Both nodes read that from the same two configurations: of several of one kind each could
 * else take the same name, without having heard that the other one did.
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

/** The groups are those of a new configuration: what was known of the former names holds for them, before any of them can start. */
function applyFormerNames(state: NodeState, before: readonly GroupConfiguration[]): void {
  const { guardian } = state.peer;
  if (guardian !== undefined) state.peer.guardian = { ...guardian, holds: resolveGuardianHolds(state, guardian.holds) };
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

/** The names under which the peer has resources of this group, by what it said last or by a configuration that both had. */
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

export function resolveGuardianHolds(state: NodeState, holds: readonly GuardianHold[]): readonly GuardianHold[] {
  if (holds.every(({ key }) => state.groups.some((group) => group.key === key && group.wanted !== undefined)))
    return holds;
  const unknownHold = holds.find(({ key }) => isUnknownName(state, key));
  const resolved = state.groups.flatMap((group) => {
    if (holds.some(({ key }) => key === group.key)) return [];
    const names = namesAtPeer(state, group);
    const wasHeldByPeer = isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');
    const hold = holds.find(({ key }) => names.includes(key)) ?? (wasHeldByPeer ? unknownHold : undefined);
    return hold === undefined ? [] : [{ ...hold, key: group.key }];
  });
  return resolved.length === 0 ? holds : [...holds, ...resolved];
}

/**
 * By a configuration that only the peer had, and did not live to speak of: it may be anything that it held. In haresources mode nothing
 * that runs gets another name before the other node has read of it.
 */
function isUnknownName(state: NodeState, key: string): boolean {
  if (!traitsOf(state).renamesRunningResources || key === anyGroup || findGroup(state, key) !== undefined) return false;
  if (state.formerGroups?.some((former) => former.key === key) === true) return false;
  return state.peer.report?.groups.some((statement) => statement.key === key) !== true;
}

/** After each report: a failed stop under a former name keeps the group from starting here as well (S9). */
export function resolveFailedStops(state: NodeState): void {
  const stopFailed = state.peer.report?.groups.filter(({ ownership }) => ownership === 'stopFailed') ?? [];
  if (stopFailed.length === 0) return;
  for (const group of state.groups) {
    if (group.stopFailedAtPeer) continue;
    const names = namesAtPeer(state, group);
    if (stopFailed.some(({ key }) => names.includes(key))) group.stopFailedAtPeer = true;
  }
}

/** Crm mode: the other node holds it by another name, since only one of the two has read the configuration that says so. */
export function peerHoldOfSameResource(state: NodeState, group: GroupState): GroupStatement | undefined {
  const [resource] = activeResources(group);
  if (!traitsOf(state).renamesRunningResources || group.isShared || resource === undefined) return undefined;
  const places = placesAtPeer(state, group.key, resourceId(resource));
  const place = places.find(({ ownership, reserved }) => !reserved && isHeld(ownership));
  return place === undefined ? undefined : peerStatementOf(state, place);
}

/** The same for what a peer says that does not hear us: by a name that this node has given up, or by one that it has never read of. */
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
