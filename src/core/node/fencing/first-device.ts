/**
 * Chooses the device with which a fencing begins. A BMC without power would use up its timeout, and a shorter timeout
 * could end a slow BMC in the middle of a reset. So a device with `skip-silent-devices` begins if it has answered the
 * query about the late peer (late-peer.ts) and no earlier one has. Each other device still gets its turn.
 */
import { type Microseconds, usPerMs, usPerSecond } from '../../base/types.ts';
import type { NodeState } from '../state.ts';
import { healthOf } from './fencing-state.ts';
import { currentQueryOf } from './late-peer.ts';
import { skippingDevices, trustedDevices } from './power.ts';

const answerWaitUs = 4 * usPerSecond;

/** Returns an index into the trusted devices, or the time until which their answers are awaited. */
export function firstDeviceOf(state: NodeState): { readonly index: number } | { readonly untilUs: Microseconds } {
  const { fencing, options, nowUs } = state;
  const query = currentQueryOf(state);
  const skipping = skippingDevices(state);
  if (query === undefined || skipping.length === 0) return { index: 0 };
  const devices = trustedDevices(state);
  const answers = devices.map((name) => {
    const { state: health, repliedUs } = healthOf(fencing, name);
    return repliedUs >= query.askedUs ? health : 'unknown';
  });
  const index = answers.indexOf('ok');
  // The node that goes first in a split must keep its lead, and does not know a delay that is fixed for its peer.
  const { delayMs = 0, fixedDelayMs } = options.fencing ?? {};
  const spareUs = fixedDelayMs === undefined ? Math.floor((delayMs * usPerMs) / 4) : 0;
  const untilUs = Math.min(query.askedUs + answerWaitUs, fencing.requestedUs + spareUs);
  if (nowUs < untilUs && answers.slice(0, index < 0 ? undefined : index).includes('unknown')) return { untilUs };
  const name = devices[index] ?? '';
  // A device that watches an unused outlet would confirm a fencing that switches nothing.
  return { index: skipping.includes(name) && fencing.reportedOn?.has(name) === true ? index : 0 };
}
