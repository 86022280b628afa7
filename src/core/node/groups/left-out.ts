/**
 * What becomes of a group that a reload, or a restart of the daemon, has left without something that it needs: a resource
 * did not start, and what stands behind it is down although it ran before. The other node may have what is missing here
 * (its file system, its script): the group is offered to it once. If it fails there too, it comes back as it was here:
 * the part that runs serves, and the alarm says what does not.
 */

import { peerStatementOf } from '../ownership/facts.ts';
import { type NodeState, stageOf } from '../state.ts';
import { clearLeftOut } from './change.ts';
import { stopGroup } from './group-driver.ts';
import type { GroupState } from './group-state.ts';
import { isGivingAway, isHandingOver } from './handover-phase.ts';
import { peerCanTake } from './monitor.ts';
import { resourceId } from './resource-lists.ts';

export function settleLeftOut(state: NodeState, group: GroupState): void {
  if (group.leftOut.length === 0) return;
  const ownership = group.ownership;
  // All of it runs there: when it comes back, all of it is to run here.
  if (
    ownership === 'stopped' &&
    state.peer.fresh &&
    peerStatementOf(state, group)?.ownership === 'running' &&
    peerListsAllResources(state, group)
  )
    return clearLeftOut(state, group);
  if (ownership !== 'running' || group.stoppedDependents === undefined || group.unmanaged !== undefined) return;
  if (stageOf(state) !== 'member' || isHandingOver(state) || isGivingAway(state, group)) return;
  if (!peerCanTake(state, group) || !peerListsAllResources(state, group)) return;
  const fields = { group: group.configuration.key, down: group.stoppedDependents.join(' '), peer: state.options.peer };
  state.effects.push({ type: 'log', level: 'warning', message: { code: 'group-offered-incomplete', fields } });
  group.stoppedDependents = undefined;
  stopGroup(state, group, 'offered');
}

/** The peer has read the same haresources: with an older one it would start what is down here without what it needs. */
function peerListsAllResources(state: NodeState, group: GroupState): boolean {
  const reported = peerStatementOf(state, group)?.resources;
  if (reported === undefined || group.wanted === undefined) return false;
  return group.wanted.resources.every((resource) => reported.some(({ id }) => id === resourceId(resource)));
}
