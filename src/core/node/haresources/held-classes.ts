/**
 * Computes the content of Heartbeat's `resource` message for publish.ts: which classes this node holds (`local`: its
 * own groups, `foreign`: the peer's), and whether that is stable.
 *
 * A Pairbeat peer reads the report instead, but a Heartbeat 3 peer has nothing else. For it, a class that is being
 * handed over is no longer claimed. A class whose start failed is still claimed, because it is this node's to hand
 * over.
 *
 * A report holds the group states that a node sends in every keepalive. In the code, `ours` is the class `local` and
 * `theirs` is `foreign`. `handed` are the classes that this node has given to the peer, and that the peer has not
 * claimed yet.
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
  /** Whether nothing is being started, stopped or handed over here. */
  readonly stable: boolean;
  /** Tells a Heartbeat 3 peer why classes are being given up: for a handover, or because this node leaves. */
  readonly info: 'standby' | 'shutdown' | undefined;
}

/**
 * Returns `undefined` if nothing may be claimed: before `starting` has been exchanged with a Heartbeat 3 peer, or with
 * `auto_failback legacy`, which has no claims.
 */
export function heldClassesOf(state: NodeState): HeldClasses | undefined {
  const stage = stageOf(state);
  if (!isHeartbeat3Peer(state)) return { hold: heldClass(state), stable: isStable(state), info: undefined };
  // `introduced` is set once either node has sent Heartbeat's greeting, `starting`.
  if (!state.peer.heartbeat3.introduced || state.options.legacyFailback === true) return undefined;
  if (stage === 'leaving' || stage === 'left') return { hold: 'none', stable: false, info: 'shutdown' };
  const giving = isGivingClass(state, 'ours') || isGivingClass(state, 'theirs');
  // While this node has only asked for a handover, nothing moves yet.
  const busy = isHandingOver(state) && state.handoverPhase.value !== 'asking';
  return {
    hold: heldClass(state),
    // Heartbeat starts a failback when this node becomes stable. So stability is withheld while the peer still starts
    // what it took over, and is dropped briefly afterwards to prompt the failback (`isBecomingStable`).
    stable: isStable(state) && !busy && !isTakingOver(state) && !isBecomingStable(state),
    info: giving ? 'standby' : undefined,
  };
}

/**
 * Returns the held classes. As in Heartbeat, a class without groups is held too, so that the two claims add up to
 * everything: by its owner, unless the other node has taken it.
 */
export function heldClass(state: NodeState): HeldClasses['hold'] {
  const local = holdsClass(state, 'ours');
  const foreign = holdsClass(state, 'theirs');
  return local && foreign ? 'all' : local ? 'local' : foreign ? 'foreign' : 'none';
}

/** Returns whether this node holds a class without groups, which can be handed over like any other. */
export function holdsEmptyClass(state: NodeState, resourceClass: ResourceClass): boolean {
  return groupsOf(state, resourceClass).length === 0 && holdsClass(state, resourceClass);
}

function holdsClass(state: NodeState, resourceClass: ResourceClass): boolean {
  const groups = groupsOf(state, resourceClass);
  if (groups.length > 0) return groups.some((group) => countsAsHeld(state, group));
  // The rest is for a class without groups.
  if (stageOf(state) !== 'member') return false;
  if (!isHeartbeat3Peer(state)) return resourceClass === 'ours';
  const { presence, heartbeat3 } = state.peer;
  if (presence !== 'up') return true;
  if (isGivingClass(state, resourceClass) || heartbeat3.held[resourceClass] || heartbeat3.handed[resourceClass])
    return false;
  // The peer's empty class falls to this node only after the peer has made a stable claim without it.
  return resourceClass === 'ours' || (heartbeat3.stable && heartbeat3.claimSequence > 0);
}

const groupsOf = (state: NodeState, resourceClass: ResourceClass): GroupState[] =>
  state.groups.filter((group) => classOf(state, group) === resourceClass);

function isGivingClass(state: NodeState, resourceClass: ResourceClass): boolean {
  const { handover } = state;
  const phase = state.handoverPhase.value;
  // In these phases this node is stopping the groups, or has stopped them and waits for the peer to start them.
  const giving = phase === 'releasing' || phase === 'handing';
  // `'us'` names this node as the giver, which decides whose groups the scope `local` means.
  return giving && handover !== undefined && classesInScope(handover.scope, 'us')[resourceClass];
}

function countsAsHeld(state: NodeState, group: NodeState['groups'][number]): boolean {
  const ownership = group.ownership;
  // The probe has not shown yet whether the group runs here.
  if (group.probe !== undefined && !group.probe.isReported) return false;
  if (!isHeartbeat3Peer(state)) return isHeld(ownership);
  if (isGivingAway(state, group)) return false;
  if (isHeld(ownership)) return true;
  // A group whose start failed stays claimed until the peer claims its class (`held`) or has been given it.
  const { held, handed } = state.peer.heartbeat3;
  const own = classOf(state, group);
  return ownership === 'startFailed' && !held[own] && !handed[own];
}

function isStable(state: NodeState): boolean {
  return stageOf(state) === 'member' && !state.groups.some((group) => isInTransition(group.ownership));
}
