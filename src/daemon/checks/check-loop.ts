/**
 * Runs one check again and again, and keeps its state. The daemon only keeps the time: the agent host, the separate
 * process that runs programs, runs the program. A run begins only after the previous one has ended.
 */
import { afterRun, type CheckProgress } from '../../core/checks/progress.ts';
import type { CheckEntry } from '../../core/checks/report.ts';
import type { CheckConfiguration, Program } from '../../core/config/runtime/checks.ts';
import type { NetworkView } from '../../core/network/view.ts';
import type { AgentHost, HookOutcome } from '../../ports/agents.ts';
import { callOf, verdictOn } from './program-call.ts';

export interface CheckLoopParts {
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly network: () => NetworkView;
  readonly nowMs: () => number;
  /** Called when `entry` has changed. */
  readonly changed: () => void;
}

/** A result is overdue this long after the interval and the timeout have passed. */
const overdueMs = 15_000;
/** New output of a check that keeps failing is published at most this often, because each change makes a new plan. */
const newReasonMs = 10_000;
/** The pause after a run that took longer than the interval. */
const leastPauseMs = 50;

export class CheckLoop {
  #check: CheckConfiguration;
  readonly #parts: CheckLoopParts;
  #progress: CheckProgress;
  #reason: string | undefined;
  #reasonMs = 0;
  /** Whether the daemon can skip its own examination: the agent host makes one, or no other user can change the file. */
  #isApproved = false;
  #isClosed = false;
  #nextRun: NodeJS.Timeout | undefined;
  #overdue: NodeJS.Timeout | undefined;

  /** A failure that an earlier daemon has published (`former`) lasts until the check rises. */
  constructor(check: CheckConfiguration, parts: CheckLoopParts, former?: CheckEntry) {
    this.#check = check;
    this.#parts = parts;
    const isFailing = former?.state === 'failing';
    this.#progress = { state: isFailing ? 'failing' : 'unknown', streak: 0, sinceMs: parts.nowMs() };
    this.#reason = isFailing ? former.reason : undefined;
    this.#runIn(0);
    this.#expectResult();
  }

  get entry(): CheckEntry {
    const { weight, groups } = this.#check;
    const reason = this.#reason === undefined ? {} : { reason: this.#reason };
    return { state: this.#progress.state, weight, ...(groups === undefined ? {} : { groups }), ...reason };
  }

  /** Applies the line after a reload. The state stays, so that a reload by itself moves nothing. */
  reconfigure(check: CheckConfiguration): void {
    const isChanged = JSON.stringify(check) !== JSON.stringify(this.#check);
    this.#check = check;
    this.#isApproved = false;
    if (!isChanged) return;
    this.#expectResult();
    if (this.#nextRun !== undefined) this.#runIn(0);
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#nextRun);
    clearTimeout(this.#overdue);
  }

  #runIn(delayMs: number): void {
    clearTimeout(this.#nextRun);
    this.#nextRun = setTimeout(() => this.#run(), delayMs).unref();
  }

  #run(): void {
    this.#nextRun = undefined;
    const check = this.#check;
    const beganMs = this.#parts.nowMs();
    const ended = (outcome?: HookOutcome): void => {
      if (this.#isClosed) return;
      // The result of a line that a reload has changed meanwhile is dropped.
      if (JSON.stringify(check) !== JSON.stringify(this.#check)) return this.#runIn(0);
      // There is no outcome if the agent host was lost, which says nothing about the service.
      if (outcome !== undefined) this.#count(outcome);
      this.#runIn(Math.max(leastPauseMs, beganMs + check.intervalMs - this.#parts.nowMs()));
    };
    if ('device' in check.subject) ended(deviceOutcome(this.#parts.network(), check.subject.device));
    else this.#runProgram(check.subject, ended);
  }

  #runProgram(program: Program, ended: (outcome?: HookOutcome) => void): void {
    if (!this.#isApproved) {
      const verdict = verdictOn({ ...program, args: [] });
      if (verdict.kind !== 'approved')
        return ended({
          kind: 'unstarted',
          how: `${program.file} was not run, because ${verdict.reason}; see "pairbeat check"`,
        });
      this.#isApproved = verdict.risk === undefined;
    }
    // The queue has the same name for every daemon, so a run also waits for one that the previous daemon began.
    const call = callOf(program, `check ${this.#check.name}`, this.#check.timeoutMs);
    this.#parts.host.runHook({ ...call, isQuiet: true }, ended);
  }

  #count({ kind, how, said, isJudged }: HookOutcome): void {
    const nowMs = this.#parts.nowMs();
    const isOk = kind === (this.#check.isReversed ? 'failed' : 'succeeded');
    const before = { state: this.#progress.state, reason: this.#reason };
    this.#progress = afterRun(this.#progress, isOk, this.#check, nowMs);
    if (kind === 'unstarted') this.#isApproved = false;
    else if (isJudged) this.#isApproved = true;
    if (this.#progress.state !== 'failing') this.#reason = undefined;
    else if (!isOk && (before.state !== 'failing' || nowMs >= this.#reasonMs + newReasonMs)) {
      this.#reason = said === undefined ? how : `${how}: ${said.replace(/\.$/, '')}`;
      this.#reasonMs = nowMs;
    }
    this.#expectResult();
    if (before.state !== this.#progress.state || before.reason !== this.#reason) this.#parts.changed();
  }

  /** Discards the state if no result arrives in time, so that nothing moves because of an old one. */
  #expectResult(): void {
    clearTimeout(this.#overdue);
    const discard = (): void => {
      this.#progress = { state: 'unknown', streak: 0, sinceMs: this.#parts.nowMs() };
      this.#reason = 'the agent host has not reported one in time';
      this.#parts.changed();
    };
    this.#overdue = setTimeout(discard, this.#check.intervalMs + this.#check.timeoutMs + overdueMs).unref();
  }
}

function deviceOutcome({ devices }: NetworkView, name: string): HookOutcome | undefined {
  // Every machine has a loopback device, so an empty list means that the network cannot be watched.
  if (devices.length === 0) return undefined;
  const device = devices.find((candidate) => candidate.name === name);
  if (device === undefined) return { kind: 'failed', how: `there is no device ${name}` };
  return device.carrier
    ? { kind: 'succeeded', how: `${name} is up` }
    : { kind: 'failed', how: `${name} is down or has no carrier` };
}
