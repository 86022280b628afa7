/**
 * Maintains the resource list of a running group that is changed in place, for the group driver (group-driver.ts) and
 * the reload rules (reconfigure.ts). During a change the list contains everything that runs or may run, both added and
 * removed resources.
 *
 * If an added resource fails to start, it is "left out" and the group keeps running without it. Everything that was to
 * start after it is left out too, because a database that starts without its file system writes to the wrong disk.
 *
 * `written` is a resource as the configuration spells it, and identifies it in the list `leftOut`. A group's
 * `configuration` has the active list, and `wanted` the latest configured one. `beingRemoved` holds the resources that
 * the change stops for good.
 */

import { isNonEmpty } from '../../base/non-empty.ts';
import type { ResourceConfiguration, ResourceList } from '../../config/configuration.ts';
import { endAlarm, raiseAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import type { GroupState } from './group-state.ts';
import { syncWatches } from './monitor-state.ts';

/**
 * Ends a change, and keeps only the running resources in the list. Returns false, and leaves the list as it is, if none
 * runs.
 */
export function finishChange(state: NodeState, group: GroupState): boolean {
  const stays = (resource: ResourceConfiguration): boolean =>
    !group.leftOut.includes(resource.written) && !group.beingRemoved.includes(resource);
  const running = group.configuration.resources.filter(stays);
  group.beingRemoved = [];
  if (!isNonEmpty(running)) return false;
  setResources(group, running);
  // `lastFailure` stays while something is left out, because it tells the administrator why.
  if (group.leftOut.length === 0) group.lastFailure = undefined;
  // A restart in place runs as a change, and logs its own end.
  if (group.monitor.restartedFrom !== undefined) return true;
  const fields = { group: group.configuration.key, resources: group.configuration.resources.length };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'group-changed', fields } });
  return true;
}

/**
 * Leaves out the resource at index `at`, whose start failed, and raises an alarm. `laterStarts` are the resources that
 * were to start after it. Some of them may have been running, and were stopped for the change.
 */
export function leaveOut(state: NodeState, group: GroupState, at: number, laterStarts: readonly number[]): void {
  const { configuration, snapshot } = group;
  const nameOf = (index: number): string => configuration.resources[index]?.written ?? '';
  const written = nameOf(at);
  // `optional` holds the indexes of the added resources, so all the others were running before the change.
  const ranBefore = laterStarts.filter((index) => !snapshot.context.optional.includes(index));
  group.leftOut = [...group.leftOut, written, ...laterStarts.map(nameOf)];
  if (group.partial !== undefined) {
    group.partial = { resource: written, failures: group.partial.failures + 1 };
    const fields = { group: group.key, node: state.options.self, resource: written };
    state.effects.push({ type: 'log', level: 'error', message: { code: 'group-runs-in-part', fields } });
    return;
  }
  group.stoppedDependents = ranBefore.length > 0 ? ranBefore.map(nameOf) : undefined;
  const problem = {
    code: 'resource-left-out',
    fields: {
      group: configuration.key,
      resource: written,
      reason: group.lastFailure ?? '',
      // `behind` names the resources that are left out with it, and `down` those of them that were running before.
      behind: laterStarts.map(nameOf).join(' '),
      down: group.stoppedDependents?.join(' ') ?? '',
    },
  };
  raiseAlarm(state, problem, `${group.configuration.key} ${written}`);
  state.effects.push({ type: 'log', level: 'error', message: problem });
}

/** Permits another attempt to start the resources that were left out, for example after a reload or a cleanup. */
export function clearLeftOut(state: NodeState, group: GroupState): void {
  for (const written of group.leftOut) endAlarm(state, 'resource-left-out', `${group.configuration.key} ${written}`);
  group.leftOut = [];
  group.stoppedDependents = undefined;
}

/**
 * Replaces the group's resource list, and adapts its monitors and its state machine (`snapshot`) to it. No operation of
 * the group may be in flight, because operations refer to resources by index.
 */
export function setResources(group: GroupState, resources: ResourceList): void {
  group.configuration = { ...group.configuration, resources };
  // Each resource that stays keeps its monitoring state (its watch), and each new one gets a fresh one.
  syncWatches(group.monitor, resources);
  const { value, context } = group.snapshot;
  group.snapshot = { value, context: { ...context, size: resources.length } };
}

/**
 * Returns whether the configuration names a resource that is not in the active list, such as the same one with other
 * parameters.
 */
export function isOutdated({ wanted, configuration }: GroupState): boolean {
  if (wanted === undefined || wanted.resources === configuration.resources) return false;
  return wanted.resources.some((resource) => !configuration.resources.some((other) => sameResource(other, resource)));
}

/**
 * Compares two resources by agent and arguments, not by spelling: `10.0.0.1` and `IPaddr::10.0.0.1` are the same
 * resource.
 */
export function sameResource(left: ResourceConfiguration, right: ResourceConfiguration): boolean {
  return (
    left.kind === right.kind &&
    left.type === right.type &&
    left.args.length === right.args.length &&
    left.args.every((argument, index) => argument === right.args[index])
  );
}
