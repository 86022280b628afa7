/**
 * Decides which resource name an agent receives in crm mode. A resource that was renamed while it ran keeps the name
 * with which it was started until it stops, because agents store state under that name. The name is the `written`
 * property of the group's resource, and differs from the group's `key` after a rename.
 *
 * The instances of a clone also find each other's attributes and promotion scores by that name. So an instance that
 * starts while the peer's instance has a former name gets that name too, and a Promoted role is named after its
 * instance.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role. A resource of the kind `call` is a crm resource.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - A node holds a group that runs or may run there.
 * - A group's `wanted` is its latest configuration, and is `undefined` once it has been removed.
 * - The trait `renamesRunningResources` is true in crm mode, where a resource whose name alone changes keeps running.
 */

import { mapNonEmpty } from '../../../base/non-empty.ts';
import type { ResourceConfiguration } from '../../../config/configuration.ts';
import { promotedSuffix } from '../../../config/crm-configuration.ts';
import type { InventoryEntry } from '../../agents.ts';
import { isHeld } from '../../ownership/ownership-state.ts';
import type { NodeState } from '../../state.ts';
import { traitsOf } from '../../traits.ts';
import { setResources } from '../change.ts';
import { findGroup } from '../find-group.ts';
import type { GroupState } from '../group-state.ts';

/** Returns the former name that the group's agent still receives, or `undefined` if it receives the current one. */
function formerNameOf({ key, configuration }: GroupState): string | undefined {
  const [resource] = configuration.resources;
  return resource.kind === 'call' && resource.written !== key ? resource.written : undefined;
}

/**
 * Returns whether a renamed resource still runs here under this group's name. The group must not start then, because
 * its agent could not tell the two apart.
 */
export function isAgentNameInUse(state: NodeState, { key }: GroupState): boolean {
  return (
    traitsOf(state).renamesRunningResources &&
    state.groups.some((group) => isHeld(group.ownership) && formerNameOf(group) === key)
  );
}

/**
 * Returns whether the name with which the group was started now belongs to another configured resource. The group then
 * has to be restarted.
 */
export function hasAgentNameConflict(state: NodeState, group: GroupState): boolean {
  const former = formerNameOf(group);
  return former !== undefined && isConfigured(state, former);
}

const isConfigured = (state: NodeState, name: string): boolean => findGroup(state, name)?.wanted !== undefined;

/** Chooses the name that the agent receives from this start on. The group must be stopped and about to start. */
export function chooseAgentName(state: NodeState, group: GroupState): void {
  if (traitsOf(state).renamesRunningResources) setAgentName(group, nameForStart(state, group));
}

/**
 * Returns the name for the next start. A role follows its instance, and gets a name such as `old#promoted`. An instance
 * takes the former name that the peer reports for its own instance, unless another configured resource has that name
 * now.
 */
function nameForStart(state: NodeState, { key, configuration: { roleOf }, isShared }: GroupState): string {
  const instance = findGroup(state, roleOf);
  if (instance !== undefined) {
    const former = formerNameOf(instance);
    return former === undefined ? key : `${former}${promotedSuffix}`;
  }
  const nameAtPeer = isShared && state.peer.presence === 'up' ? state.peer.report?.crm?.formerNames?.[key] : undefined;
  return nameAtPeer === undefined || isConfigured(state, nameAtPeer) ? key : nameAtPeer;
}

/**
 * Returns the former names that agents on this node still receive, by group key and without roles, or `undefined` if
 * there are none. The peer and the scheduler receive them, to match attributes and clone instances by name.
 */
export function formerAgentNames({ groups }: NodeState): Readonly<Record<string, string>> | undefined {
  let formerNames: Record<string, string> | undefined;
  for (const group of groups) {
    const former = formerNameOf(group);
    if (former === undefined || !isHeld(group.ownership) || group.configuration.roleOf !== undefined) continue;
    formerNames = { ...formerNames, [group.key]: former };
  }
  return formerNames;
}

/**
 * Gives the agent of a stopped group its current name again. This is called once it has stopped, when no state under
 * the former name matters any more.
 */
export function resetAgentName(group: GroupState): void {
  setAgentName(group, group.key);
}

/** The agent host passes `written` to the agent as the name of the resource. */
function setAgentName(group: GroupState, name: string): void {
  const { resources } = group.configuration;
  const hasOtherName = ({ kind, written }: ResourceConfiguration): boolean => kind === 'call' && written !== name;
  if (!resources.some(hasOtherName)) return;
  const named = mapNonEmpty(resources, (resource) =>
    hasOtherName(resource) ? { ...resource, written: name } : resource,
  );
  // Both lists are the same object while no configuration change is pending. That has to stay so, or the new name would
  // look like such a change.
  if (group.wanted?.resources === resources) group.wanted = { ...group.wanted, resources: named };
  setResources(group, named);
}

/**
 * Returns the name of a clone instance, such as `db:1`, as the agent of `group` knows it. `group` is an instance or its
 * role.
 */
export function instanceNameForAgent(state: NodeState, group: GroupState, instanceName: string): string {
  const instance = findGroup(state, group.configuration.roleOf) ?? group;
  const former = formerNameOf(instance);
  if (former === undefined || !instanceName.startsWith(instance.key)) return instanceName;
  return `${former}${instanceName.slice(instance.key.length)}`;
}

/**
 * Returns whether another group in the inventory was started under this name. A probe would then report on that group
 * instead.
 */
export function isAgentNameInInventory(inventory: readonly InventoryEntry[], key: string): boolean {
  return inventory.some(({ group, resource }) => group !== key && resource.kind === 'call' && resource.written === key);
}
