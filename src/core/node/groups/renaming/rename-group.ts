/**
 * What has another name in the configuration, and is otherwise the same, goes on under it: nothing is stopped or started. The group that
 * runs takes the place of the one that the configuration has brought, so that its letter is said of the new name in the very report in
 * which it ceases to be said of the former one. An instance takes its role with it.
 *
 * Agents keep notes under the name with which they started something. They go on hearing that one (`written`) until it stops; the names
 * that clones are called by are in agent-names.ts.
 */

import { mapNonEmpty } from '../../../base/non-empty.ts';
import type { GroupRenamed, InventoryEntry } from '../../agents.ts';
import { renameAlarms } from '../../alarms.ts';
import { peerStatementOf } from '../../ownership/facts.ts';
import { unpublished } from '../../ownership/ownership-record.ts';
import { isHeld } from '../../ownership/ownership-state.ts';
import type { GroupStatement } from '../../ownership/report-state.ts';
import type { NodeState } from '../../state.ts';
import { traitsOf } from '../../traits.ts';
import { findGroup } from '../find-group.ts';
import type { GroupState } from '../group-state.ts';
import { isSameButForName, isSameList } from '../resource-lists.ts';

/** Called before anything is stopped because nothing names it any more. */
export function applyRenames(state: NodeState): void {
  if (!traitsOf(state).renamesRunningResources || !state.hostReady) return;
  for (const former of state.groups) {
    if (former.wanted !== undefined || former.configuration.roleOf !== undefined) continue;
    const renames = renamesOf(state, former);
    // What is being started or promoted is waited for, and what the other node lets go of by either name.
    const isDue = renames.every(
      ([group, successor]) =>
        isBeingProbed(group) ||
        (group.ownership === 'running' && !isStoppingAtPeer(state, group) && !isStoppingAtPeer(state, successor)),
    );
    if (isDue) for (const [group, successor] of renames) renameGroup(state, group, successor);
  }
}

type Rename = readonly [former: GroupState, successor: GroupState];

/** Something that runs or is being started goes on, or will, as what the configuration has instead. */
export function isBeingRenamed(state: NodeState, group: GroupState): boolean {
  const { roleOf } = group.configuration;
  const instance = roleOf === undefined ? group : findGroup(state, roleOf);
  return instance !== undefined && renamesOf(state, instance).some(([former]) => former === group);
}

const noRenames: readonly Rename[] = [];

/** An instance, and its role where it has that. */
function renamesOf(state: NodeState, former: GroupState): readonly Rename[] {
  if (
    !traitsOf(state).renamesRunningResources ||
    (former.ownership !== 'running' && former.ownership !== 'starting' && !isBeingProbed(former))
  )
    return noRenames;
  const successor = findGroup(state, state.formerGroups?.find(({ key }) => key === former.key)?.name);
  if (successor === undefined || !canRename(state, former, successor)) return noRenames;
  const [role, nextRole] = [roleIn(state, former), roleIn(state, successor)];
  if ((role === undefined) !== (nextRole === undefined)) return noRenames;
  if (role === undefined || nextRole === undefined || !isHeld(role.ownership)) return [[former, successor]];
  if (role.ownership === 'stopFailed' || !canRename(state, role, nextRole)) return noRenames;
  return [
    [former, successor],
    [role, nextRole],
  ];
}

/** It was found running: what becomes of it is decided by what the other node says of its present name. */
const isBeingProbed = ({ probe }: GroupState): boolean => probe !== undefined && probe.followsFailedStop !== true;

const roleIn = ({ groups }: NodeState, { key }: GroupState): GroupState | undefined =>
  groups.find(({ configuration }) => configuration.roleOf === key);

/** The successor is new to the configuration, and not yet looked for. */
function canRename(state: NodeState, former: GroupState, successor: GroupState): boolean {
  return (
    successor.isNew === true &&
    successor.ownership === 'stopped' &&
    successor.isShared === former.isShared &&
    isSameList(former.configuration.resources, successor.wanted?.resources ?? []) &&
    (isBeingProbed(former) || ![former, successor].some((candidate) => isOtherResourceAtPeer(state, former, candidate)))
  );
}

/**
 * The other node runs something of that name. Where one of the two was taken on silence it is the same thing, and settled like any other
 * split; else it is another one of the same kind.
 */
