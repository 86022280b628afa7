/**
 * What becomes of a group's list of resources once a part of it was changed in place. While the change lasts the list
 * holds everything that runs or may run: what comes and what goes. A resource that did not start is left out of a group
 * that ran well without it, and the group goes on: without what was to be started behind it too, since a database that
 * comes up beside its missing file system writes to the wrong disk.
 */

import { isNonEmpty } from '../../base/non-empty.ts';
import type { ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { syncWatches } from './monitor-state.ts';

/** The change is over: only the resources that run stay in the list. Returns false if none runs; the list is then kept. */
export function finishChange(state: NodeState, group: GroupState): boolean {
  const stays = (resource: ResourceConfiguration): boolean =>
    !group.leftOut.includes(resource.written) && !group.beingRemoved.includes(resource);
  const running = group.configuration.resources.filter(stays);
  group.beingRemoved = [];
  if (!isNonEmpty(running)) return false;
  setResources(group, running);
  if (group.leftOut.length === 0) group.lastFailure = undefined;
  const fields = { group: group.configuration.key, resources: group.configuration.resources.length };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-changed', fields } });
  return true;
}

/** `behind`: what was to be started after it. Some of that may have run before, and been stopped for the change. */
export function leaveOut(state: NodeState, group: GroupState, at: number, laterStarts: readonly number[]): void {
  const { configuration, snapshot } = group;
  const nameOf = (index: number): string => configuration.resources[index]?.written ?? '';
  const written = nameOf(at);
  const ranBefore = laterStarts.filter((index) => !snapshot.context.optional.includes(index));
  group.leftOut = [...group.leftOut, written, ...laterStarts.map(nameOf)];
  group.stoppedDependents = ranBefore.length > 0 ? ranBefore.map(nameOf) : undefined;
  const problem = {
    code: 'resource-left-out',
    fields: {
      group: configuration.key,
      resource: written,
      reason: group.lastFailure ?? '',
      behind: laterStarts.map(nameOf).join(' '),
      down: group.stoppedDependents?.join(' ') ?? '',
    },
  };
  raiseAlarm(state, problem, `${group.configuration.key} ${written}`);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}

/** After a reload, or when an operator says that the reason is gone. */
export function clearLeftOut(state: NodeState, group: GroupState): void {
  for (const written of group.leftOut) endAlarm(state, 'resource-left-out', `${group.configuration.key} ${written}`);
  group.leftOut = [];
  group.stoppedDependents = undefined;
}

/** Only where no operation of the group is on its way. */
export function setResources(group: GroupState, resources: ResourceList): void {
  group.configuration = { ...group.configuration, resources };
  syncWatches(group.monitor, resources);
  const { value, context } = group.snapshot;
  group.snapshot = { value, context: { ...context, size: resources.length } };
}

/** The configuration names something that is not in force, such as the same thing with other parameters. */
export function isOutdated({ wanted, configuration }: GroupState): boolean {
  if (wanted === undefined || wanted.resources === configuration.resources) return false;
  return wanted.resources.some((resource) => !configuration.resources.some((other) => sameResource(other, resource)));
}

/** `10.0.0.1` and `IPaddr::10.0.0.1` are the same thing. */
export function sameResource(left: ResourceConfiguration, right: ResourceConfiguration): boolean {
  return (
    left.kind === right.kind &&
    left.type === right.type &&
    left.args.length === right.args.length &&
    left.args.every((argument, index) => argument === right.args[index])
  );
}
