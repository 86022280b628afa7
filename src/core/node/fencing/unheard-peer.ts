/**
 * Decides whether this node waits for or fences a peer that it has not heard since its daemon started: S7 (a booting
 * node waits for its peer). workflow.ts calls it. The wait also ends if a fence device reports that the peer is powered
 * off.
 */

import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { hasAlarm } from '../alarms.ts';
import type { NodeState } from '../state.ts';
import type { SeenPower } from './fencing-state.ts';
import { needsDeviceAfterLease } from './unenforced-peer.ts';

/**
 * A node that has only heard its peer may have older data, and a witness without state cannot tell. With such a witness,
 * a node therefore counts as having booted alone until it has the peer's current report and a lease.
 */
export const needsFullContact = ({ options }: NodeState): boolean => options.witness?.keepsState === false;

/** The UUID is empty until this daemon has heard the peer. */
export const hasOnlyHeardPeer = (state: NodeState): boolean =>
  needsFullContact(state) && state.peer.uuid !== '' && !state.fencing.peerSeen;

/** Whether the peer is fenced when the wait for it is over. Otherwise this node waits without a limit. */
export function fencesUnheardPeer(state: NodeState): boolean {
  const { fencing, options } = state;
  // The vote shows that the peer has not served alone, and keeps it from fencing this node after its reset.
  if (needsDeviceAfterLease(state)) return true;
  // The peer was heard earlier in this boot, by this daemon (`peerSeen`) or the previous one (`inherited`), so this
  // node does not count as booting and need not wait.
  if (fencing.peerSeen || fencing.inherited !== undefined) return true;
  // Otherwise only `wait_for_all` set to off permits fencing. `waitsOn` means that a reload turned it off during the
  // wait, which does not count: a reload alone must not fence a peer that was never heard.
  return options.fencing?.waitForAll === false && !fencing.waitsOn;
}

/**
 * Returns a device's OFF report if it may end the wait early. A device that watches the wrong outlet can reply before
 * the first keepalive of a running peer arrives, so the report counts only after this node has listened for three
 * keepalives.
 */
export function offWhileJoining(state: NodeState): SeenPower | undefined {
  const { power } = state.fencing;
  return power?.is === 'off' && hasListenedInVain(state) ? power : undefined;
}

/** Returns whether a running peer would have been heard by now. */
export function hasListenedInVain(state: NodeState): boolean {
  const { options, nowUs } = state;
  // This alarm means that keepalives of the peer arrive although it does not receive ours, so it cannot be off.
  if (hasAlarm(state, 'peer-does-not-hear-us')) return false;
  const listensUntilUs = state.waitingSinceUs + Math.min(3 * options.keepaliveMs, options.deadtimeMs) * usPerMs;
  if (nowUs >= listensUntilUs) return true;
  // The timer only wakes the daemon, so that this check is repeated when the listening time is over.
  arm(state.timers, 'fencing listen', listensUntilUs);
  return false;
}
