/**
 * Stops the resources of a node that leaves the cluster in crm mode. Normally the peer coordinates (it is Pacemaker's
 * DC), and its plan moves them away. If it cannot, the leaving node stops them itself, one at a time, dependents first.
 *
 * A report holds the group states that a node sends in every keepalive. In crm mode, a group is one resource or
 * Promoted role. A node holds a group that runs or may run there.
 *
 * Terms:
 * - A resource that `staysRunning` is unmanaged in the CIB, and is left running when its node leaves.
 * - `heldStoppingBefore(key, set)` returns the resources in the set that must stop before `key`.
 */

import { heldStoppingBefore, inStopOrder } from '../../config/resources/stop-order.ts';
import { stopGroup } from '../groups/group-driver.ts';
import { isUnmanaged, staysRunning } from '../groups/maintenance.ts';
import { pinsHere } from '../groups/pins.ts';
import { knownStopOrder } from '../known-stop-order.ts';
import { isLinkOneWay } from '../membership/one-way-link.ts';
import { digestDigits } from '../ownership/crm-report.ts';
import { isHeld, type OwnershipState } from '../ownership/ownership-state.ts';
import type { NodeState } from '../state.ts';
import { peerCrmReport } from './coordinator.ts';
import type { CrmState } from './crm-state.ts';
import { pinsOfUnstoppedOnPeer } from './peer-pins.ts';
import { basisOf, questionFor } from './question.ts';

/**
 * On the leaving node, stops the next resource in the stop order. It does nothing if the peer can coordinate and has
 * the same CIB digest, because the peer then orders the stops (`stops` in its report). This is called repeatedly.
 */
export function stopInOrderOnLeave(state: NodeState): void {
  // A peer that does not hear this node orders no stops.
  const peerReport = isLinkOneWay(state) ? undefined : peerCrmReport(state);
  // A report carries only the first `digestDigits` digits of the digest.
  const isPlanned =
    peerReport?.canCoordinate === true && peerReport.configuration === state.options.crm?.digest.slice(0, digestDigits);
  // A peer of an older release also orders stops of unmanaged resources, which this node refuses, and would wait for
  // them forever. This node then stops the rest itself.
  if (isPlanned && !peerReport.stops.some((key) => isUnmanaged(state, { key }))) return;
  const pins = pinsHere(
    state,
    state.groups.filter((group) => !staysRunning(state, group)),
  );
  // The list is reversed, so that resources without an order between them stop from the last configured to the first.
  const held = state.groups
    .filter((group) => isYetToStop(group) && !staysRunning(state, group) && !pins.has(group.key))
    .toReversed();
  const [next] = inStopOrder(new Set(held.map(({ key }) => key)), knownStopOrder(state));
  const group = held.find(({ key }) => key === next);
  // If the next resource is still starting or stopping, a later call continues. The argument `stopped` is its state
  // afterwards, which does not invite the peer to start it.
  if (group?.ownership === 'running') stopGroup(state, group, 'stopped');
}

/**
 * On the coordinator, returns the resources that the leaving peer is to stop now although the scheduler would leave
 * them there, dependents first (S10, order). The peer keeps only the unmanaged resources that its report flags, and an
 * older release flags none.
 */
export function stopsForLeavingPeer(state: NodeState, crm: CrmState): string[] {
  const { report, presence } = state.peer;
  if (presence !== 'up' || report?.stage !== 'leaving' || crm.plan !== undefined) return [];
  // The scheduler goes first: wait until it has answered for the current state of the cluster. `settledBasis` is the
  // state that it last answered for, as text.
  if (crm.settledBasis !== basisOf(questionFor(state, crm))) return [];
  const table = knownStopOrder(state);
  const pins = pinsOfUnstoppedOnPeer(state);
  const held = new Set(
    report.groups
      .filter((group) => isYetToStop(group) && group.staysRunning !== true && !pins.has(group.key))
      .map(({ key }) => key),
  );
  // In a cycle of orders, one resource has to begin.
  const [first] = inStopOrder(held, table);
  const isNext = (key: string): boolean => key === first || heldStoppingBefore(key, held, table).length === 0;
  return report.groups.flatMap(({ key, ownership }) =>
    held.has(key) && ownership === 'running' && isNext(key) ? [key] : [],
  );
}

/** A resource whose stop has failed is not waited for, because it stays in that state until a cleanup. */
const isYetToStop = ({ ownership }: { readonly ownership: OwnershipState }): boolean =>
  isHeld(ownership) && ownership !== 'stopFailed';
