/**
 * Decides whether a task of a plan still has to wait for a lost peer; plan-runner.ts asks before it begins each task. A
 * plan that has to fence a lost peer puts its tasks after the fencing. If only the peer's daemon has died, its guardian
 * stops the resources there instead, and no fence device is used. A task then waits only for the stops that the plan
 * orders before it.
 *
 * A node's guardian is a separate process that stops its resources if its daemon dies or hangs. The gate is the check
 * that every start passes; it demands evidence that the peer does not run the group.
 */

import type { CrmTask } from '../crm-plan.ts';
import { findGroup } from '../groups/find-group.ts';
import { peerStatementOf } from '../ownership/facts.ts';
import { isHeld } from '../ownership/ownership-state.ts';
import { guardianVerdict, isGuardianStoppingAll } from '../ownership/peer-guardian.ts';
import { unmanagedAtPeer } from '../ownership/unmanaged-at-peer.ts';
import type { NodeState } from '../state.ts';

/**
 * Returns whether the task has to wait. `afterFencing` marks a task that the plan puts after the fencing, and
 * `afterLostStops` lists the peer's resources whose stop it depends on. A start that need not wait still needs the
 * evidence of the ownership gate. Without that list, the task waits for the fencing.
 */
export function waitsForLostPeer(state: NodeState, { afterFencing, afterLostStops }: CrmTask): boolean {
  if (afterFencing !== true) return false;
  if (afterLostStops === undefined || !isPlanAwareOfAllStops(state)) return true;
  return !afterLostStops.every((key) => {
    const group = findGroup(state, key);
    // The guardian's verdict is `stopped` for anything that it no longer lists, but that includes the unmanaged
    // resources that it leaves running.
    return group !== undefined && !unmanagedAtPeer(state).includes(key) && guardianVerdict(state, group) === 'stopped';
  });
}

/**
 * Returns whether the plan knows every resource that the guardian is stopping, from the peer's last report and the
 * configuration. The plan has ordered nothing after any other stop, so every task then waits. `holds` lists what the
 * guardian has not stopped yet, and `certain` means that this list cannot be a replay.
 */
function isPlanAwareOfAllStops(state: NodeState): boolean {
  const { guardian, presence } = state.peer;
  // The peer is `silent` once its deadtime has expired without a clean shutdown. Its guardian must report every group
  // as stopped or stopping; otherwise the peer has to be fenced after all.
  if (presence !== 'silent' || guardian?.certain !== true || !isGuardianStoppingAll(state)) return false;
  return guardian.holds.every(({ key }) => {
    const group = findGroup(state, key);
    // The plan knows a resource that is still configured (`wanted`), and that ran or may have run by the peer's last
    // report.
    return group?.wanted !== undefined && isHeld(peerStatementOf(state, group)?.ownership ?? 'stopped');
  });
}
