/**
 * The `watch` verb with `prompt`, which the web page's server uses: a stream of the status that shows a change within
 * half a second. It is sent when the core or the history reports activity. The status has further sources, so it is
 * also sampled. Both rates fall as its cost rises.
 */
import { setTimeout as pause } from 'node:timers/promises';
import { type Result, success } from '../../core/base/result.ts';
import { statusFor } from '../../protocol/public-view.ts';
import type { VerbResults } from '../../protocol/schemas.ts';
import type { StatusReport } from '../../protocol/status.ts';
import type { Caller } from './control-server.ts';

interface StatusSource {
  readonly status: () => StatusReport;
  readonly whenStatusIsCurrent?: () => Promise<void> | undefined;
  readonly history?: { readonly revision?: () => string; readonly onActivity?: (listener: () => void) => () => void };
  readonly nowMs: () => number;
  readonly msUntilKeepalive?: () => number;
}

/** Within its limits, a pause is `factor` times as long as building and sending the status has taken. */
interface Pace {
  readonly factor: number;
  readonly minMs: number;
  readonly maxMs: number;
}

const whileIdle: Pace = { factor: 15, minMs: 200, maxMs: 800 };
const whileActive: Pace = { factor: 5, minMs: 100, maxMs: 800 };
/** The steps of one change come in a burst, which building the status must not interrupt. */
const gatherMs = 20;
/** A short wait for the scheduler spares the page a verdict of "unknown" after each change. */
const schedulerWaitMs = 100;
/** The next status may take this many times as long as the last one, for example with a garbage collection. */
const costMargin = 3;
const timerSlackMs = 3;

const pauseMs = ({ factor, minMs, maxMs }: Pace, costMs: number): number =>
  Math.min(Math.max(costMs * factor, minMs), maxMs);

export async function* watchPromptly(
  source: StatusSource,
  caller: Caller,
): AsyncIterable<Result<VerbResults['watch']>> {
  const { gone } = caller;
  // A pause rejects when the client disconnects.
  const wait = (ms: number): Promise<void> => pause(ms, undefined, { signal: gone }).catch(() => undefined);
  let noteActivity = (): void => {};
  const stopListening = source.history?.onActivity?.(() => noteActivity());
  let costMs = 0;
  try {
    while (!gone.aborted) {
      const current = source.whenStatusIsCurrent?.();
      if (current !== undefined) await Promise.race([current, wait(schedulerWaitMs)]);
      // Building the status blocks the daemon, so a keepalive that would fall due meanwhile goes first.
      const keepaliveInMs = source.msUntilKeepalive?.() ?? Number.POSITIVE_INFINITY;
      if (keepaliveInMs < costMs * costMargin) await wait(Math.max(keepaliveInMs, 0) + timerSlackMs);
      const activity = new Promise<void>((resolve) => {
        noteActivity = resolve;
      });
      const beganMs = source.nowMs();
      const historyRevision = source.history?.revision?.();
      yield success({ ...statusFor(caller, source.status()), ...(historyRevision && { historyRevision }) });
      costMs = source.nowMs() - beganMs;
      const sample = wait(pauseMs(whileIdle, costMs));
      await wait(pauseMs(whileActive, costMs) - gatherMs);
      await Promise.race([sample, activity.then(() => wait(gatherMs))]);
    }
  } finally {
    stopListening?.();
  }
}
