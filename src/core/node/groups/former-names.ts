/**
 * The names that this node's configuration has given up: what was called so, and what that is called now. By this one table something
 * that runs here goes on under its new name (new-names.ts), and what is said of a former name holds for the group that has it now.
 *
 * For a resource that is renamed while the peer cannot stop it, or is still stopping it, is there under its former name. A peer that died
 * before it could read of the new one has never said what the former one consists of.
 */
import type { GroupConfiguration } from '../../config/configuration.ts';
import { anyGroup } from '../../transport/liveness/guardian-report.ts';
import type { GuardianHold } from '../../transport/liveness/guardian-state.ts';
import { statementOf } from '../holdings/facts.ts';
import { isHeld } from '../holdings/letters.ts';
import type { GroupStatement } from '../holdings/report-state.ts';
import type { NodeState } from '../state.ts';
import { groupNamed } from './group-named.ts';
import { type FormerGroup, type GroupState, resourcesInForce } from './group-state.ts';
import { areTwins, elsewhereAtPeer, isSameList, placesAtPeer, resourceId } from './resource-lists.ts';

const formerGroupsMax = 1000;

/** Before the groups are those of `next`. */
export function noteFormerNames(
  state: NodeState,
  before: readonly GroupConfiguration[],
  next: readonly GroupConfiguration[],
): void {
  const present = keysOf(next);
  const gone = before.filter(({ key }) => !present.has(key));
  const isAgain = new Set<string>([...present, ...gone.map(({ key }) => key)]);
  const earlier = (state.formerGroups ?? []).filter(({ key }) => !isAgain.has(key));
  if (gone.length === 0 && earlier.length === (state.formerGroups?.length ?? 0)) return;
  const names = state.crm === undefined ? noNames : matchNames(before, gone, next);
  const named = gone.map(({ key, resources }) => withName({ key, ids: resources.map(resourceId) }, names.get(key)));
  const followed = earlier.map((former): FormerGroup => {
    if (former.name === undefined || present.has(former.name)) return former;
    // It may not have come to the last change of its name.
    const hasCome = groupNamed(state, former.name)?.isNew !== true;
    return withName(former, hasCome ? undefined : names.get(former.name));
  });
  state.formerGroups = [...followed, ...named].slice(-formerGroupsMax);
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
  const open = [...gone];
  const names = new Map<string, string>();
  for (const { key, resources } of next) {
    const at = known.has(key) ? -1 : open.findIndex((former) => isSameList(former.resources, resources));
    if (at >= 0) names.set(open.splice(at, 1)[0]!.key, key);
  }
  return names;
}

const noNames: ReadonlyMap<string, string> = new Map();

const keysOf = (groups: readonly GroupConfiguration[]): ReadonlySet<string> => new Set(groups.map(({ key }) => key));

/** The groups are those of a new configuration: what was known of the former names holds for them, before any of them can start. */
export function heedFormerNames(state: NodeState, before: readonly GroupConfiguration[]): void {
  const { guardian } = state.peer;
  if (guardian !== undefined) state.peer.guardian = { ...guardian, holds: withOurNames(state, guardian.holds) };
  const stuck = state.groups.filter(({ wanted, stuckAtPeer }) => wanted === undefined && stuckAtPeer);
  if (stuck.length === 0) return;
  const known = keysOf(before);
  for (const group of state.groups) {
    if (group.wanted === undefined || group.stuckAtPeer || known.has(group.key)) continue;
    const names = namesAtPeer(state, group);
    const former = stuck.find(({ key }) => names.includes(key));
    if (former !== undefined) Object.assign(group, { stuckAtPeer: true, operatorWord: former.operatorWord });
  }
}

