/**
 * Tracks how long this node may be silent before it must assume that the peer has taken over. Stall detection and the
 * guardian use this deadtime.
 *
 * The peer uses the `dt` field of the last keepalive that it received. So after a reload, a shorter deadtime applies
 * here at once. A longer one applies only after the peer has acknowledged a keepalive that carried it.
 *
 * A stall means that the daemon did not run for longer than the deadtime. A node's guardian is a separate process that
 * stops its resources if its daemon dies or hangs.
 *
 * `ownDeadtime.deadtimeMs` is the value in effect. `longer` is one that waits for the acknowledgement, and its
 * `sinceSequence` is the first keepalive that carried it.
 */
import type { StepContext, TransportPeer } from '../state.ts';

/** Called with the deadtime that future keepalives carry. */
export function advertiseDeadtime(context: StepContext, deadtimeMs: number): void {
  const { state } = context;
  const { ownDeadtime } = state;
  // Before the transport has `started`, the peer has been told no deadtime, so even a longer one applies at once.
  if (deadtimeMs <= ownDeadtime.deadtimeMs || !state.started) return applyDeadtime(context, deadtimeMs);
  if (ownDeadtime.longer?.deadtimeMs === deadtimeMs) return;
  state.ownDeadtime = { ...ownDeadtime, longer: { deadtimeMs, sinceSequence: undefined } };
}

/** Called after a keepalive was sent. Remembers the first sequence number with the longer deadtime. */
export function noteDeadtimeSent({ state }: StepContext): void {
  const { ownDeadtime, sequence } = state;
  const { longer } = ownDeadtime;
  if (longer === undefined || longer.sinceSequence !== undefined) return;
  state.ownDeadtime = { ...ownDeadtime, longer: { ...longer, sinceSequence: sequence } };
}

/** Applies the longer deadtime once the peer has acknowledged that sequence number. */
export function applyAcknowledgedDeadtime(context: StepContext, peer: TransportPeer): void {
  const { longer } = context.state.ownDeadtime;
  if (longer?.sinceSequence === undefined || peer.acknowledged < longer.sinceSequence) return;
  applyDeadtime(context, longer.deadtimeMs);
}

/** Called when the node rejoins after a stall, and its sequence numbers restart at 1. */
export function resetPendingDeadtime({ state }: StepContext): void {
  const { longer } = state.ownDeadtime;
  if (longer === undefined) return;
  state.ownDeadtime = { ...state.ownDeadtime, longer: { ...longer, sinceSequence: undefined } };
}

/** Sets the deadtime and informs the guardian, before the keepalive that advertises a shorter one is sent. */
function applyDeadtime(context: StepContext, deadtimeMs: number): void {
  const changed = context.state.ownDeadtime.deadtimeMs !== deadtimeMs;
  context.state.ownDeadtime = { deadtimeMs, longer: undefined };
  if (changed) context.effects.push({ type: 'ownDeadtime', deadtimeMs });
}
