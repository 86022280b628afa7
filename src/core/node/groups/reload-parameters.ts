/**
 * Crm mode: the configuration has other parameters for what runs. The agent is asked first to take them in while it runs
 * (`reload-agent`); only what it cannot take in is a reason to restart, and when that may be is for the planner to say.
 */
import type { GroupConfiguration } from '../../config/configuration.ts';
import type { OperationResult } from '../agents.ts';
import type { NodeState } from '../state.ts';
import { isOutdated, sameResource, setResources } from './change.ts';
import { findGroup } from './find-group.ts';
import { operationFor, postponeChecks } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { hasAgentNameConflict } from './renaming/identity.ts';

/** It runs with parameters that are not those of the configuration, and its agent does not take in the new ones. */
export function needsRestart(state: NodeState, group: GroupState): boolean {
  if (group.ownership !== 'running') return false;
  if (hasAgentNameConflict(state, group)) return true;
  if (!isOutdated(group)) return false;
  const { roleOf } = group.configuration;
  // One call is for an instance and its role.
  const instance = roleOf === undefined ? group : findGroup(state, roleOf);
  return instance === undefined || !(mayStillReload(instance) || (instance !== group && !isOutdated(instance)));
}

/** Its agent has not answered yet. */
export const isReloading = ({ newParameters, ownership }: GroupState): boolean =>
  ownership === 'running' && newParameters?.operation !== undefined;

function mayStillReload({ configuration, wanted, newParameters, ownership }: GroupState): boolean {
  const [former, next] = [configuration.resources[0], wanted?.resources[0]];
  if (ownership !== 'running' || former.kind !== 'call' || next?.kind !== 'call' || former.type !== next.type)
    return false;
  const wasTried = newParameters !== undefined && sameResource(newParameters.resources[0], next);
  return !wasTried || newParameters.operation !== undefined;
}

/** Of a group that runs and is outdated. */
export function reloadParameters(state: NodeState, group: GroupState, { resources }: GroupConfiguration): void {
  if (group.inFlight !== undefined || !state.hostReady) return;
  const { roleOf } = group.configuration;
  if (roleOf !== undefined) {
    const instance = findGroup(state, roleOf);
    if (instance?.ownership === 'running' && !isOutdated(instance)) setResources(group, resources);
    return;
  }
  if (isReloading(group) || !mayStillReload(group)) return;
  const operation = { ...operationFor(state, group, 0, 'reload-agent'), resource: resources[0] };
  group.newParameters = { resources, operation: operation.id };
  postponeChecks(state, group.configuration.key);
  state.effects.push({ type: 'operation', operation });
}

/** False: it was the answer to something else. */
export function handleReloadResult(state: NodeState, { id, outcome }: OperationResult): boolean {
  const group = state.groups.find(({ newParameters }) => newParameters?.operation === id);
  if (group?.newParameters === undefined) return false;
  const { resources } = group.newParameters;
  group.newParameters = { resources };
  // Whatever stops it meanwhile was asked for with the former ones.
  if (outcome !== 'done' || group.ownership !== 'running' || group.inFlight !== undefined) return true;
  setResources(group, resources);
  const fields = { group: group.key };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'parameters-taken-in', fields } });
  return true;
}
