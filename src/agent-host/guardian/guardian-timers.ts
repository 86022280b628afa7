/**
 * The timers through which the guardian (`guardian.ts`) uses the event loop, and their real implementation for the
 * agent host. The simulator and the fake agent host of the tests supply virtual timers instead, so that they can run
 * the same guardian.
 *
 * The guardian is the part of the agent host (the process that runs resource agents) that stops the resources if the
 * daemon dies or hangs.
 */
import { afterIterations } from '../../io/process/after-iterations.ts';

export interface GuardianTimers {
  /** Runs `run` after the delay, or slightly before it. The returned function cancels the timer. */
  after(delayUs: number, run: () => void): () => void;
  /** Runs `run` once the work that needs no waiting, such as the release of an address, has finished. */
  soon(run: () => void): void;
  /** Runs `run` once every message that the daemon has already sent has been read. */
  afterReading(run: () => void): void;
}

/** Iterations of the event loop that read the socket before the daemon counts as silent. */
const drainIterations = 3;

export const eventLoopTimers: GuardianTimers = {
  after(delayUs, run) {
    // Rounded down, so that a deadline is not checked late.
    const timer = setTimeout(run, Math.floor(delayUs / 1000));
    return () => clearTimeout(timer);
  },
  soon: (run) => void setImmediate(run),
  afterReading: (run) => afterIterations(drainIterations, run),
};
