/** Decides when this node runs its readiness checks, and keeps the results of both nodes for the status. */

import { randomUUID } from 'node:crypto';
import { failure, type Result, success } from '../../core/base/result.ts';
import { compareText } from '../../core/base/types.ts';
import type { Log } from '../../ports/log.ts';
import type {
  Acceptance,
  CheckOutcomes,
  CheckRequest,
  NodeReadiness,
  ReadinessAnswer,
} from '../../protocol/readiness.ts';
import { readinessCapability, readinessWaitMs } from '../../protocol/readiness.ts';
import type { Activity } from '../activity.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { digestOf, type Order, type Progress, ReportExchange, sendable } from './exchange.ts';
import { logChanges } from './findings-log.ts';
import { OwnReport, type Report } from './own-report.ts';

export type RunInputs = Pick<CheckRequest, 'isRequested' | 'acceptance' | 'memories' | 'fromPeer'>;

export interface ReadinessParts {
  readonly channel: PeerChannel;
  /** Returns a text that changes when a resource changes, starts or stops, or undefined while no program can run. */
  readonly placement: () => string | undefined;
  readonly run: (inputs: RunInputs) => Promise<CheckOutcomes>;
  readonly endProgram: () => void;
  /** Calls `changed` when an agent has changed its compared values. Returns the function that ends this. */
  readonly watchAgents: (changed: () => void) => () => void;
  readonly mask: (text: string) => string;
  readonly nowMs: () => number;
  readonly activity: Pick<Activity, 'follow' | 'noteChange'>;
  readonly log: Log;
}

const intervalMs = 45_000;
/** The checks must not take the processor from a failover. */
const afterMoveMs = 3000;
/** The limit on the runs that changes cause within one interval, so that two nodes cannot keep each other busy. */
const extraRunsMax = 8;
const pollMs = 25;

export class Readiness {
  readonly #parts: ReadinessParts;
  readonly #own: OwnReport;
  #report: Report | undefined;
  #peer: { readonly generation: number; readonly exchange: ReportExchange } | undefined;
  #progress: Progress = {};
  #ownDone: Progress['done'];
  #placement: { readonly text: string | undefined; readonly sinceMs: number } = { text: undefined, sinceMs: 0 };
  #isOutdated = true;
  #isRunning = false;
  #dueMs = 0;
  #extraRuns = 0;
  #differences: Report['findings'] = [];
  #logged: readonly NodeReadiness[] = [];
  /** It is empty before `begin` and after `close`. */
  #stops: (() => void)[] = [];

