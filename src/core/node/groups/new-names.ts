/**
 * What has another name in the configuration, and is otherwise the same, goes on under it: nothing is stopped or started. The group that
 * runs takes the place of the one that the configuration has brought, so that its letter is said of the new name in the very report in
 * which it ceases to be said of the former one. An instance takes its role with it.
 *
 * Agents keep notes under the name with which they started something. They go on hearing that one (`written`) until it stops; the names
 * that clones are called by are in called.ts.
 */
import { mapNonEmpty } from '../../base/non-empty.ts';
import type { GroupRenamed, InventoryEntry } from '../agents.ts';
import { renameAlarms } from '../alarms.ts';
import { statementOf } from '../holdings/facts.ts';
import { unpublished } from '../holdings/holding.ts';
import { isHeld } from '../holdings/letters.ts';
import type { GroupStatement } from '../holdings/report-state.ts';
import type { NodeState } from '../state.ts';
import { groupNamed } from './group-named.ts';
import type { GroupState } from './group-state.ts';
import { isSameButForName, isSameList } from './resource-lists.ts';

/** Called before anything is stopped because nothing names it any more. */
export function takeNewNames(state: NodeState): void {
  if (state.crm === undefined || !state.hostReady) return;
  for (const former of state.groups) {
    if (former.wanted !== undefined || former.configuration.roleOf !== undefined) continue;
    const heirs = heirsOf(state, former);
    // What is being started or promoted is waited for, and what the other node lets go of by either name.
    const isDue = heirs.every(
      ([group, heir]) =>
        isOpen(group) ||
        (group.ownership === 'running' && !isEndingAtPeer(state, group) && !isEndingAtPeer(state, heir)),
    );
    if (isDue) for (const [group, heir] of heirs) goOnAs(state, group, heir);
  }
}

type Heir = readonly [former: GroupState, successor: GroupState];

/** Something that runs or is being started goes on, or will, as what the configuration has instead. */
export function hasSuccessor(state: NodeState, group: GroupState): boolean {
  const { roleOf } = group.configuration;
  const instance = roleOf === undefined ? group : groupNamed(state, roleOf);
  return instance !== undefined && heirsOf(state, instance).some(([former]) => former === group);
}

const nobody: readonly Heir[] = [];

/** An instance, and its role where it has that. */
function heirsOf(state: NodeState, former: GroupState): readonly Heir[] {
  if (state.crm === undefined || (former.ownership !== 'running' && former.ownership !== 'starting' && !isOpen(former)))
    return nobody;
  const successor = groupNamed(state, state.formerGroups?.find(({ key }) => key === former.key)?.name);
  if (successor === undefined || !mayFollow(state, former, successor)) return nobody;
  const [role, nextRole] = [roleIn(state, former), roleIn(state, successor)];
  if ((role === undefined) !== (nextRole === undefined)) return nobody;
  if (role === undefined || nextRole === undefined || !isHeld(role.ownership)) return [[former, successor]];
  if (role.ownership === 'stopFailed' || !mayFollow(state, role, nextRole)) return nobody;
  return [
    [former, successor],
    [role, nextRole],
  ];
}

/** It was found running: what becomes of it is decided by what the other node says of its present name. */
const isOpen = ({ found }: GroupState): boolean => found !== undefined && found.isStuck !== true;

const roleIn = ({ groups }: NodeState, { key }: GroupState): GroupState | undefined =>
  groups.find(({ configuration }) => configuration.roleOf === key);

/** The successor is new to the configuration, and not yet looked for. */
function mayFollow(state: NodeState, former: GroupState, successor: GroupState): boolean {
  return (
    successor.isNew === true &&
    successor.ownership === 'stopped' &&
    successor.isShared === former.isShared &&
    isSameList(former.configuration.resources, successor.wanted?.resources ?? []) &&
    (isOpen(former) || ![former, successor].some((each) => isAnotherAtPeer(state, former, each)))
  );
}

/**
 * The other node runs something of that name. Where one of the two was taken on silence it is the same thing, and settled like any other
 * split; else it is another one of the same kind.
 */
