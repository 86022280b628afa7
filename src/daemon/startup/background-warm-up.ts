/**
 * Runs the JIT warm-up (`warm-up.ts`) while the starting daemon waits for its agent host. Normally the start waits for
 * it to finish. A daemon that must adopt running resources before the guardian's deadline does not wait, and lets it
 * continue in the background at a slower pace.
 *
 * The agent host is the separate process that runs resource agents. It outlives the daemon, and its guardian stops the
 * resources if the daemon dies or hangs. `rehearsal` in the log code means the warm-up.
 *
 * The warm-up plays failovers on scratch copies of the cluster logic, so that the first real one runs compiled code.
 * The guardian's deadline is the time at which it would stop the resources that the previous daemon left running.
 */

import type { Configuration } from '../../core/config/configuration.ts';
import { releaseStartupMemory } from '../../io/system/heap.ts';
import type { Log } from '../../ports/log.ts';
import { warmUp } from './warm-up.ts';

export interface BackgroundWarmUp {
  readonly done: Promise<void>;
  /** Called when the daemon goes ahead without waiting. The warm-up then pauses longer, to leave it the CPU. */
  continueInBackground(): void;
}

const backgroundPauseMs = 5;
/** The warm-up saves milliseconds, so on a very slow machine it must not delay the start by a minute. */
const startDelayMaxMs = 5000;

/** Starts the warm-up, which yields to the event loop after each event. */
export function startWarmUp(configuration: Configuration, log: Log): BackgroundWarmUp {
  let isDaemonRunning = false;
  const pause = (): Promise<void> =>
    new Promise((resolve) => (isDaemonRunning ? setTimeout(resolve, backgroundPauseMs) : setImmediate(resolve)));
  // Collecting now keeps the first full garbage collection out of the failback that follows a start. A running daemon
  // cannot afford that pause.
  const collectUnlessRunning = (): void => (isDaemonRunning ? undefined : releaseStartupMemory());
  const endMs = performance.now() + startDelayMaxMs;
  const isOverdue = (): boolean => !isDaemonRunning && performance.now() > endMs;
  return {
    // A failed warm-up is logged, and does not affect the daemon.
    done: warmUp(configuration, pause, isOverdue).then(collectUnlessRunning, (error) =>
      log.write('warning', { code: 'rehearsal-failed', fields: { error: String(error) } }),
    ),
    continueInBackground() {
      isDaemonRunning = true;
    },
  };
}
