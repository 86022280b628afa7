/**
 * Fences a peer that is still in contact when there is no fence device, as Pacemaker does with diskless SBD: the peer is
 * asked (`pbreset`) to stop feeding its watchdog. workflow.ts calls this after a failed stop or an explicit order.
 *
 * The request proves nothing, and no answer is sent. The peer falls silent when its watchdog fires, and the rules of the
 * witness then apply as after any crash. So it is made only while this node would get the witness's vote, and the peer
 * has announced an armed watchdog.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs, usPerSecond } from '../../base/types.ts';
import { messageOf } from '../../transport/codec/message.ts';
import type { NodeState } from '../state.ts';

/** The request is repeated, because a new agent host on the peer would feed the watchdog again. */
const repeatUs = 2 * usPerSecond;
/** The reset, the claim of the vote, the lease and the two countdowns of its enforcement each take up to two deadtimes. */
const deadtimesUntilTakeover = 10;

/** Returns whether the end of the peer's lease would prove that its watchdog has reset it. */
export const canResetByWatchdog = ({ lease, peer }: NodeState): boolean =>
  lease?.ability === 'watchdog' && (peer.presence === 'up' || peer.presence === 'silent');

/** Sends the request if it is due. `dueUs` is when the fence request is next checked, and first equals `requestedUs`. */
export function askPeerToReset(state: NodeState): void {
  const { fencing, nowUs, options } = state;
  if (state.peer.presence !== 'up' || nowUs < fencing.dueUs) return;
  if (fencing.dueUs === fencing.requestedUs) {
    const message = { code: 'fencing-by-watchdog', fields: { peer: options.peer } };
    state.effects.push({ type: 'log', level: 'warning', message });
  }
  state.effects.push({ type: 'send', message: messageOf('pbreset', {}), dest: options.peer });
  fencing.dueUs = nowUs + repeatUs;
  arm(state.timers, 'fencing', fencing.dueUs);
}

/** Returns whether an order that relies on the peer's watchdog has had all the time that it needs. */
export function isResetOverdue(state: NodeState): boolean {
  const { fencing, options, peer } = state;
  const resetMs = deadtimesUntilTakeover * Math.max(options.deadtimeMs, peer.deadtimeMs);
  const waitMs = resetMs + (options.witness?.minimumWaitMs ?? 0) + (options.fencing?.timeoutMs ?? 0);
  const limitUs = fencing.requestedUs + waitMs * usPerMs;
  if (state.nowUs >= limitUs) return true;
  arm(state.timers, 'fencing by watchdog', limitUs);
  return false;
}

/** Handles `pbreset`. The resources keep running until the reset, because the peer starts none before it. */
export function receiveResetRequest(state: NodeState): void {
  if (state.lease !== undefined) state.effects.push({ type: 'resetByWatchdog' });
}
