/**
 * Runs `pairbeat watchdog-test` on the tested node. It records the beginning, has the agent host stop feeding the device,
 * and tells the peer several times a second that it still runs. If it outlives the time on which the peer counts, the
 * test has failed. Otherwise the daemon of the next boot finds the record, and asks the peer for the measured time.
 */

import { failure, type Problem, type Result } from '../../core/base/result.ts';
import { pause } from '../../io/system/within.ts';
import type { Log } from '../../ports/log.ts';
import type { WatchdogTestPlan } from '../../protocol/supervision-report.ts';
import type { TestMessage } from './test-message.ts';
import type { BegunTest, TestOutcome, TestRecords } from './test-records.ts';

export interface ResetTestParts {
  readonly records: TestRecords;
  readonly bootId: string;
  /** The interval of the messages to the peer, and so the precision of the measurement. */
  readonly intervalMs: number;
  readonly plan: () => Result<WatchdogTestPlan>;
  readonly canPeerContinueAlone: () => boolean;
  readonly setTesting: (isTesting: boolean) => void;
  /** Returns whether the agent host reports that it has stopped feeding. */
  readonly isTesting: () => boolean;
  readonly send: (message: TestMessage) => void;
  readonly outcomeChanged: () => void;
  readonly nowMs: () => number;
  readonly log: Pick<Log, 'write'>;
}

const answerTimeoutMs = 10_000;
const askIntervalMs = 2000;
/** A reset before this share of the timeout had another cause. */
const earliestShare = 0.75;

const secondsOf = (ms: number): string => (ms / 1000).toFixed(1);
const cancelled = (cause: 'command' | 'peer' | 'host'): Problem => ({
  code: 'watchdog-test-cancelled',
  fields: { cause },
});

export class ResetTest {
  readonly #parts: ResetTestParts;
  #isRunning = false;
  #isClosed = false;
  /** The test that the peer is ready to measure. */
  #readyFor: number | undefined;

  constructor(parts: ResetTestParts) {
    this.#parts = parts;
  }

  /** Concludes a test that an earlier daemon has begun. */
  async resume(): Promise<void> {
    const { records, bootId, send } = this.#parts;
    const { begun } = records;
    if (begun === undefined) return;
    if (begun.bootId === bootId) return this.#end(cancelled('command'));
    while (records.begun === begun && !this.#isClosed) {
      send({ kind: 'ask', test: begun.atMs });
      await pause(askIntervalMs);
    }
  }

  /** An orderly reboot during the test must not pass for a reset. */
  async close(): Promise<void> {
    this.#isClosed = true;
    if (!this.#isRunning) return;
    this.#parts.setTesting(false);
    await this.#parts.records.end();
  }

  receive({ kind, test, ms }: Required<TestMessage>): void {
    const { begun } = this.#parts.records;
    if (kind === 'ready') this.#readyFor = test;
    if (begun?.atMs !== test || begun.bootId === this.#parts.bootId) return;
    if (kind === 'measured') void this.#conclude(begun, ms);
    if (kind === 'unmeasured') void this.#end({ code: 'watchdog-test-unmeasured', fields: {} });
  }

  /** Returns the plan of a dry run. A real test returns only if the machine was not reset. */
  async run(isDryRun: boolean, who: string, gone: AbortSignal): Promise<Result<WatchdogTestPlan>> {
    if (this.#isRunning) return failure('watchdog-test-running');
    const plan = this.#parts.plan();
    if (!plan.ok) return plan;
    this.#isRunning = true;
    try {
      const test = Date.now();
      const prepare = (): void => this.#parts.send({ kind: 'prepare', test });
      if (!(await this.#answered(() => this.#readyFor === test, prepare)))
        return failure('watchdog-test-no-peer', { peer: plan.value.peer });
      return isDryRun ? plan : { ok: false, problem: await this.#test(test, plan.value, who, gone) };
    } finally {
      this.#isRunning = false;
    }
  }

  async #test(atMs: number, plan: WatchdogTestPlan, who: string, gone: AbortSignal): Promise<Problem> {
    const { records, bootId, setTesting, log } = this.#parts;
    const { device, identity: driver, timeoutSeconds, limitMs } = plan;
    const stored = await records.begin({ atMs, bootId, driver, timeoutSeconds, limitMs });
    if (!stored.ok) return stored.problem;
    log.write('warning', { code: 'watchdog-test-begun', fields: { who, device, limit: secondsOf(limitMs) } });
    setTesting(true);
    const cancellation = await this.#outlive(atMs, limitMs, gone);
    setTesting(false);
    const problem = cancellation ?? { code: 'watchdog-test-failed', fields: { limit: secondsOf(limitMs) } };
    await this.#end(problem, cancellation === undefined ? { outcome: 'failed' } : undefined);
    return problem;
  }

  /** Waits for the reset. Returns undefined if the limit has passed, and otherwise why the test must end early. */
  async #outlive(test: number, limitMs: number, gone: AbortSignal): Promise<Problem | undefined> {
    const { isTesting, canPeerContinueAlone, send, nowMs, intervalMs } = this.#parts;
    // The host feeds once more after this moment, so the measured time is not too short.
    const fedMs = nowMs();
    await this.#answered(isTesting);
    for (;;) {
      if (gone.aborted || this.#isClosed) return cancelled('command');
      if (!isTesting()) return cancelled('host');
      const ms = nowMs() - fedMs;
      send({ kind: 'alive', test, ms });
      if (ms > limitMs) return undefined;
      if (!canPeerContinueAlone()) return cancelled('peer');
      await pause(intervalMs);
    }
  }

  async #answered(isAnswered: () => boolean, ask?: () => void): Promise<boolean> {
    const { nowMs, intervalMs } = this.#parts;
    for (const endMs = nowMs() + answerTimeoutMs; !isAnswered(); await pause(intervalMs)) {
      if (nowMs() >= endMs || this.#isClosed) return false;
      ask?.();
    }
    return true;
  }

  #conclude({ timeoutSeconds, limitMs }: BegunTest, resetAfterMs: number): Promise<void> {
    const fields = { seconds: secondsOf(resetAfterMs), limit: secondsOf(limitMs) };
    if (resetAfterMs + this.#parts.intervalMs < earliestShare * timeoutSeconds * 1000)
      return this.#end({ code: 'watchdog-test-early', fields });
    if (resetAfterMs > limitMs) return this.#end({ code: 'watchdog-test-failed', fields }, { outcome: 'failed' });
    return this.#end({ code: 'watchdog-test-passed', fields }, { outcome: 'passed', resetAfterMs });
  }

  async #end(message: Problem, outcome?: TestOutcome): Promise<void> {
    const { records, outcomeChanged, log } = this.#parts;
    const storing = records.end(outcome);
    log.write(outcome?.outcome === 'passed' ? 'notice' : 'warning', message);
    // The peer's message arrives inside a step of the core, and a slow disk must not delay the new verdict.
    queueMicrotask(outcomeChanged);
    const stored = await storing;
    if (!stored.ok) log.write('error', stored.problem);
  }
}
