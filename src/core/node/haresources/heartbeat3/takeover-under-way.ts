/**
 * A real Heartbeat claims everything the moment that the other node is gone, and starts it afterwards. A node that comes
 * back meanwhile gets its groups "home" while scripts are still starting them over there: they would run on both. So
 * nothing is asked home, and this node does not call itself stable, which is what its auto_failback waits for, until it
 * has said that it is done (`mach_down`). It says so once: whoever was not there cannot know, and waits for a while.
 */

import { arm } from '../../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../../base/types.ts';
import { isHandingOver } from '../../groups/handover-phase.ts';
import type { NodeState } from '../../state.ts';
import { isHeartbeat3Peer } from '../../state.ts';
import { classOf } from './peer.ts';

/** Scripts that take longer than this after our return are said to be done in any case: that is heard. */
const unheardUs = 40 * usPerSecond;
const remindersUs = [10, 30, 90, 300].map((seconds) => seconds * usPerSecond);
const unstableForUs = usPerSecond;

/** Groups of ours that it holds may still be starting there. */
export function isTakingOver(state: NodeState): boolean {
  const { heartbeat3 } = state.peer;
  if (!isHeartbeat3Peer(state) || !heartbeat3.held.ours || heartbeat3.takenOver || heartbeat3.metUs === undefined)
    return false;
  if (!state.groups.some((group) => classOf(state, group) === 'ours')) return false;
  const untilUs = heartbeat3.metUs + unheardUs;
  if (state.nowUs >= untilUs) return false;
  arm(state.timers, 'classic takeover', untilUs);
  return true;
}

/**
 * It thinks of auto_failback only when this node becomes stable, and not while it is busy: right after `mach_down` it may
 * still be starting its own groups. So this node becomes stable again a few times, for as long as its groups are over there.
 */
export function isBecomingStable(state: NodeState): boolean {
  const { heartbeat3 } = state.peer;
  if (!isHeartbeat3Peer(state) || !state.options.autoFailback || heartbeat3.takenOverUs === undefined) return false;
  if (!heartbeat3.held.ours || isHandingOver(state)) return false;
  for (const afterUs of remindersUs) {
    const fromUs = heartbeat3.takenOverUs + afterUs;
    const isNow = state.nowUs >= fromUs && state.nowUs < fromUs + unstableForUs;
    if (isNow || state.nowUs < fromUs) arm(state.timers, 'classic home', isNow ? fromUs + unstableForUs : fromUs);
    if (isNow || state.nowUs < fromUs) return isNow;
  }
  return false;
}

/** Called with its claims, before they are taken in. */
export function noteTakeover(state: NodeState, info: string | undefined, holdsOurs: boolean): void {
  const { heartbeat3 } = state.peer;
  if (info === 'mach_down') {
    heartbeat3.takenOver = true;
    heartbeat3.takenOverUs ??= state.nowUs;
  }
  if (!holdsOurs || heartbeat3.metUs !== undefined) return;
  heartbeat3.metUs = state.nowUs;
  // What it takes from us while we hear each other it takes after our `done`, and says when it has it.
  if (heartbeat3.claimSequence > 0) heartbeat3.takenOver = true;
  if (heartbeat3.takenOver) return;
  const fields = { peer: state.options.peer, waitMs: unheardUs / usPerMs };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'takeover-awaited', fields } });
}
