/**
 * Applies changed parameters to a running resource in crm mode. The agent is first asked to reload them
 * (`reload-agent`). If it cannot, the resource is reported as needing a restart, and the scheduler decides when.
 *
 * Terms:
 * - In crm mode, a group is one resource or Promoted role. A resource of the kind `call` is a crm resource.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - A group's `configuration` is what it runs with, and `wanted` is its latest configuration. The group is outdated
 *   while their agents or parameters differ.
 * - `newParameters` holds the parameters of the last reload, and its `operation` ID until the agent has answered.
 * - `inFlight` is the group's start, stop or migration in progress.
 * - `hostReady` means that the agent host, the separate process that runs resource agents, is connected.
 */
import type { GroupConfiguration } from '../../config/configuration.ts';
import type { OperationResult } from '../agents.ts';
import type { NodeState } from '../state.ts';
import { isOutdated, sameResource, setResources } from './change.ts';
import { findGroup } from './find-group.ts';
import { operationFor, postponeChecks } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { hasAgentNameConflict } from './renaming/identity.ts';

/**
 * Returns whether a running resource has to be restarted. One cause is that its definition has changed and no reload
 * can apply that. The other is a name conflict: a resource that was renamed from A to B while running is still called A
 * by its agent, so it must restart as B if the configuration adds a new resource A.
 */
export function needsRestart(state: NodeState, group: GroupState): boolean {
  if (group.ownership !== 'running') return false;
  if (hasAgentNameConflict(state, group)) return true;
  if (!isOutdated(group)) return false;
  const { roleOf } = group.configuration;
  // One reload applies to both an instance and its role.
  const instance = roleOf === undefined ? group : findGroup(state, roleOf);
  if (instance === undefined) return true;
  if (mayStillReload(instance)) return false;
  // A role whose instance is up to date only has to copy the parameters, which `reloadParameters` does.
  return isOutdated(instance);
}

/** Returns whether a reload is in flight. */
export const isReloading = ({ newParameters, ownership }: GroupState): boolean =>
  ownership === 'running' && newParameters?.operation !== undefined;

/**
 * Returns whether a reload may yet apply the wanted parameters: the agent is the same, and a reload with them has not
 * been tried or is still in flight.
 */
function mayStillReload({ configuration, wanted, newParameters, ownership }: GroupState): boolean {
  const [former, next] = [configuration.resources[0], wanted?.resources[0]];
  if (ownership !== 'running' || former.kind !== 'call' || next?.kind !== 'call' || former.type !== next.type)
    return false;
  const wasTried = newParameters !== undefined && sameResource(newParameters.resources[0], next);
  return !wasTried || newParameters.operation !== undefined;
}

/**
 * Asks the agent of a running, outdated group to reload, once for each set of parameters, and postpones its monitors.
 * No agent is called for a role, which copies the new parameters once its instance has reloaded them.
 */
export function reloadParameters(state: NodeState, group: GroupState, { resources }: GroupConfiguration): void {
  if (group.inFlight !== undefined || !state.hostReady) return;
  const { roleOf } = group.configuration;
  if (roleOf !== undefined) {
    const instance = findGroup(state, roleOf);
    if (instance?.ownership === 'running' && !isOutdated(instance)) setResources(group, resources);
    return;
  }
  if (isReloading(group) || !mayStillReload(group)) return;
  // A crm group has one resource, at index 0. The agent is called with its new definition.
  const operation = { ...operationFor(state, group, 0, 'reload-agent'), resource: resources[0] };
  group.newParameters = { resources, operation: operation.id };
  // An agent handles one call at a time, so pending checks are dropped and repeated a second later.
  postponeChecks(state, group.configuration.key);
  state.effects.push({ type: 'operation', operation });
}

/** Applies the result of a reload. Returns false if the operation was not a reload. */
export function handleReloadResult(state: NodeState, { id, outcome }: OperationResult): boolean {
  const group = state.groups.find(({ newParameters }) => newParameters?.operation === id);
  if (group?.newParameters === undefined) return false;
  const { resources } = group.newParameters;
  group.newParameters = { resources };
  // A stop that began meanwhile was issued with the former parameters, so they are kept.
  if (outcome !== 'done' || group.ownership !== 'running' || group.inFlight !== undefined) return true;
  setResources(group, resources);
  const fields = { group: group.key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'parameters-taken-in', fields } });
  return true;
}
