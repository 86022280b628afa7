/**
 * Repeats a change that another client's commit has overtaken. The change is made again from the newer CIB, with all
 * its checks, so commands that run at the same time have the effect of running one after another. Of the competing
 * commits one always wins, and a random pause keeps the others from colliding again.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { Problem } from '../core/base/result.ts';

const attemptsMax = 100;
const totalMsMax = 120_000;
const pauseMsMax = 3000;

/** After these problems it is certain that nothing was committed. */
const overtakenCodes: ReadonlySet<string> = new Set(['configuration-stale', 'configuration-busy', 'cib-file-changed']);

/** The attempts at one change. Create it before the first read. */
export class CommitRetries {
  readonly #endMs = performance.now() + totalMsMax;
  readonly #interrupted: AbortSignal | undefined;
  #attempt = 1;
  #attemptStartMs = performance.now();

  constructor(interrupted?: AbortSignal) {
    this.#interrupted = interrupted;
  }

  /** Returns true, after a pause, if the change that failed with this problem is to be made again. */
  async shouldRepeat({ code }: Problem): Promise<boolean> {
    const nowMs = performance.now();
    if (!overtakenCodes.has(code) || this.#attempt === attemptsMax || nowMs >= this.#endMs) return false;
    // An attempt takes longer the more clients compete, so its duration is the measure for the pause.
    await delay(Math.random() * Math.min((nowMs - this.#attemptStartMs) * Math.min(this.#attempt, 8), pauseMsMax));
    this.#attempt += 1;
    this.#attemptStartMs = performance.now();
    return this.#interrupted?.aborted !== true;
  }
}
