/**
 * The `watch` verb with `prompt`, which the web page's server uses: a stream of the status that shows a change within
 * half a second. The status has many sources, so it is sampled. The rate falls as its cost rises.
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
  readonly history?: { readonly revision?: () => string };
  readonly nowMs: () => number;
}

const intervalMs = { min: 200, max: 800 } as const;
/** Within these limits, the pause is this many times as long as building and sending the status has taken. */
const pauseFactor = 15;
/** A short wait for the scheduler spares the page a verdict of "unknown" after each change. */
const schedulerWaitMs = 100;

export async function* watchPromptly(
  source: StatusSource,
  caller: Caller,
): AsyncIterable<Result<VerbResults['watch']>> {
  const { gone } = caller;
  // A pause rejects when the client disconnects.
  const wait = (ms: number): Promise<void> => pause(ms, undefined, { signal: gone }).catch(() => undefined);
  while (!gone.aborted) {
    const current = source.whenStatusIsCurrent?.();
    if (current !== undefined) await Promise.race([current, wait(schedulerWaitMs)]);
    const beganMs = source.nowMs();
    const historyRevision = source.history?.revision?.();
    yield success({ ...statusFor(caller, source.status()), ...(historyRevision && { historyRevision }) });
    await wait(Math.min(Math.max((source.nowMs() - beganMs) * pauseFactor, intervalMs.min), intervalMs.max));
  }
}
