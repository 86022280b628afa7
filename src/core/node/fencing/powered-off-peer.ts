/**
 * Declares a peer silent that a device has powered off while it was in contact, as after a failed stop. The takeover
 * would otherwise wait for the deadtime, although its evidence exists.
 */
import { arm } from '../../base/timers.ts';
import { usPerMs } from '../../base/types.ts';
import { hasAlarm } from '../alarms.ts';
import type { NodeEvent } from '../events.ts';
import { isHeartbeat3Peer, type NodeState } from '../state.ts';
import { cutsOnlyStorage } from '../storage-access.ts';

/** With very short keepalives, a busy peer could miss three of them. */
const listenMinMs = 1000;

/**
 * Returns the event once three keepalives are missing after the device has reported OFF. A device may watch the wrong
 * outlet, so a peer that is heard in that time keeps its whole deadtime.
 */
export function silenceOfPoweredOffPeer(state: NodeState): Extract<NodeEvent, { type: 'peerSilent' }> | undefined {
  const { peer, fencing, nowUs, options } = state;
  const { proof } = fencing;
  if (proof?.by !== 'device' || !proof.verified || peer.presence !== 'up') return undefined;
  // The packets of these two kinds of peer raise no alarm.
  if (cutsOnlyStorage(state, proof.name) || isHeartbeat3Peer(state)) return undefined;
  if (hasAlarm(state, 'fenced-peer-heard')) return undefined;
  const dueUs = proof.confirmedUs + Math.max(3 * options.keepaliveMs, listenMinMs) * usPerMs;
  if (nowUs < dueUs) {
    arm(state.timers, 'peer powered off', dueUs);
    return undefined;
  }
  const { lastHeardUs, deadtimeMs, linkViewVersion } = peer;
  return { type: 'peerSilent', nowUs, node: options.peer, lastHeardUs, deadtimeMs, linkViewVersion };
}
