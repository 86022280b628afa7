/**
 * Prevents a failback while a Heartbeat 3 peer is still starting the groups that it took over. Heartbeat claims
 * everything as soon as the other node is gone, and starts it afterwards. If it handed the groups back in that time,
 * its scripts would still start them, and they would run on both nodes.
 *
 * So this node does not report itself as stable, which Heartbeat's auto_failback waits for, until the peer has sent
 * `mach_down`. That is sent only once, so a node that may have missed it waits for a fixed time.
 *
 * Heartbeat handles groups by class: `ours` are those that haresources assigns to this node, `theirs` the peer's. A
 * claim is the `resource` message in which a node names the classes that it holds. A claim also says whether its sender
 * is stable, that is, not starting or stopping anything. Heartbeat ends a takeover with a claim whose `info` field is
 * `mach_down`.
 */

import { arm } from '../../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../../base/types.ts';
import { isHandingOver } from '../../groups/handover-phase.ts';
import type { NodeState } from '../../state.ts';
import { isHeartbeat3Peer } from '../../state.ts';
import { classOf } from './peer.ts';

/** How long this node waits for a `mach_down` that it may have missed. */
const unheardUs = 40 * usPerSecond;
/** The times after `mach_down` at which this node briefly reports itself as unstable (`isBecomingStable`). */
const remindersUs = [10, 30, 90, 300].map((seconds) => seconds * usPerSecond);
const unstableForUs = usPerSecond;

/**
 * Returns whether the peer may still be starting our groups. That is so if it claims them (`held.ours`) and has not
 * finished (`takenOver`), for at most `unheardUs` after its first such claim (`metUs`).
 */
export function isTakingOver(state: NodeState): boolean {
  const { heartbeat3 } = state.peer;
  if (!isHeartbeat3Peer(state) || !heartbeat3.held.ours || heartbeat3.takenOver || heartbeat3.metUs === undefined)
    return false;
  if (!state.groups.some((group) => classOf(state, group) === 'ours')) return false;
  const untilUs = heartbeat3.metUs + unheardUs;
  if (state.nowUs >= untilUs) return false;
  // This timer and `classic home` only wake the daemon, so that it reports its stability anew at the right time.
  arm(state.timers, 'classic takeover', untilUs);
  return true;
}

/**
 * Heartbeat considers auto_failback only when this node becomes stable, and not while it is busy, as it may be right
 * after `mach_down`. So this node briefly reports itself as unstable a few times, while the peer holds its groups.
 * Returns true during those periods.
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

/**
 * Called with each claim of the peer, before it is stored. `metUs` is when it first claimed our groups, and `takenOver`
 * means that it has finished starting them.
 */
export function noteTakeover(state: NodeState, info: string | undefined, holdsOurs: boolean): void {
  const { heartbeat3 } = state.peer;
  if (info === 'mach_down') {
    heartbeat3.takenOver = true;
    heartbeat3.takenOverUs ??= state.nowUs;
  }
  if (!holdsOurs || heartbeat3.metUs !== undefined) return;
  heartbeat3.metUs = state.nowUs;
  // If the peer made an earlier claim, it got our groups by an ordinary handover, which reports its own end.
  // `claimSequence` is the sequence number of that claim, or 0 without one.
  if (heartbeat3.claimSequence > 0) heartbeat3.takenOver = true;
  if (heartbeat3.takenOver) return;
  const fields = { peer: state.options.peer, waitMs: unheardUs / usPerMs };
  state.effects.push({ type: 'log', level: 'notice', message: { code: 'takeover-awaited', fields } });
}
