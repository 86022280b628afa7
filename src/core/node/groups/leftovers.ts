/**
 * At boot, reconciles the configured groups with the agent host's inventory, which lists what an earlier daemon left
 * running. The configuration may have changed in between. The rules for reloads (reconfigure.ts) then bring each group
 * to its configured form.
 *
 * Terms:
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - `written` is a resource as the configuration spells it.
 * - A resource of the kind `call` is a crm resource.
 * - The trait `regroupsResources` is true in haresources mode, where a reload can move a resource to another group.
 */

import { isNonEmpty, mapNonEmpty } from '../../base/non-empty.ts';
import { groupKey } from '../../base/types.ts';
import { instanceOf } from '../../config/crm-configuration.ts';
import type { InventoryEntry } from '../agents.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { sameResource, setResources } from './change.ts';
import { findGroup } from './find-group.ts';
import { createGroup, type GroupState } from './group-state.ts';
import { wasLeftRunning } from './maintenance.ts';
import { resourceId } from './resource-lists.ts';

/**
 * Adds the resources and groups that are in the inventory but no longer configured, because they would otherwise never
 * be stopped. A group of which only a part runs, with nothing in doubt, is narrowed to that part. The rest is then
 * added in order, as by a reload, without interrupting what runs.
 */
export function addLeftoverResources(state: NodeState, inventory: readonly InventoryEntry[]): void {
  for (const entry of inventory.toSorted((left, right) => left.index - right.index)) {
    // A group that is no longer configured is created here without `wanted`, so that the reload rules can remove it.
    let group = findGroup(state, entry.group);
    if (group === undefined) {
      // A key such as `db#promoted` is the Promoted role of the instance `db`. `instanceOf` returns any other key
      // unchanged.
      const instance = instanceOf(entry.group);
      const configuration = {
        key: groupKey(entry.group),
        index: state.groups.length,
        owner: state.options.self,
        ...(instance === entry.group ? {} : { roleOf: groupKey(instance) }),
      };
      group = createGroup({ ...configuration, resources: [entry.resource] }, state.options.stopRetryMax);
      group.wanted = undefined;
      state.groups.push(group);
    }
    const { resources } = group.configuration;
    const at = resources.findIndex((resource) => sameResource(resource, entry.resource));
    // The resource keeps the spelling by which the agent host knows it. A resource that the list lacks is appended to
    // it. `setResources` also adapts the monitors to the new list.
    if (at < 0) setResources(group, [...resources, entry.resource]);
    else if (resources[at]?.written !== entry.resource.written) {
      const respelled = mapNonEmpty(resources, (resource, index) => (index === at ? entry.resource : resource));
      setResources(group, respelled);
      // In crm mode the spelling is only the name that the agent receives. So `wanted` gets the same list, and no
      // configuration change appears to be pending.
      if (entry.resource.kind === 'call' && group.wanted?.resources === resources)
        group.wanted = { ...group.wanted, resources: respelled };
    }
  }
  for (const group of state.groups) narrowToRunningPart(state, group, inventory);
  if (traitsOf(state).regroupsResources) for (const group of state.groups) waitForFormerGroup(state, group, inventory);
}

/**
 * Makes a group pending (none of its resources may be used yet) if one of its resources still runs in another group
 * that is to lose it. As after a reload, it is neither probed nor started before that group has released the resource.
 */
function waitForFormerGroup(state: NodeState, group: GroupState, inventory: readonly InventoryEntry[]): void {
  if (group.wanted === undefined || inventory.some((entry) => entry.group === group.key)) return;
  // `resourceId` identifies a resource in any group. An address has the same ID whatever its mask or device.
  const own = new Set(group.wanted.resources.map(resourceId));
  const isMovingHere = ({ group: key, resource }: InventoryEntry): boolean => {
    const staying = findGroup(state, key)?.wanted?.resources ?? [];
    return own.has(resourceId(resource)) && !staying.some((other) => resourceId(other) === resourceId(resource));
  };
  if (inventory.some(isMovingHere)) group.isPending = true;
}

/**
 * Reduces the group's list to the resources in the inventory. A group with an entry in doubt keeps its whole list,
 * unless it was left running because it is unmanaged (`wasLeftRunning`).
 */
function narrowToRunningPart(state: NodeState, group: GroupState, inventory: readonly InventoryEntry[]): void {
  const entries = inventory.filter((entry) => entry.group === group.configuration.key);
  // `found` marks a resource that a probe found running, and whose fate was not decided.
  const isInDoubt = entries.some((entry) => entry.state !== 'running' || entry.found);
  // An unmanaged resource keeps the parameters that it was started with, whatever the configuration says now.
  if (entries.length === 0 || (isInDoubt && !wasLeftRunning(state, group, entries))) return;
  const { resources } = group.configuration;
  const running = resources.filter((resource) => entries.some((entry) => sameResource(entry.resource, resource)));
  if (isNonEmpty(running) && running.length < resources.length) setResources(group, running);
}
