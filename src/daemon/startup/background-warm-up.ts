/**
 * The rehearsal of a start (warm-up.ts): it fills the time for which a daemon waits for its agent host, and one that has to
 * adopt in time goes on with it beside its work.
 */

import type { Configuration } from '../../core/config/configuration.ts';
import { collectGarbage } from '../../io/system/heap.ts';
import type { Log } from '../../ports/log.ts';
import { warmUp } from './warm-up.ts';

export interface BackgroundWarmUp {
  readonly done: Promise<void>;
  continueInBackground(): void;
}

const backgroundPauseMs = 5;

/** Begins at once, in small pieces. */
export function startWarmUp(configuration: Configuration, log: Log): BackgroundWarmUp {
  let isDaemonRunning = false;
  const pause = (): Promise<void> =>
    new Promise((resolve) => (isDaemonRunning ? setTimeout(resolve, backgroundPauseMs) : setImmediate(resolve)));
  // Or the first full collection falls into the failback that follows a start. One that is at work has no time for it.
  const collectUnlessRunning = (): void => (isDaemonRunning ? undefined : collectGarbage());
  return {
    // Whatever goes wrong in a rehearsal must not end the play.
    done: warmUp(configuration, pause).then(collectUnlessRunning, (error) =>
      log.write('warning', { code: 'rehearsal-failed', fields: { error: String(error) } }),
    ),
    continueInBackground() {
      isDaemonRunning = true;
    },
  };
}
