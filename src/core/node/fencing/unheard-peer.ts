/** Decides whether this node waits for or fences a peer that it has not heard since its daemon started (S7). */

import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { hasAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import type { SeenPower } from './fencing-state.ts';

/** Whether the peer is fenced when the wait for it is over. Otherwise this node waits without a limit. */
export function fencesUnheardPeer({ fencing, options }: NodeState): boolean {
  if (fencing.peerSeen || fencing.inherited !== undefined) return true;
  return options.fencing?.waitForAll === false && !fencing.waitsOn;
}

/**
 * A device's OFF that ends the wait for the peer early. A device that watches the wrong outlet can answer before the first keepalive
 * of a running peer arrives, so the answer counts only after this node has listened for three keepalives.
 */
export function offWhileJoining(state: NodeState): SeenPower | undefined {
  const { fencing, options, nowUs } = state;
  if (fencing.power?.is !== 'off' || hasAlarm(state, 'peer-does-not-hear-us')) return undefined;
  const listensUntilUs = state.waitingSinceUs + Math.min(3 * options.keepaliveMs, options.deadtimeMs) * usPerMs;
  if (nowUs >= listensUntilUs) return fencing.power;
  arm(state.timers, 'fencing listen', listensUntilUs);
  return undefined;
}