function isOtherResourceAtPeer(state: NodeState, { takenUnfenced }: GroupState, group: GroupState): boolean {
  const peerStatement = currentPeerStatement(state, group);
  return (
    !group.isShared &&
    peerStatement !== undefined &&
    isActive(peerStatement) &&
    !takenUnfenced &&
    !peerStatement.takenUnfenced
  );
}

function isStoppingAtPeer(state: NodeState, group: GroupState): boolean {
  const peerStatement = currentPeerStatement(state, group);
  return (
    !group.isShared &&
    (group.stopFailedAtPeer ||
      (peerStatement !== undefined && isHeld(peerStatement.ownership) && !isActive(peerStatement)))
  );
}

const isActive = ({ ownership }: GroupStatement): boolean => ownership === 'running' || ownership === 'starting';

const currentPeerStatement = (state: NodeState, group: GroupState): GroupStatement | undefined =>
  state.peer.presence === 'up' ? peerStatementOf(state, group) : undefined;

function renameGroup(state: NodeState, former: GroupState, { key, wanted, owner }: GroupState): void {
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
    heldAtVersion: unpublished,
    withdrawnAtVersion: unpublished,
  };
  state.groups = state.groups.flatMap((candidate) =>
    candidate === former ? [] : candidate.key === key ? [group] : [candidate],
  );
  traitsOf(state).groupRenamed(state, former.key, key);
  const from = former.configuration.key;
  for (const [id, probedKey] of state.probes) if (probedKey === from) state.probes.set(id, key);
  renameAlarms(state, from, key);
  const fields = { from, group: key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-renamed', fields } });
  state.effects.push({ type: 'rename', from, group: configuration.key, resources });
}

/**
 * The host may know something by a name that has gone since: one of the two has ended in the middle of a change. Only where no other
 * resource can be meant, on either side.
 */
function findInventoryRenames(state: NodeState, inventory: readonly InventoryEntry[]): GroupRenamed[] {
  const { groups } = state;
  if (!traitsOf(state).renamesRunningResources) return [];
  const known = new Set<string>(groups.map(({ key }) => key));
  const unconfigured = inventory.filter(({ group }) => !known.has(group));
  return unconfigured.flatMap(({ group: from, resource }) => {
    const candidates = groups.filter(
      (group) => group.wanted?.resources.length === 1 && isSameButForName(group.wanted.resources[0], resource),
    );
    const [group] = candidates;
    if (group?.wanted === undefined) return [];
    const isTaken = ({ group: key }: InventoryEntry): boolean => key === group.key;
    const isAlike = (entry: InventoryEntry): boolean => isSameButForName(entry.resource, resource);
    if (candidates.length !== 1 || inventory.some(isTaken) || unconfigured.filter(isAlike).length > 1) return [];
    const resources = [{ ...group.wanted.resources[0], written: resource.written }];
    return [{ from, group: group.configuration.key, resources }];
  });
}

interface ResolvedInventory {
  readonly inventory: readonly InventoryEntry[];
  readonly resolveName: (key: string) => string;
  /**
   * These have another name by now, or so it seems: another resource of the same kind, which runs on the other node, is called so as well
   * when what runs here was removed. Only that node can tell.
   */
  readonly renamed: ReadonlySet<string>;
}

/** The inventory as it is from now on; the host is told. */
export function resolveInventory(state: NodeState, inventory: readonly InventoryEntry[]): ResolvedInventory {
  const renamed = new Map<string, GroupRenamed>(
    findInventoryRenames(state, inventory).map((candidate) => [candidate.from, candidate]),
  );
  if (renamed.size === 0) return { inventory, resolveName: (key) => key, renamed: new Set() };
  for (const candidate of renamed.values()) state.effects.push({ type: 'rename', ...candidate });
  const present = inventory.map((entry): InventoryEntry => {
    const { group, resources } = renamed.get(entry.group) ?? { group: entry.group, resources: [entry.resource] };
    return { ...entry, group, resource: resources[0]! };
  });
  return {
    inventory: present,
    resolveName: (key) => renamed.get(key)?.group ?? key,
    renamed: new Set([...renamed.values()].map(({ group }) => group)),
  };
}
