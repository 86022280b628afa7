/** The peer's part of `pairbeat watchdog-test`: it measures on its own clock how long the tested node keeps sending. */
import type { TestMessage } from './test-message.ts';

export class ResetMeter {
  #heard: { readonly test: number; readonly fedMs: number; readonly lastMs: number } | undefined;

  /** Returns the answer, if the message needs one. */
  receive({ kind, test, ms }: Required<TestMessage>, nowMs: number): TestMessage | undefined {
    const heard = this.#heard?.test === test ? this.#heard : undefined;
    if (kind === 'prepare') return { kind: 'ready', test };
    if (kind === 'ask')
      return heard === undefined
        ? { kind: 'unmeasured', test }
        : { kind: 'measured', test, ms: heard.lastMs - heard.fedMs };
    // The message that was delayed least gives the time of the last feed.
    if (kind === 'alive') this.#heard = { test, fedMs: Math.min(heard?.fedMs ?? nowMs, nowMs - ms), lastMs: nowMs };
    return undefined;
  }
}