/** The names under which the peer has resources of this group, by what it said last or by a configuration that both had. */
function namesAtPeer(state: NodeState, group: GroupState): readonly string[] {
  const { key, wanted } = group;
  const ids = new Set([...resourcesInForce(group), ...(wanted?.resources ?? [])].map(resourceId));
  const isFormer = (former: FormerGroup): boolean =>
    former.key !== key && former.ids.some((id) => ids.has(id) && !areTwins(state, id, key, former.key));
  return [
    ...[...ids].flatMap((id) => elsewhereAtPeer(state, key, id)?.key ?? []),
    ...(state.formerGroups ?? []).filter(isFormer).map((former) => former.key),
  ];
}

export function withOurNames(state: NodeState, holds: readonly GuardianHold[]): readonly GuardianHold[] {
  if (holds.every(({ key }) => state.groups.some((group) => group.key === key && group.wanted !== undefined)))
    return holds;
  const strange = holds.find(({ key }) => isStrange(state, key));
  const more = state.groups.flatMap((group) => {
    if (holds.some(({ key }) => key === group.key)) return [];
    const names = namesAtPeer(state, group);
    const mayBeStrange = isHeld(statementOf(state, group)?.ownership ?? 'stopped');
    const hold = holds.find(({ key }) => names.includes(key)) ?? (mayBeStrange ? strange : undefined);
    return hold === undefined ? [] : [{ ...hold, key: group.key }];
  });
  return more.length === 0 ? holds : [...holds, ...more];
}

/**
 * By a configuration that only the peer had, and did not live to speak of: it may be anything that it held. In haresources mode nothing
 * that runs gets another name before the other node has read of it.
 */
function isStrange(state: NodeState, key: string): boolean {
  if (state.crm === undefined || key === anyGroup || groupNamed(state, key) !== undefined) return false;
  if (state.formerGroups?.some((former) => former.key === key) === true) return false;
  return state.peer.report?.groups.some((statement) => statement.key === key) !== true;
}

/** After each report: a failed stop under a former name keeps the group from starting here as well (S9). */
export function noteStuckByOtherNames(state: NodeState): void {
  const stuck = state.peer.report?.groups.filter(({ ownership }) => ownership === 'stopFailed') ?? [];
  if (stuck.length === 0) return;
  for (const group of state.groups) {
    if (group.stuckAtPeer) continue;
    const names = namesAtPeer(state, group);
    if (stuck.some(({ key }) => names.includes(key))) group.stuckAtPeer = true;
  }
}

/** Crm mode: the other node holds it by another name, since only one of the two has read the configuration that says so. */
export function heldByOtherName(state: NodeState, group: GroupState): GroupStatement | undefined {
  const [resource] = resourcesInForce(group);
  if (state.crm === undefined || group.isShared || resource === undefined) return undefined;
  const places = placesAtPeer(state, group.key, resourceId(resource));
  const place = places.find(({ ownership, claimed }) => !claimed && isHeld(ownership));
  return place === undefined ? undefined : statementOf(state, place);
}

/** That, after a split: the mark tells it from another resource of the same kind. */
export function claimByOtherName(state: NodeState, group: GroupState): GroupStatement | undefined {
  const statement = isHeld(group.ownership) ? heldByOtherName(state, group) : undefined;
  return statement?.marked === true || group.marked ? statement : undefined;
}

/** The same for what a peer says that does not hear us: by a name that this node has given up, or by one that it has never read of. */
export function isOverheardAs(state: NodeState, group: GroupState, theirs: GroupStatement): boolean {
  const [resource] = resourcesInForce(group);
  if (state.crm === undefined || resource === undefined || !(theirs.marked || group.marked)) return false;
  if (groupNamed(state, theirs.key)?.wanted !== undefined) return false;
  const id = resourceId(resource);
  const ids =
    theirs.resources?.flatMap((said) => (said.claimed ? [] : [said.id])) ??
    state.formerGroups?.find(({ key }) => key === theirs.key)?.ids;
  return ids?.includes(id) === true && !areTwins(state, id, group.key, theirs.key);
}
