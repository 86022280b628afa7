/**
 * Orders the stops that follow a probe (probe.ts): dependents and the Promoted role stop before the probed resource.
 *
 * Terms:
 * - The event `suspect` marks a group as possibly running, so that it gets stopped.
 * - `group.unmanaged` is set by the command `pairbeat unmanage`, whereas `isUnmanaged` tests whether the CIB leaves the
 *   resource unmanaged.
 */

import { arm } from '../../base/timers.ts';
import { usPerSecond } from '../../base/types.ts';
import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import type { NodeState } from '../state.ts';
import { traitsOf } from '../traits.ts';
import { sendToGroup } from './group-driver.ts';
import type { GroupState, Probe } from './group-state.ts';
import { isUnmanaged } from './maintenance.ts';
import { endProbe, isProbedAsUnmanaged } from './probe-state.ts';
import { decideVerdict } from './probe-verdict.ts';
import { findHeldRole } from './roles.ts';

/**
 * Marks all dependents of `base` for stopping, by S10 (order). Returns whether there are any, in which case `base` has
 * to wait.
 */
export function stopDependentsFirst(state: NodeState, base: GroupState): boolean {
  const { groups } = state;
  // Without a stop order, the only known dependent is the Promoted role.
  if (!traitsOf(state).hasStopOrder(state)) return demoteFirst(state, base);
  const isUp = (group: GroupState): boolean =>
    !isUnmanaged(state, group) &&
    (group.ownership === 'running' ? group.unmanaged === undefined : group.probe !== undefined);
  const up = new Map<string, GroupState>(groups.flatMap((group) => (isUp(group) ? [[group.key, group]] : [])));
  const upKeys = new Set(up.keys());
  const dependents = new Set(heldStoppingBefore(base.key, upKeys, knownStopOrder(state)));
  // The loop also visits the keys that it adds. In a cycle of orders they lead back to `base`.
  for (const key of dependents) {
    markForStop(state, up.get(key)!);
    for (const next of heldStoppingBefore(key, upKeys, knownStopOrder(state)))
      if (next !== base.key) dependents.add(next);
  }
  return dependents.size > 0;
}

/** Marks the Promoted role of `instance` for stopping. Returns whether it holds one, in which case it has to wait. */
export function demoteFirst(state: NodeState, instance: GroupState): boolean {
  const role = findHeldRole(state, instance);
  if (role !== undefined) markForStop(state, role);
  return role !== undefined;
}

/**
 * Returns whether an unmanaged resource has to wait for a dependent to stop, by S10 (order). stop-order.ts ignores
 * unmanaged resources because most of them keep running, so those that must yield are ordered here.
 */
export function waitsForDependent(state: NodeState, base: GroupState): boolean {
  if (!isProbedAsUnmanaged(state, base)) return false;
  const isAboutToStop = (group: GroupState): boolean =>
    group.probe === undefined
      ? group.ownership === 'stopping' || group.ownership === 'unknown'
      : !group.probe.isReported || decideVerdict(state, group, group.probe) === 'release';
  const stopping = new Set<string>(state.groups.filter(isAboutToStop).map(({ key }) => key));
  const table = knownStopOrder(state);
  // In a cycle of orders, the first resource waits for nothing.
  const earlier = inStopOrder(stopping, table);
  return heldStoppingBefore(base.key, stopping, table).some((key) => earlier.indexOf(key) < earlier.indexOf(base.key));
}

/** How much later than its peer a node is expected to apply a commit. */
const commitLagUs = usPerSecond;

/**
 * Returns whether an unmanaged duplicate waits briefly, because unmanaged dependents run on top of it. The peer usually
 * finds a duplicate because it has applied the end of maintenance first. Once this node has too, it stops them in order.
 */
export function waitsForEndOfMaintenance(state: NodeState, base: GroupState, { sinceUs }: Probe): boolean {
  const untilUs = sinceUs + commitLagUs;
  if (state.nowUs >= untilUs || !isUnmanaged(state, base)) return false;
  const mayRun = ({ ownership, probe, configuration }: GroupState): boolean =>
    (ownership === 'running' || probe !== undefined) && configuration.roleOf !== base.key;
  const up = new Set<string>(state.groups.filter(mayRun).map(({ key }) => key));
  if (heldStoppingBefore(base.key, up, knownStopOrder(state)).length === 0) return false;
  arm(state.timers, `duplicate ${base.key}`, untilUs);
  return true;
}

/** Leaves the group `unknown` and without a probe, which makes the shared rules stop it (settle.ts). */
function markForStop(state: NodeState, group: GroupState): void {
  if (group.ownership === 'running') sendToGroup(state, group, { type: 'suspect' });
  else if (group.probe !== undefined) {
    endProbe(state, group);
    // A peer that has found the group too then waits for this stop, instead of giving up its own copy.
    group.releasedProbeResult = 'nothing';
  }
}
