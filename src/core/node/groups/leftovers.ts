/** What an earlier daemon has left running, as groups of this one. */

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
 * At boot: what an earlier daemon started and haresources does not name any more is known, or nobody would stop it. A
 * group of which only a part runs, and nothing is in doubt, consists of that part: the rest is added to it in its order,
 * as by a reload, and what runs is not interrupted.
 */
export function addLeftoverResources(state: NodeState, inventory: readonly InventoryEntry[]): void {
  for (const entry of inventory.toSorted((left, right) => left.index - right.index)) {
    let group = findGroup(state, entry.group);
    if (group === undefined) {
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
    // In the spelling that the host knows it by.
    if (at < 0) setResources(group, [...resources, entry.resource]);
    else if (resources[at]?.written !== entry.resource.written) {
      const respelled = mapNonEmpty(resources, (resource, index) => (index === at ? entry.resource : resource));
      setResources(group, respelled);
      // Started under a former name (rename-group.ts): nothing is left to be settled.
      if (entry.resource.kind === 'call' && group.wanted?.resources === resources)
        group.wanted = { ...group.wanted, resources: respelled };
    }
  }
  for (const group of state.groups) narrowToRunningPart(state, group, inventory);
  if (traitsOf(state).regroupsResources) for (const group of state.groups) waitForFormerGroup(state, group, inventory);
}

/** What runs as part of another group, which is to lose it, is neither looked for nor started before that has let go: as by a reload. */
function waitForFormerGroup(state: NodeState, group: GroupState, inventory: readonly InventoryEntry[]): void {
  if (group.wanted === undefined || inventory.some((entry) => entry.group === group.key)) return;
  const own = new Set(group.wanted.resources.map(resourceId));
  const isMovingHere = ({ group: key, resource }: InventoryEntry): boolean => {
    const staying = findGroup(state, key)?.wanted?.resources ?? [];
    return own.has(resourceId(resource)) && !staying.some((other) => resourceId(other) === resourceId(resource));
  };
  if (inventory.some(isMovingHere)) group.isPending = true;
}

function narrowToRunningPart(state: NodeState, group: GroupState, inventory: readonly InventoryEntry[]): void {
  const entries = inventory.filter((entry) => entry.group === group.configuration.key);
  const isInDoubt = entries.some((entry) => entry.state !== 'running' || entry.found);
  // An unmanaged resource keeps the parameters of its start, whatever the configuration says by now.
  if (entries.length === 0 || (isInDoubt && !wasLeftRunning(state, group, entries))) return;
  const { resources } = group.configuration;
  const running = resources.filter((resource) => entries.some((entry) => sameResource(entry.resource, resource)));
  if (isNonEmpty(running) && running.length < resources.length) setResources(group, running);
}
