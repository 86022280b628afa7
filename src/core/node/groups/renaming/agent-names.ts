/**
 * By which name agents are called. What was renamed while it ran keeps the name with which it was started, since agents keep notes under
 * it. Those of a clone also look for one another's attributes by that name, and say by it who may be promoted: an instance that starts
 * beside one with a former name is called by that too, and a role is called like its instance.
 */

import { promotedSuffix } from '../../../config/crm-configuration.ts';
import { isHeld } from '../../ownership/ownership-state.ts';
import type { NodeState } from '../../state.ts';
import { traitsOf } from '../../traits.ts';
import { setAgentName } from '../change.ts';
import { findGroup } from '../find-group.ts';
import type { GroupState } from '../group-state.ts';

/** `undefined`: by its own. */
function formerNameOf({ key, configuration }: GroupState): string | undefined {
  const [resource] = configuration.resources;
  return resource.kind === 'call' && resource.written !== key ? resource.written : undefined;
}

/** Its agent would call it as it calls something else that runs here, and is told apart by nothing but that name. */
export function isAgentNameInUse(state: NodeState, { key }: GroupState): boolean {
  return (
    traitsOf(state).renamesRunningResources &&
    state.groups.some((group) => isHeld(group.ownership) && formerNameOf(group) === key)
  );
}

/** Something else has the name by now with which this was started: it has to be started anew. */
export function hasAgentNameConflict(state: NodeState, group: GroupState): boolean {
  const former = formerNameOf(group);
  return former !== undefined && isConfigured(state, former);
}

const isConfigured = (state: NodeState, name: string): boolean => findGroup(state, name)?.wanted !== undefined;

/** Nothing of it runs here, and it is about to start. */
export function chooseAgentName(state: NodeState, group: GroupState): void {
  if (traitsOf(state).renamesRunningResources) setAgentName(group, nameForStart(state, group));
}

function nameForStart(state: NodeState, { key, configuration: { roleOf }, isShared }: GroupState): string {
  const instance = findGroup(state, roleOf);
  if (instance !== undefined) {
    const former = formerNameOf(instance);
    return former === undefined ? key : `${former}${promotedSuffix}`;
  }
  const nameAtPeer = isShared && state.peer.presence === 'up' ? state.peer.report?.crm?.formerNames?.[key] : undefined;
  return nameAtPeer === undefined || isConfigured(state, nameAtPeer) ? key : nameAtPeer;
}

/** By thing: the former names by which agents here are called. */
export function formerAgentNames({ groups }: NodeState): Readonly<Record<string, string>> | undefined {
  let formerNames: Record<string, string> | undefined;
  for (const group of groups) {
    const former = formerNameOf(group);
    if (former === undefined || !isHeld(group.ownership) || group.configuration.roleOf !== undefined) continue;
    formerNames = { ...formerNames, [group.key]: former };
  }
  return formerNames;
}

/** What stands for the name of an instance in what its agent, or that of its role, is told. */
export function agentNameOf(state: NodeState, group: GroupState): readonly [key: string, heard: string] {
  const instance = findGroup(state, group.configuration.roleOf) ?? group;
  return [instance.key, formerNameOf(instance) ?? instance.key];
}