  constructor(parts: ReadinessParts) {
    this.#parts = parts;
    this.#own = new OwnReport(parts.mask);
    parts.channel.listen('readiness', (_, message) => {
      this.#exchange()?.receive(message);
      // The driver is in the middle of a step.
      setImmediate(() => this.#advance());
    });
  }

  begin(): void {
    const { activity, watchAgents, endProgram, nowMs } = this.#parts;
    this.#dueMs = nowMs() + intervalMs;
    const run = (): number => {
      this.#advance();
      return this.#dueMs - nowMs();
    };
    this.#stops = [activity.follow({ intervalMs: 1000, run }), watchAgents(() => this.noteChange()), endProgram];
  }

  /** Has the checks run soon, because their inputs have changed. */
  noteChange(): void {
    this.#isOutdated = true;
    this.#parts.activity.noteChange();
  }

  close(): void {
    for (const stop of this.#stops.splice(0)) stop();
  }

  get rehearsal(): OwnReport['rehearsal'] {
    return this.#own.rehearsal;
  }

  get nodes(): NodeReadiness[] {
    const { self, peer } = this.#parts.channel;
    const theirs = this.#exchange()?.report;
    const differences = theirs === undefined ? [] : this.#differences;
    const of = (node: string, report: Report | undefined): NodeReadiness[] =>
      report === undefined
        ? []
        : [
            {
              node,
              checked: report.checked,
              findings: [...report.findings.filter((one) => !one.differences), ...differences],
            },
          ];
    return [...of(self, this.#report), ...of(peer, theirs)].sort((left, right) => compareText(left.node, right.node));
  }

  /** Checks both nodes now, and waits until each has also seen the other's result. */
  async check(waitMs: number, acceptance?: Acceptance): Promise<Result<ReadinessAnswer>> {
    const untilMs = this.#parts.nowMs() + waitMs;
    const until = async (condition: () => boolean): Promise<boolean> => {
      while (!condition() && this.#parts.nowMs() < untilMs) await new Promise((resolve) => setTimeout(resolve, pollMs));
      return condition();
    };
    while (this.#progress.order !== undefined)
      if (!(await until(() => this.#progress.order === undefined)))
        return success({ nodes: this.nodes, isCurrent: false });
    const order = { id: randomUUID(), acceptance };
    this.#progress = { ...this.#progress, order };
    this.#advance();
    const isSettled = await until(() => this.#isSettled(order));
    this.#progress = { ...this.#progress, order: undefined };
    this.#advance();
    const isComplete = [this.#ownDone, this.#exchange()?.progress?.done].every((done) => done?.isComplete !== false);
    return success({ nodes: this.nodes, isCurrent: isSettled && isComplete });
  }

  async accept(acceptance: Acceptance): Promise<Result<ReadinessAnswer>> {
    if (this.#exchange() === undefined) return failure('readiness-needs-peer', { node: this.#parts.channel.peer });
    return this.check(readinessWaitMs, acceptance);
  }

  #isSettled({ id }: Order): boolean {
    if (this.#isRunning || this.#ownDone?.id !== id) return false;
    const exchange = this.#exchange();
    return exchange === undefined || (exchange.progress?.done?.id === id && this.#isMutual());
  }

  /** Until each node has used the other's last report, a file that was changed on both hosts seems to differ. */
  #isMutual(): boolean {
    return this.#exchange()?.progress?.basis === digestOf(this.#report?.forPeer) && !this.#hasPeerChanged();
  }

  #hasPeerChanged(): boolean {
    const report = this.#exchange()?.report;
    return report !== undefined && this.#progress.basis !== digestOf(report.forPeer);
  }

  #exchange(): ReportExchange | undefined {
    const { channel } = this.#parts;
    const generation = channel.has(readinessCapability) ? channel.generation : undefined;
    if (generation !== this.#peer?.generation)
      this.#peer = generation === undefined ? undefined : { generation, exchange: new ReportExchange(channel) };
    return this.#peer?.exchange;
  }

  #advance(repeats = false): void {
    if (this.#stops.length === 0) return;
    const { activity, log, nowMs, placement } = this.#parts;
    this.#exchange()?.announce(this.#report, this.#progress, repeats);
    if (this.#isMutual() || this.#extraRuns === extraRunsMax)
      this.#differences = this.#report?.findings.filter(({ differences }) => differences) ?? [];
    const { nodes } = this;
    if (digestOf(nodes) !== digestOf(this.#logged)) activity.noteChange();
    logChanges(log, this.#parts.channel.self, this.#logged, nodes);
    this.#logged = nodes;
    const text = placement();
    if (text !== this.#placement.text) {
      this.#placement = { text, sinceMs: nowMs() };
      this.#isOutdated = true;
    }
    if (text !== undefined && !this.#isRunning) this.#runIfDue(nowMs());
  }

  #runIfDue(nowMs: number): void {
    const [ours, theirs] = [this.#progress.order, this.#exchange()?.progress?.order];
    const unlessDone = (one: Order | undefined, done: Progress['done']): Order | undefined =>
      one?.id === done?.id ? undefined : one;
    const order = unlessDone(ours, this.#ownDone) ?? unlessDone(theirs, this.#progress.done);
    const isQuiet = nowMs - this.#placement.sinceMs >= afterMoveMs;
    // A resource that keeps restarting must not put the checks off for ever.
    if (order || nowMs >= this.#dueMs + (isQuiet ? 0 : afterMoveMs)) {
      this.#dueMs = nowMs + intervalMs;
      this.#extraRuns = 0;
      void this.#run(order);
    } else if (
      (this.#isOutdated || this.#hasPeerChanged()) &&
      (isQuiet || ours || theirs) &&
      this.#extraRuns < extraRunsMax
    ) {
      this.#extraRuns += 1;
      void this.#run(undefined);
    }
  }

  async #run(order: Order | undefined): Promise<void> {
    const { run, placement, nowMs } = this.#parts;
    const [before, isOwnOrder] = [placement(), order === this.#progress.order];
    const fromPeer = this.#exchange()?.report?.forPeer ?? {};
    this.#isRunning = true;
    this.#isOutdated = false;
    const { memories } = this.#own;
    const outcomes = await run({ isRequested: order !== undefined, acceptance: order?.acceptance, memories, fromPeer });
    this.#isRunning = false;
    // A service that has started meanwhile would seem to occupy its own port.
    if (placement() === before) {
      this.#report = sendable(this.#own.update(outcomes, nowMs()));
      const done = order && { id: order.id, isComplete: this.#own.isComplete };
      if (done && isOwnOrder) this.#ownDone = done;
      this.#progress = { ...this.#progress, basis: digestOf(fromPeer), ...(done && !isOwnOrder && { done }) };
    }
    this.#advance(true);
  }
}
