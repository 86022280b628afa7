/**
 * Renames a running group in crm mode, if the configuration changes the name of its resource and nothing else. Nothing
 * is stopped or started: the running group replaces the stopped one that the configuration added. So a single report
 * both drops the former name and shows the new one as held. A promoted instance takes its role along.
 *
 * The agent keeps receiving the former name until the resource stops (agent-names.ts). At boot, this file also renames
 * entries in the agent host's inventory.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role.
 * - A report holds the group states that a node sends in every keepalive.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - A successor is the stopped group that the configuration added under the new name. It is `isNew` until it is probed.
 * - `written` is the resource name that the agent receives.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - A statement is what the peer's last keepalive reported about one group.
 * - `takenUnfenced` marks a group that a node took over from a silent peer without fencing it.
 * - The trait `renamesRunningResources` is true in crm mode, where a resource whose name alone changes keeps running.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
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

/** Renames every group that is ready for it. This runs before groups that are no longer configured are stopped. */
export function applyRenames(state: NodeState): void {
  if (!traitsOf(state).renamesRunningResources || !state.hostReady) return;
  for (const former of state.groups) {
    if (former.wanted !== undefined || former.configuration.roleOf !== undefined) continue;
    const renames = renamesOf(state, former);
    // A start or promotion in progress is awaited, and so is a stop on the peer under either name.
    const isDue = renames.every(
      ([group, successor]) =>
        isBeingProbed(group) ||
        (group.ownership === 'running' && !isStoppingAtPeer(state, group) && !isStoppingAtPeer(state, successor)),
    );
    if (isDue) for (const [group, successor] of renames) renameGroup(state, group, successor);
  }
}

type Rename = readonly [former: GroupState, successor: GroupState];

/**
 * Returns whether a group that is no longer configured will continue under a new name, so that it must not be stopped.
 */
export function isBeingRenamed(state: NodeState, group: GroupState): boolean {
  const { roleOf } = group.configuration;
  const instance = roleOf === undefined ? group : findGroup(state, roleOf);
  return instance !== undefined && renamesOf(state, instance).some(([former]) => former === group);
}

const noRenames: readonly Rename[] = [];

/**
 * Returns the renames that apply to an instance: its own, and that of its Promoted role if it holds one. Both happen or
 * neither.
 */
function renamesOf(state: NodeState, former: GroupState): readonly Rename[] {
  if (
    !traitsOf(state).renamesRunningResources ||
    (former.ownership !== 'running' && former.ownership !== 'starting' && !isBeingProbed(former))
  )
    return noRenames;
  // `formerGroups` maps each removed name to the added group with the same definition (former-names.ts).
  const successor = findGroup(state, state.formerGroups?.find(({ key }) => key === former.key)?.name);
  if (successor === undefined || !canRename(state, former, successor)) return noRenames;
  const [role, nextRole] = [roleIn(state, former), roleIn(state, successor)];
  // If only one of the two is promotable, more than the name has changed.
  if ((role === undefined) !== (nextRole === undefined)) return noRenames;
  if (role === undefined || nextRole === undefined || !isHeld(role.ownership)) return [[former, successor]];
  if (role.ownership === 'stopFailed' || !canRename(state, role, nextRole)) return noRenames;
  return [
    [former, successor],
    [role, nextRole],
  ];
}

/**
 * A group that is being probed is renamed at once, because whether it may keep running depends on what the peer reports
 * under the new name. A probe that follows a failed stop does not count, because that resource is on its way to being
 * stopped.
 */
const isBeingProbed = ({ probe }: GroupState): boolean => probe !== undefined && probe.followsFailedStop !== true;

const roleIn = ({ groups }: NodeState, { key }: GroupState): GroupState | undefined =>
  groups.find(({ configuration }) => configuration.roleOf === key);

/** The successor must have the same definition, be new in the configuration, and not have been probed yet. */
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
 * Returns whether the peer runs a different, identical resource under this group's name. If either node took it over
 * without fencing, it is the same resource instead, and is resolved like any other split brain.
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

/**
 * Returns whether the peer is stopping the group, has failed to, or does not know whether it runs. A clone instance
 * there is independent of ours.
 */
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

/** Replaces the stopped successor by the running group, and moves its failures, probes and alarms to the new key. */
function renameGroup(state: NodeState, former: GroupState, { key, wanted, owner }: GroupState): void {
  if (wanted === undefined) return;
  // The resources take the new definition but keep `written`, the name with which the agent started them.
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
    // The peer has to acknowledge the next report, which is the first to show the group under this name.
    heldAtVersion: unpublished,
    withdrawnAtVersion: unpublished,
  };
  const others = state.groups.filter((candidate) => candidate !== former);
  state.groups = others.map((candidate) => (candidate.key === key ? group : candidate));
  traitsOf(state).groupRenamed(state, former.key, key);
  const from = former.configuration.key;
  for (const [id, probedKey] of state.probes) if (probedKey === from) state.probes.set(id, key);
  renameAlarms(state, from, key);
  const fields = { from, group: key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-renamed', fields } });
  // The agent host moves its inventory entries to the new name, where the next daemon looks for them.
  state.effects.push({ type: 'rename', from, group: configuration.key, resources });
}

/**
 * Finds inventory entries whose name is no longer configured, because the daemon or the agent host ended in the middle
 * of a rename. An entry is matched only if it and exactly one configured resource are identical, and no other entry is.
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
   * The new keys of the groups that appear to have been renamed. The match may be wrong: the resource here may have
   * been removed, and an identical one with that key may run on the peer. Only the peer's report can show that.
   */
  readonly renamed: ReadonlySet<string>;
}

/** Returns the inventory under the current names, and sends each rename to the agent host. */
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
