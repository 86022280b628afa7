/**
 * By which name agents are called. What was renamed while it ran keeps the name with which it was started, since agents keep notes under
 * it. Those of a clone also look for one another's attributes by that name, and say by it who may be promoted: an instance that starts
 * beside one with a former name is called by that too, and a role is called like its instance.
 */
import { promotedSuffix } from '../../config/crm-configuration.ts';
import { isHeld } from '../holdings/letters.ts';
import type { NodeState } from '../state.ts';
import { takeName } from './change.ts';
import { groupNamed } from './group-named.ts';
import type { GroupState } from './group-state.ts';

/** `undefined`: by its own. */
function formerNameOf({ key, configuration }: GroupState): string | undefined {
  const [resource] = configuration.resources;
  return resource.kind === 'call' && resource.written !== key ? resource.written : undefined;
}

/** Its agent would call it as it calls something else that runs here, and is told apart by nothing but that name. */
export function isNameTaken({ crm, groups }: NodeState, { key }: GroupState): boolean {
  return crm !== undefined && groups.some((group) => isHeld(group.ownership) && formerNameOf(group) === key);
}

/** Something else has the name by now with which this was started: it has to be started anew. */
export function mustGiveUpName(state: NodeState, group: GroupState): boolean {
  const former = formerNameOf(group);
  return former !== undefined && isInUse(state, former);
}

const isInUse = (state: NodeState, name: string): boolean => groupNamed(state, name)?.wanted !== undefined;

/** Nothing of it runs here, and it is about to start. */
export function chooseName(state: NodeState, group: GroupState): void {
  if (state.crm !== undefined) takeName(group, nameForStart(state, group));
}

function nameForStart(state: NodeState, { key, configuration: { roleOf }, isShared }: GroupState): string {
  const instance = groupNamed(state, roleOf);
  if (instance !== undefined) {
    const former = formerNameOf(instance);
    return former === undefined ? key : `${former}${promotedSuffix}`;
  }
  const there = isShared && state.peer.presence === 'up' ? state.peer.report?.crm?.called?.[key] : undefined;
  return there === undefined || isInUse(state, there) ? key : there;
}

/** By thing: the former names by which agents here are called. */
export function formerNamesHere({ groups }: NodeState): Readonly<Record<string, string>> | undefined {
  let called: Record<string, string> | undefined;
  for (const group of groups) {
    const former = formerNameOf(group);
    if (former === undefined || !isHeld(group.ownership) || group.configuration.roleOf !== undefined) continue;
    called = { ...called, [group.key]: former };
  }
  return called;
}

/** What stands for the name of an instance in what its agent, or that of its role, is told. */
export function heardAs(state: NodeState, group: GroupState): readonly [key: string, heard: string] {
  const instance = groupNamed(state, group.configuration.roleOf) ?? group;
  return [instance.key, formerNameOf(instance) ?? instance.key];
}
