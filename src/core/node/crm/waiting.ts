/**
 * `shutdown-lock`: what ran on a node that was shut down waits for it instead of moving to the other one, until it has been started
 * there again. A node that was lost is waited for by nobody.
 */
import type { NodeName } from '../../base/types.ts';
import type { GroupState } from '../groups/group-state.ts';
import { statementOf } from '../holdings/facts.ts';
import type { OwnershipState } from '../holdings/letters.ts';
import { type NodeState, stageOf } from '../state.ts';
import { isMeantBy } from './cleanup.ts';
import type { CrmState, Waiting } from './crm-state.ts';

export function settleWaiting(state: NodeState, crm: CrmState): void {
  const { self, peer, crm: configuration } = state.options;
  if (configuration?.locksOnShutdown !== true) {
    if (crm.waiting !== undefined) crm.waiting = undefined;
    return;
  }
  const before = crm.waiting ?? [];
  const waiting = before.filter((each) => isStillWaiting(state, each));
  for (const node of [self, peer]) {
    if (stageOn(state, node) !== 'leaving') continue;
    for (const group of state.groups) {
      // Instances of clones and roles do not wait.
      if (group.isShared || group.configuration.roleOf !== undefined || ownershipOn(state, node, group) !== 'running')
        continue;
      if (!waiting.some(({ resource }) => resource === group.key))
        waiting.push({ resource: group.key, node, sinceUs: state.nowUs });
    }
  }
  if (waiting.length !== before.length || waiting.some((each, at) => each !== before[at])) crm.waiting = waiting;
}

function isStillWaiting(state: NodeState, { resource, node }: Waiting): boolean {
  const { self, peer } = state.options;
  const group = state.groups.find(({ key }) => key === resource);
  if (group === undefined || (node === peer && state.peer.presence === 'silent')) return false;
  if (ownershipOn(state, node === self ? peer : self, group) === 'running') return false;
  const ownership = ownershipOn(state, node, group);
  return stageOn(state, node) !== 'member' || (ownership !== 'running' && ownership !== 'startFailed');
}

function stageOn(state: NodeState, node: NodeName): string | undefined {
  if (node === state.options.self) return stageOf(state);
  return state.peer.presence === 'up' ? state.peer.report?.stage : undefined;
}

function ownershipOn(state: NodeState, node: NodeName, group: GroupState): OwnershipState | undefined {
  if (node === state.options.self) return group.ownership;
  return state.peer.presence === 'up' ? statementOf(state, group)?.ownership : undefined;
}

/** An operator does not want to wait any longer. */
export function waitNoLonger(state: NodeState, wanted: string | undefined): void {
  const { crm } = state;
  if (crm?.waiting === undefined) return;
  crm.waiting = crm.waiting.filter(({ resource }) => wanted !== undefined && !isMeantBy(state, resource, wanted));
}
