/** Prints the progress of a tier, whose suites write their own output to log files. */
import { describeResult } from '../support/results.ts';
import type { RunStore } from './run-store.ts';
import type { Plan } from './selection.ts';
import { formatTime } from './summary.ts';
import { countLine, isFailure } from './verdict.ts';

const intervalMs = 20_000;

export class Progress {
  private readonly plan: Plan;
  private readonly store: RunStore;
  private readonly print: (text: string) => void;
  /** For each running suite, the number of its results that have been searched for failures. */
  private readonly running = new Map<string, number>();
  private readonly timer = setInterval(() => this.printRunning(), intervalMs);

  constructor(plan: Plan, store: RunStore, print: (text: string) => void) {
    this.plan = plan;
    this.store = store;
    this.print = print;
  }

  kept(suite: string): void {
    const version = this.store.completion(suite)?.version;
    if (version !== undefined) this.printLine('kept', `${this.countOf(suite)}, from an earlier run on ${version}`);
  }

  started(suite: string): void {
    this.running.set(suite, this.store.results(suite).length);
    this.printLine('started', suite);
  }

  ended(suite: string): void {
    this.printNewFailures(suite);
    this.running.delete(suite);
    const hasFailed = this.store.results(suite).some((result) => isFailure(result, this.plan.tier));
    const time = formatTime(this.store.completion(suite)?.ms ?? 0);
    this.printLine(hasFailed ? 'FAILED' : 'done', `${this.countOf(suite)} (${time})`);
  }

  stop(): void {
    clearInterval(this.timer);
  }

  private printRunning(): void {
    const suites = [...this.running.keys()];
    for (const suite of suites) this.printNewFailures(suite);
    this.printLine('running', suites.map((suite) => this.countOf(suite)).join('; '));
  }

  private printNewFailures(suite: string): void {
    const results = this.store.results(suite);
    for (const result of results.slice(this.running.get(suite)))
      if (result.outcome === 'failed') this.print(describeResult(result));
    this.running.set(suite, results.length);
  }

  private countOf(suite: string): string {
    return `${suite} with ${countLine(this.store.results(suite), this.plan.tier)}`;
  }

  private printLine(event: string, text: string): void {
    const { jobs } = this.plan;
    const done = jobs.filter(({ suite }) => this.store.completion(suite.name) !== undefined).length;
    const share = `${done}/${jobs.length}`.padStart(5);
    this.print(`${formatTime(performance.now()).padStart(11)}  ${share}  ${event.padEnd(7)} ${text}`);
  }
}
