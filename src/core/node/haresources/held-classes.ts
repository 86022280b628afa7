/**
 * The `resource` message: what this node claims by class, with `isstable` once nothing is on its way. Between Pairbeat
 * nodes it only accompanies the report; for a real Heartbeat it is all that there is, so it says less than nothing is
 * held while a class is being given away, and more where a start failed: the class is still this node's to give.
 */

import type { StandbyScope } from '../groups/command-types.ts';
import type { GroupState } from '../groups/group-state.ts';
import { isGivingAway, isHandingOver } from '../groups/handover-phase.ts';
import type { ResourceClass } from '../heartbeat3-state.ts';
import { isHeld, isInTransition } from '../ownership/ownership-state.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../state.ts';
import { classesInScope, classOf } from './heartbeat3/peer.ts';
import { isBecomingStable, isTakingOver } from './heartbeat3/takeover-under-way.ts';

export interface HeldClasses {
  readonly hold: StandbyScope | 'none';
  readonly stable: boolean;
  readonly info: 'standby' | 'shutdown' | undefined;
}

/** `undefined`: a real Heartbeat has not been greeted yet, nothing is claimed before that. */
export function heldClassesOf(state: NodeState): HeldClasses | undefined {
  const stage = stageOf(state);
  if (!isHeartbeat3Peer(state)) return { hold: heldClass(state), stable: isStable(state), info: undefined };
  if (!state.peer.heartbeat3.introduced || state.options.legacyFailback === true) return undefined;
  if (stage === 'leaving' || stage === 'left') return { hold: 'none', stable: false, info: 'shutdown' };
  const giving = isGivingClass(state, 'ours') || isGivingClass(state, 'theirs');
  const busy = isHandingOver(state) && state.handoverPhase.value !== 'asking';
  return {
    hold: heldClass(state),
    stable: isStable(state) && !busy && !isTakingOver(state) && !isBecomingStable(state),
    info: giving ? 'standby' : undefined,
  };
}

/**
 * R1 counts by class, not by group. A class to which haresources gives no group is held by somebody all the same, as
 * with a real Heartbeat, so that two claims add up to everything: by its owner, unless the other one has taken it.
 */
export function heldClass(state: NodeState): HeldClasses['hold'] {
  const local = holdsClass(state, 'ours');
  const foreign = holdsClass(state, 'theirs');
  return local && foreign ? 'all' : local ? 'local' : foreign ? 'foreign' : 'none';
}

/** An empty class is held here: it can be given away like any other. */
export function holdsEmptyClass(state: NodeState, resourceClass: ResourceClass): boolean {
  return groupsOf(state, resourceClass).length === 0 && holdsClass(state, resourceClass);
}

function holdsClass(state: NodeState, resourceClass: ResourceClass): boolean {
  const groups = groupsOf(state, resourceClass);
  if (groups.length > 0) return groups.some((group) => countsAsHeld(state, group));
  if (stageOf(state) !== 'member') return false;
  if (!isHeartbeat3Peer(state)) return resourceClass === 'ours';
  const { presence, heartbeat3 } = state.peer;
  if (presence !== 'up') return true;
  if (isGivingClass(state, resourceClass) || heartbeat3.held[resourceClass] || heartbeat3.handed[resourceClass])
    return false;
  return resourceClass === 'ours' || (heartbeat3.stable && heartbeat3.claimSequence > 0);
}

const groupsOf = (state: NodeState, resourceClass: ResourceClass): GroupState[] =>
  state.groups.filter((group) => classOf(state, group) === resourceClass);

function isGivingClass(state: NodeState, resourceClass: ResourceClass): boolean {
  const { handover } = state;
  const phase = state.handoverPhase.value;
  const giving = phase === 'releasing' || phase === 'handing';
  return giving && handover !== undefined && classesInScope(handover.scope, 'us')[resourceClass];
}

function countsAsHeld(state: NodeState, group: NodeState['groups'][number]): boolean {
  const ownership = group.ownership;
  // Nobody knows yet whether any of it runs here.
  if (group.probe !== undefined && !group.probe.isReported) return false;
  if (!isHeartbeat3Peer(state)) return isHeld(ownership);
  if (isGivingAway(state, group)) return false;
  if (isHeld(ownership)) return true;
  const { held, handed } = state.peer.heartbeat3;
  const own = classOf(state, group);
  return ownership === 'startFailed' && !held[own] && !handed[own];
}

function isStable(state: NodeState): boolean {
  return stageOf(state) === 'member' && !state.groups.some((group) => isInTransition(group.ownership));
}
