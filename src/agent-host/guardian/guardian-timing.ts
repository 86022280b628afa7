/** When the guardian acts. Pure: the clock and the loop are the caller's. */
import type { Microseconds } from '../../core/base/types.ts';

export interface GuardianTiming {
  /** When the latest keepalive was sent, by the daemon's word; before the first one: when the latest start began. */
  readonly lastKeepaliveUs: Microseconds;
  readonly deadtimeMs: number;
  readonly marginMs: number;
  /** The deadline under the terms before these, until a keepalive has told the peer of the new deadtime. S2. */
  readonly formerDeadlineUs?: Microseconds;
}

/** The peer counts its deadtime from the last keepalive it received, which is not before it was sent. */
export function guardianDeadlineUs(timing: GuardianTiming): Microseconds {
  const { lastKeepaliveUs, deadtimeMs, marginMs, formerDeadlineUs = Number.POSITIVE_INFINITY } = timing;
  return Math.min(formerDeadlineUs, lastKeepaliveUs + Math.max(0, deadtimeMs - marginMs) * 1000);
}

/** A restarted daemon's terms: each keepalive carries the deadtime, and the peer counts by the last one it received. */
export function withNewDeadtime(
  timing: GuardianTiming,
  { deadtimeMs, marginMs }: Pick<GuardianTiming, 'deadtimeMs' | 'marginMs'>,
): GuardianTiming {
  return { ...timing, deadtimeMs, marginMs, formerDeadlineUs: guardianDeadlineUs(timing) };
}

/**
 * A report from the future cannot buy time. A beat never moves the deadline back; beats of one session arrive in order,
 * yet the first of a new session may be older than the last of the session before.
 */
export function acceptKeepalive(timing: GuardianTiming, sentUs: Microseconds, nowUs: Microseconds): GuardianTiming {
  if (!(Math.min(sentUs, nowUs) > timing.lastKeepaliveUs)) return timing;
  const { formerDeadlineUs: _, ...present } = timing;
  return { ...present, lastKeepaliveUs: Math.min(sentUs, nowUs) };
}

/** The time until the deadline; 0 when it has passed. */
export function waitUs(timing: GuardianTiming, nowUs: Microseconds): Microseconds {
  return Math.max(0, guardianDeadlineUs(timing) - nowUs);
}

export function isDue(timing: GuardianTiming, nowUs: Microseconds): boolean {
  return nowUs >= guardianDeadlineUs(timing);
}
