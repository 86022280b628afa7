/**
 * Implements the cluster option `shutdown-lock`: a resource that ran on a node which was shut down cleanly waits for
 * that node instead of moving, until the node is back and has tried to start it. Both nodes track the locks, and the
 * coordinator passes them to the scheduler (question.ts). A node that was lost has no locks.
 *
 * The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 *
 * Terms:
 * - A group is one resource or Promoted role, and its `ownership` is its state on one node.
 * - A group with `isShared` is a clone instance, which may run on both nodes at once.
 * - The Promoted role of a clone instance is a group of its own, whose `roleOf` names the instance.
 * - A node's stage is `joining` while it first waits for its peer, then `member`, and `leaving` while it shuts down.
 * - The peer is `silent` if it is lost: its deadtime expired without a clean shutdown.
 */
import type { NodeName } from '../../base/types.ts';
import type { GroupState } from '../groups/group-state.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import type { OwnershipState } from '../ownership/ownership-state.ts';
import { type NodeState, stageOf } from '../state.ts';
import { matchesResourceName } from './cleanup.ts';
import type { CrmState, ShutdownLock } from './crm-state.ts';

/**
 * Drops the locks that have ended, and locks each resource that still runs on a node that is shutting down. With the
 * option off, all locks are dropped. The stored list is replaced only if it has changed.
 */
export function settleShutdownLocks(state: NodeState, crm: CrmState): void {
  const { self, peer, crm: configuration } = state.options;
  if (configuration?.locksOnShutdown !== true) {
    if (crm.shutdownLocks !== undefined) crm.shutdownLocks = undefined;
    return;
  }
  const before = crm.shutdownLocks ?? [];
  const locks = before.filter((lock) => isStillLocked(state, lock));
  for (const node of [self, peer]) {
    if (stageOn(state, node) !== 'leaving') continue;
    for (const group of state.groups) {
      // Clone instances and roles are not locked.
      if (group.isShared || group.configuration.roleOf !== undefined || ownershipOn(state, node, group) !== 'running')
        continue;
      if (!locks.some(({ resource }) => resource === group.key))
        locks.push({ resource: group.key, node, sinceUs: state.nowUs });
    }
  }
  if (locks.length !== before.length || locks.some((lock, at) => lock !== before[at])) crm.shutdownLocks = locks;
}

/**
 * A lock ends when the resource is removed or runs on the other node, when its node is lost, or when its node has
 * rejoined and has tried to start it.
 */
function isStillLocked(state: NodeState, { resource, node }: ShutdownLock): boolean {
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
  return state.peer.presence === 'up' ? peerStatementOf(state, group)?.ownership : undefined;
}

/**
 * Ends the locks of one resource, or of all, on an administrator's refresh (`crm_resource --refresh`). The name of a
 * CIB group ends the locks of its members.
 */
export function clearShutdownLocks(state: NodeState, requestedName: string | undefined): void {
  const { crm } = state;
  if (crm?.shutdownLocks === undefined) return;
  crm.shutdownLocks = crm.shutdownLocks.filter(
    ({ resource }) => requestedName !== undefined && !matchesResourceName(state, resource, requestedName),
  );
}
