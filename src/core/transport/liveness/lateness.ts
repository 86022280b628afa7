/** Tells the node machine when the peer's keepalive is overdue, well before the deadtime declares the peer silent. */
import { type Microseconds, usPerMs } from '../../base/types.ts';
import type { StepContext, TransportPeer, TransportState } from '../state.ts';

/** Returns the silence after which the peer is late: warntime, but at most half of the shorter of the two deadtimes. */
export function lateAfterUs({ options, ownDeadtime }: TransportState, peer: TransportPeer): Microseconds {
  const { warntimeMs, keepaliveMs } = options.timing;
  const halfMs = Math.floor(Math.min(peer.deadtimeMs, ownDeadtime.deadtimeMs) / 2);
  // With a very short warntime, the peer must not be late after every keepalive.
  return Math.min(Math.max(warntimeMs, 1.5 * keepaliveMs), halfMs) * usPerMs;
}

/**
 * Reports each silence once. It needs no timer of its own: the detour begins at the same time, and without the detour,
 * this node's next keepalive is soon enough.
 */
export function reportLatePeer({ state, nowUs, effects }: StepContext): void {
  const { peer, options } = state;
  if (peer?.heard !== 'up' || peer.lateAfterStatusUs === peer.lastStatusUs) return;
  // If the deadtime is less than three keepalives, half of it can pass between two that are on time.
  const afterUs = Math.max(lateAfterUs(state, peer), 1.5 * options.timing.keepaliveMs * usPerMs);
  if (nowUs < peer.lastStatusUs + afterUs) return;
  peer.lateAfterStatusUs = peer.lastStatusUs;
  effects.push({ type: 'toNode', event: { type: 'peerLate', nowUs } });
}
