/**
 * Offers a group to the peer after a reload or a daemon restart has left it incomplete: an added resource failed to
 * start, and resources after it that were running are now down (change.ts). The peer may have what is missing here,
 * such as a file system or a script, so the group is offered once. If it fails there too, it returns here as it was:
 * the working part runs, and an alarm names the rest.
 *
 * Terms:
 * - An offer is a reported state that lets the peer start the group.
 * - `leftOut` names the resources that were not started. `stoppedDependents` names those of them that ran before the
 *   change; it is cleared with the offer, so that the offer is not repeated.
 * - `unmanaged` is set by the command `pairbeat unmanage`, and `wanted` is the group's latest configuration.
 * - A statement is what the peer's last keepalive reported about one group.
 * - The peer's report is `fresh` if it was written for the current run of this daemon, and received since the last
 *   silence.
 */

import { peerStatementOf } from '../ownership/facts.ts';
import { type NodeState, stageOf } from '../state.ts';
import { clearLeftOut } from './change.ts';
import { stopGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isGivingAway, isHandingOver } from './handover-phase.ts';
import { peerCanTake } from './monitor.ts';
import { resourceId } from './resource-lists.ts';

/**
 * Offers an incomplete group to the peer when that is possible, and forgets the omission once the peer runs all of it.
 */
export function settleLeftOut(state: NodeState, group: GroupState): void {
  if (group.leftOut.length === 0) return;
  const ownership = group.ownership;
  // The whole group runs on the peer, so all of it is tried again when it returns here. `clearLeftOut` empties both
  // lists and ends the alarms.
  if (
    ownership === 'stopped' &&
    state.peer.fresh &&
    peerStatementOf(state, group)?.ownership === 'running' &&
    peerListsAllResources(state, group)
  )
    return clearLeftOut(state, group);
  if (ownership !== 'running' || group.stoppedDependents === undefined || group.unmanaged !== undefined) return;
  // The offer waits while this node is joining or leaving, or a standby or failback is moving groups.
  if (stageOf(state) !== 'member' || isHandingOver(state) || isGivingAway(state, group)) return;
  // The peer can take the group if it is a member, receives our packets, and neither runs it nor has failed to start
  // it.
  if (!peerCanTake(state, group) || !peerListsAllResources(state, group)) return;
  const fields = { group: group.configuration.key, down: group.stoppedDependents.join(' '), peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'group-offered-incomplete', fields } });
  group.stoppedDependents = undefined;
  // This begins the stop, after which the group is reported as `offered`.
  stopGroup(state, group, 'offered');
}

/**
 * Returns whether the peer's list has every configured resource. With an older haresources it would start the
 * dependents without the resource that they need. The peer reports each resource by its `resourceId`, a hash that both
 * nodes compute alike.
 */
function peerListsAllResources(state: NodeState, group: GroupState): boolean {
  const reported = peerStatementOf(state, group)?.resources;
  if (reported === undefined || group.wanted === undefined) return false;
  return group.wanted.resources.every((resource) => reported.some(({ id }) => id === resourceId(resource)));
}
