/**
 * Computes the guardian's deadline: the time of the daemon's last keepalive, plus the deadtime, minus a margin. At that
 * deadline the guardian (`guardian.ts`) stops this node's resources, shortly before the peer declares the node dead and
 * takes over. The functions are pure; the caller owns the clock and the timers.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs.
 */
import type { Microseconds } from '../../core/base/types.ts';

export interface GuardianTiming {
  /** When the daemon sent its latest keepalive. Before the first keepalive, when the latest start began. */
  readonly lastKeepaliveUs: Microseconds;
  readonly deadtimeMs: number;
  /** How long before the end of the deadtime the guardian acts, so that the stops have a head start on the takeover. */
  readonly marginMs: number;
  /**
   * The deadline under the previous deadtime. It still applies until a keepalive has announced the new deadtime to the
   * peer.
   */
  readonly formerDeadlineUs?: Microseconds;
}

/**
 * Returns the deadline. It is safe, because the peer counts its deadtime from the receipt of a keepalive, which cannot
 * precede its sending.
 */
export function guardianDeadlineUs(timing: GuardianTiming): Microseconds {
  const { lastKeepaliveUs, deadtimeMs, marginMs, formerDeadlineUs = Number.POSITIVE_INFINITY } = timing;
  return Math.min(formerDeadlineUs, lastKeepaliveUs + Math.max(0, deadtimeMs - marginMs) * 1000);
}

/**
 * Applies a new deadtime and margin. The peer uses the deadtime in the last keepalive that it received, so the old
 * deadline remains an upper limit for now.
 */
export function withNewDeadtime(
  timing: GuardianTiming,
  { deadtimeMs, marginMs }: Pick<GuardianTiming, 'deadtimeMs' | 'marginMs'>,
): GuardianTiming {
  return { ...timing, deadtimeMs, marginMs, formerDeadlineUs: guardianDeadlineUs(timing) };
}

/**
 * Records a keepalive. A time in the future is clamped to now. An earlier time than the recorded one is ignored; the
 * first keepalive of a new connection can be older than the last of the previous one.
 */
export function acceptKeepalive(timing: GuardianTiming, sentUs: Microseconds, nowUs: Microseconds): GuardianTiming {
  if (!(Math.min(sentUs, nowUs) > timing.lastKeepaliveUs)) return timing;
  // The new keepalive carries the current deadtime to the peer, so the former deadline no longer applies.
  const { formerDeadlineUs: _, ...present } = timing;
  return { ...present, lastKeepaliveUs: Math.min(sentUs, nowUs) };
}

/** Returns the time until the deadline, or 0 if it has passed. */
export function waitUs(timing: GuardianTiming, nowUs: Microseconds): Microseconds {
  return Math.max(0, guardianDeadlineUs(timing) - nowUs);
}

export function isDue(timing: GuardianTiming, nowUs: Microseconds): boolean {
  return nowUs >= guardianDeadlineUs(timing);
}
