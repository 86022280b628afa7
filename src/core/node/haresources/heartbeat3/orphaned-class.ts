/**
 * Recovers the groups of a Heartbeat 3 peer when they run nowhere. That happens if the peer had handed them to this
 * node, which then restarted before the peer noticed. Heartbeat takes its own groups only when it joins, and this node
 * may not start them without its `done`, the message by which the giver of a handover confirms that it has stopped
 * them. So this node asks for them, as `hb_takeover` does.
 *
 * Heartbeat handles groups by class: `ours` are those that haresources assigns to this node, `theirs` the peer's. A
 * claim is the `resource` message in which a node names the classes that it holds. The daemon settles after each event:
 * it applies its rules in rounds until nothing changes.
 */

import { arm } from '../../../base/timers.ts';
import { usPerSecond } from '../../../base/types.ts';
import { messageOf } from '../../../transport/codec/message.ts';
import type { GroupState } from '../../groups/group-state.ts';
import { isHandingOver } from '../../groups/handover-phase.ts';
import { isHeartbeat3Peer, type NodeState, stageOf } from '../../state.ts';
import { classOf } from './peer.ts';

/** Longer than the gap between two claims in which a class merely seems to have no holder. */
const orphanDelayUs = 15 * usPerSecond;

/** Called by the haresources manager in every settle round. */
export function settleOrphanedClass(state: NodeState): void {
  if (!isHeartbeat3Peer(state)) return;
  const { heartbeat3 } = state.peer;
  if (!isOrphaned(state)) {
    heartbeat3.orphanedSinceUs = undefined;
    return;
  }
  heartbeat3.orphanedSinceUs ??= state.nowUs;
  const dueUs = heartbeat3.orphanedSinceUs + orphanDelayUs;
  if (state.nowUs < dueUs) {
    // The timer only wakes the daemon, so that this rule runs again. `classic` in its name stands for Heartbeat 3.
    arm(state.timers, 'classic orphan', dueUs);
    return;
  }
  // The delay starts anew, so the request is repeated at that interval for as long as the groups run nowhere.
  heartbeat3.orphanedSinceUs = state.nowUs;
  arm(state.timers, 'classic orphan', state.nowUs + orphanDelayUs);
  const message = { code: 'class-orphaned', fields: { peer: state.options.peer } };
  state.effects.push({ type: 'log', level: 'warning', message });
  // `foreign` means the peer's groups, as seen from this node.
  state.effects.push({ type: 'send', message: messageOf('hb_takeover', { rsc_hold: 'foreign' }) });
}

/**
 * Returns whether the peer's groups are all stopped here, while the peer neither claims them (`held`) nor has just been
 * given them (`handed`). That is judged only while both nodes are members, the claim is current (`fresh`), agents can
 * run here (`hostReady`) and no handover is in progress. With `auto_failback legacy` there are no claims to judge by.
 */
function isOrphaned(state: NodeState): boolean {
  const { peer } = state;
  if (peer.presence !== 'up' || !peer.fresh || peer.report?.stage !== 'member') return false;
  if (stageOf(state) !== 'member' || !state.hostReady || isHandingOver(state)) return false;
  if (state.options.legacyFailback === true || peer.heartbeat3.held.theirs || peer.heartbeat3.handed.theirs)
    return false;
  const theirs = state.groups.filter((group) => classOf(state, group) === 'theirs');
  const idle = (group: GroupState): boolean => group.ownership === 'stopped';
  return theirs.length > 0 && theirs.every(idle);
}
