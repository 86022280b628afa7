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

/** Returns when the peer will be late. Each silence is reported once. */
export function lateDeadline(state: TransportState): Microseconds | undefined {
  const { peer } = state;
  if (peer?.heard !== 'up' || peer.lateAfterStatusUs === peer.lastStatusUs) return undefined;
  // If the deadtime is less than three keepalives, half of it can pass between two that are on time.
  return peer.lastStatusUs + Math.max(lateAfterUs(state, peer), 1.5 * state.options.timing.keepaliveMs * usPerMs);
}

export function reportLatePeer({ state, nowUs, effects }: StepContext): void {
  const deadline = lateDeadline(state);
  if (state.peer === undefined || deadline === undefined || nowUs < deadline) return;
  state.peer.lateAfterStatusUs = state.peer.lastStatusUs;
  effects.push({ type: 'toNode', event: { type: 'peerLate', nowUs } });
}
