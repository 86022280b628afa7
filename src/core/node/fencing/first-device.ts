/**
 * Chooses the device with which a fencing begins. A BMC without power would use up its timeout, and a shorter timeout
 * could end a slow BMC in the middle of a reset. So the first device that has answered the query about the late peer
 * (late-peer.ts) begins. Each other device still gets its turn, with its whole timeout.
 */
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { healthOf } from './fencing-state.ts';
import { currentQueryOf } from './late-peer.ts';
import { trustedDevices } from './power.ts';

const answerWaitUs = 4 * usPerSecond;

/** Returns an index into the trusted devices, or the time until which a first answer is awaited. */
export function firstDeviceOf(state: NodeState): { readonly index: number } | { readonly untilUs: Microseconds } {
  const { fencing, options, nowUs } = state;
  const query = currentQueryOf(state);
  const devices = trustedDevices(state);
  if (query === undefined || devices.length < 2) return { index: 0 };
  const answers = devices.map((name) => {
    const { state: health, repliedUs } = healthOf(fencing, name);
    if (fencing.wrongOutlets?.has(name)) return 'failing';
    return repliedUs >= query.askedUs ? health : 'unknown';
  });
  if (answers.includes('ok')) return { index: answers.indexOf('ok') };
  // The node that goes first in a split must keep its lead, and does not know a delay that is fixed for its peer.
  const { delayMs = 0, fixedDelayMs } = options.fencing ?? {};
  const spareUs = fixedDelayMs === undefined ? Math.floor((delayMs * usPerMs) / 2) : 0;
  const untilUs = Math.min(query.askedUs + answerWaitUs, fencing.requestedUs + spareUs);
  return answers.includes('unknown') && nowUs < untilUs ? { untilUs } : { index: 0 };
}
