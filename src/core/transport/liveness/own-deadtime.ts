/**
 * How long this node may be silent before it must assume that the peer has taken over. The peer counts by the `dt` of
 * the last keepalive that it received, so a shorter deadtime counts here before it is said, and a longer one only once
 * the peer has acknowledged a message that is not older than the first keepalive with it.
 */
import type { StepContext, TransportPeer } from '../state.ts';

/** What the keepalives say from now on. */
export function advertiseDeadtime(context: StepContext, deadtimeMs: number): void {
  const { state } = context;
  const { ownDeadtime } = state;
  if (deadtimeMs <= ownDeadtime.deadtimeMs || !state.started) return applyDeadtime(context, deadtimeMs);
  if (ownDeadtime.longer?.deadtimeMs === deadtimeMs) return;
  state.ownDeadtime = { ...ownDeadtime, longer: { deadtimeMs, sinceSequence: undefined } };
}

/** A keepalive has just been given its number. */
export function noteDeadtimeSent({ state }: StepContext): void {
  const { ownDeadtime, sequence } = state;
  const { longer } = ownDeadtime;
  if (longer === undefined || longer.sinceSequence !== undefined) return;
  state.ownDeadtime = { ...ownDeadtime, longer: { ...longer, sinceSequence: sequence } };
}

/** The peer has everything up to `peer.acknowledged`. */
export function applyAcknowledgedDeadtime(context: StepContext, peer: TransportPeer): void {
  const { longer } = context.state.ownDeadtime;
  if (longer?.sinceSequence === undefined || peer.acknowledged < longer.sinceSequence) return;
  applyDeadtime(context, longer.deadtimeMs);
}

/** A new incarnation numbers its messages from 1. */
export function resetPendingDeadtime({ state }: StepContext): void {
  const { longer } = state.ownDeadtime;
  if (longer === undefined) return;
  state.ownDeadtime = { ...state.ownDeadtime, longer: { ...longer, sinceSequence: undefined } };
}

/** The guardian counts by the same; it hears of a shorter deadtime before the keepalive that says it. */
function applyDeadtime(context: StepContext, deadtimeMs: number): void {
  const changed = context.state.ownDeadtime.deadtimeMs !== deadtimeMs;
  context.state.ownDeadtime = { deadtimeMs, longer: undefined };
  if (changed) context.effects.push({ type: 'ownDeadtime', deadtimeMs });
}