function isAnotherAtPeer(state: NodeState, { marked }: GroupState, group: GroupState): boolean {
  const theirs = saidNow(state, group);
  return !group.isShared && theirs !== undefined && runs(theirs) && !marked && !theirs.marked;
}

function isEndingAtPeer(state: NodeState, group: GroupState): boolean {
  const theirs = saidNow(state, group);
  return !group.isShared && (group.stuckAtPeer || (theirs !== undefined && isHeld(theirs.ownership) && !runs(theirs)));
}

const runs = ({ ownership }: GroupStatement): boolean => ownership === 'running' || ownership === 'starting';

const saidNow = (state: NodeState, group: GroupState): GroupStatement | undefined =>
  state.peer.presence === 'up' ? statementOf(state, group) : undefined;

function goOnAs(state: NodeState, former: GroupState, { key, wanted, owner }: GroupState): void {
  if (wanted === undefined) return;
  const { resources: running } = former.configuration;
  const resources = mapNonEmpty(wanted.resources, (resource, at) => ({
    ...resource,
    written: (running[at] ?? resource).written,
  }));
  const configuration = { ...wanted, resources };
  const group: GroupState = {
    ...former,
    key,
    owner,
    configuration,
    wanted: configuration,
    claimedAtVersion: unpublished,
    withdrawnAtVersion: unpublished,
  };
  state.groups = state.groups.flatMap((each) => (each === former ? [] : each.key === key ? [group] : [each]));
  if (state.crm !== undefined)
    state.crm.failures = state.crm.failures.map((failure) =>
      failure.resource === former.key ? { ...failure, resource: key } : failure,
    );
  const from = former.configuration.key;
  for (const [id, asked] of state.probes) if (asked === from) state.probes.set(id, key);
  renameAlarms(state, from, key);
  const fields = { from, group: key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-renamed', fields } });
  state.effects.push({ type: 'rename', from, group: configuration.key, resources });
}

/**
 * The host may know something by a name that has gone since: one of the two has ended in the middle of a change. Only where no other
 * resource can be meant, on either side.
 */
function renamedSince(state: NodeState, inventory: readonly InventoryEntry[]): GroupRenamed[] {
  const { crm, groups } = state;
  if (crm === undefined) return [];
  const known = new Set<string>(groups.map(({ key }) => key));
  const unnamed = inventory.filter(({ group }) => !known.has(group));
  return unnamed.flatMap(({ group: from, resource }) => {
    const meant = groups.filter(
      (group) => group.wanted?.resources.length === 1 && isSameButForName(group.wanted.resources[0], resource),
    );
    const [group] = meant;
    if (group?.wanted === undefined) return [];
    const isTaken = ({ group: key }: InventoryEntry): boolean => key === group.key;
    const isAlike = (entry: InventoryEntry): boolean => isSameButForName(entry.resource, resource);
    if (meant.length !== 1 || inventory.some(isTaken) || unnamed.filter(isAlike).length > 1) return [];
    const resources = [{ ...group.wanted.resources[0], written: resource.written }];
    return [{ from, group: group.configuration.key, resources }];
  });
}

interface PresentNames {
  readonly inventory: readonly InventoryEntry[];
  readonly nameNow: (key: string) => string;
  /**
   * These have another name by now, or so it seems: another resource of the same kind, which runs on the other node, is called so as well
   * when what runs here was removed. Only that node can tell.
   */
  readonly renamed: ReadonlySet<string>;
}

/** The inventory as it is from now on; the host is told. */
export function underPresentNames(state: NodeState, inventory: readonly InventoryEntry[]): PresentNames {
  const renamed = new Map<string, GroupRenamed>(renamedSince(state, inventory).map((each) => [each.from, each]));
  if (renamed.size === 0) return { inventory, nameNow: (key) => key, renamed: new Set() };
  for (const each of renamed.values()) state.effects.push({ type: 'rename', ...each });
  const present = inventory.map((entry): InventoryEntry => {
    const { group, resources } = renamed.get(entry.group) ?? { group: entry.group, resources: [entry.resource] };
    return { ...entry, group, resource: resources[0]! };
  });
  return {
    inventory: present,
    nameNow: (key) => renamed.get(key)?.group ?? key,
    renamed: new Set([...renamed.values()].map(({ group }) => group)),
  };
}
