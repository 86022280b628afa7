/** Sends one unit's request while the unit runs here, and complains when it has failed for too long. */
import { requestOutageMs as outageMs } from '../../core/findings/report.ts';
import type { ServiceComplaint } from '../../core/health/report.ts';
import type { AddressedRequest, RequestFailure } from '../../core/network/client-request.ts';
import { noAnswer } from '../../io/requests/send.ts';
import type { TrialOutcome } from '../../io/requests/trial.ts';
import type { UnitSample } from '../../io/requests/unit-activity.ts';

export interface WatchParts {
  readonly nowMs: () => number;
  readonly send: (request: AddressedRequest) => Promise<RequestFailure | undefined>;
  readonly sample: (threadsMax: number) => Promise<UnitSample>;
  readonly tryWithoutClients: (request: AddressedRequest) => Promise<TrialOutcome>;
  readonly isProxyAlive: (request: AddressedRequest) => Promise<boolean>;
  readonly awaitsConfirmation: () => boolean;
}

/** It begins with a request, and ends with the next one that passes. */
interface Wait {
  readonly sinceMs: number;
  failure: RequestFailure;
  /** The part of the time that nothing excuses. */
  countedMs: number;
  judgedMs: number;
  /** The state of the trial without the unit's clients, which confirms a complaint. It is undefined without a complaint. */
  trial?: 'due' | 'running' | 'fails' | undefined;
  /** When the unit was last stopped after a complaint. */
  stoppedMs?: number | undefined;
}

export const requestIntervalMs: number = 5000;
export const troubleIntervalMs: number = 1000;
const patienceMs = { running: 15_000, restarted: 8000, starting: 120_000 } as const;
/** A busy service gets this many times as long, because only time distinguishes load from an endless loop. */
const busyFactor = 12;
/** A start within this time after such a stop is a restart. */
const restartMs = 300_000;
/** Dropped clients usually return, so their outage ends only when requests have passed for this long. */
const freeMs = 15_000;
const threadsMax = 256;
const heldCause = 'it answers only without its clients, which no restart or move would change';

export class RequestWatch {
  readonly #parts: WatchParts;
  #wait: Wait | undefined;
  /** It is undefined while no requests are sent. `heldMs` is when clients last blocked the unit, while that outage lasts. */
  #run:
    | { readonly sinceMs: number; hasPassed: boolean; sentMs: number; pending: number; heldMs?: number | undefined }
    | undefined;
  /** How long the unit last needed until its first answer. */
  #startupMs = 0;
  #sampled = { atMs: 0, cpuMs: Number.POSITIVE_INFINITY };
  #isJudging = false;
  /** It is `begun` by the unit's start, and `alive` once the unit has been seen to run without an answer. */
  #start: 'begun' | 'alive' | 'over' = 'over';

  constructor(parts: WatchParts) {
    this.#parts = parts;
  }

  /** Returns the cause of an outage. */
  failingFor(): string | undefined {
    const wait = this.#wait;
    if (this.#run?.heldMs !== undefined) return heldCause;
    return wait !== undefined && this.#parts.nowMs() - wait.sinceMs >= outageMs ? wait.failure.cause : undefined;
  }

  /** Whether a request has passed since the unit last began to run here. */
  get hasPassed(): boolean {
    return this.#run?.hasPassed === true;
  }

  /** While this is true, a failing request is no outage. */
  get isStarting(): boolean {
    const run = this.#run;
    return this.#start === 'alive' && run !== undefined && this.#parts.nowMs() - run.sinceMs < patienceMs.starting;
  }

  /** Called when the unit's start begins. A restart for an outage does not end that outage. */
  noteStart(): void {
    this.#start = this.#wait?.stoppedMs === undefined ? 'begun' : 'over';
  }

  get complaint(): ServiceComplaint | undefined {
    if (this.#wait?.trial === undefined) return undefined;
    const { failure, stoppedMs, trial } = this.#wait;
    return {
      cause: failure.cause,
      restart: stoppedMs === undefined ? 'now' : failure.kind === 'wrong' ? 'never' : 'later',
      ...(trial !== 'fails' && { isUnconfirmed: true }),
    };
  }

  /** Called while the unit runs here. Returns the time until the next call. */
  serve(request: AddressedRequest): number {
    const nowMs = this.#parts.nowMs();
    if (this.#run === undefined && this.#wait !== undefined)
      Object.assign(this.#wait, { countedMs: 0, judgedMs: nowMs, trial: undefined });
    this.#run ??= { sinceMs: nowMs, hasPassed: false, sentMs: Number.NEGATIVE_INFINITY, pending: 0 };
    const [run, earlier] = [this.#run, this.#wait];
    const judged = earlier === undefined || this.#isJudging ? undefined : this.#judge(earlier, request);
    const isUrgent = earlier !== undefined && nowMs - Math.max(earlier.sinceMs, run.sinceMs) < 60_000;
    // A TLS handshake costs several times as much as a plain request.
    const pauseMs = /^https/i.test(request.url) && earlier === undefined ? 2 * requestIntervalMs : requestIntervalMs;
    if ((isUrgent && run.pending === 0) || nowMs - run.sentMs > pauseMs - 100) void this.#send(request, judged);
    return isUrgent ? troubleIntervalMs : Math.min(requestIntervalMs, run.sentMs + pauseMs - nowMs);
  }

  /** Called when the unit's stop begins. Returns whether that stop recovers a hung service. */
  noteStop(): boolean {
    const wait = this.#wait?.trial === undefined ? undefined : this.#wait;
    if (wait !== undefined) Object.assign(wait, { trial: undefined, stoppedMs: this.#parts.nowMs() });
    this.#run = undefined;
    return wait?.failure.kind === 'silent';
  }

  /** Called while the unit does not run here, or is not managed. */
  rest(runsOnPeer: boolean): void {
    this.#run = undefined;
    const { stoppedMs = Number.NEGATIVE_INFINITY } = this.#wait ?? {};
    if (runsOnPeer || this.#parts.nowMs() - stoppedMs > restartMs) this.#wait = undefined;
  }

  async activity(): Promise<'unknown' | 'stopped' | 'blocked' | 'busy' | 'idle'> {
    const { states, cpuMs } = await this.#parts.sample(threadsMax);
    const before = this.#sampled;
    this.#sampled = { atMs: this.#parts.nowMs(), cpuMs };
    // The unit has no process, or the host has cgroup v1, where the unit may well be working.
    if (states === '') return 'unknown';
    if (states.includes('D')) return 'blocked';
    // Answering every client with an error takes some processor time too.
    const busyShare = this.#wait?.failure.kind === 'unavailable' ? 0.25 : 0.02;
    if (states.includes('R') || cpuMs - before.cpuMs > busyShare * (this.#sampled.atMs - before.atMs)) return 'busy';
    return states.includes('T') ? 'stopped' : 'idle';
  }

  /** Requests overlap, so that a lost one delays nothing, and a slow answer still counts. */
  async #send(request: AddressedRequest, judged: Promise<void> | undefined): Promise<void> {
    const { nowMs, send, sample } = this.#parts;
    const run = this.#run!;
    run.sentMs = nowMs();
    this.#wait ??= { sinceMs: run.sentMs, failure: noAnswer, countedMs: 0, judgedMs: run.sentMs };
    const wait = this.#wait;
    if (run.pending > 0) wait.failure = noAnswer;
    if (run.pending >= 8) return;
    run.pending += 1;
    // The request itself would make the unit look busy.
    await judged;
    let failure = await send(request);
    // The kernel also accepts connections for a stopped process.
    if (failure === undefined && /^tcp/i.test(request.url) && (await sample(1)).states === 'T')
      failure = { kind: 'silent', cause: 'the process is stopped by a signal' };
    run.pending -= 1;
    if (run !== this.#run) return;
    // A trial drops these requests too.
    if (failure !== undefined) wait.failure = wait.trial === 'running' ? wait.failure : failure;
    else {
      if (!run.hasPassed) this.#startupMs = Math.min(nowMs() - run.sinceMs, patienceMs.starting);
      run.hasPassed = true;
      if (nowMs() - wait.sinceMs >= outageMs) run.heldMs &&= nowMs();
      else if (nowMs() - (run.heldMs ?? 0) >= freeMs) run.heldMs = undefined;
      this.#start = 'over';
      this.#wait = undefined;
    }
  }

  async #judge(wait: Wait, request: AddressedRequest): Promise<void> {
    const run = this.#run!;
    const isWrong = wait.failure.kind === 'wrong';
    this.#isJudging = true;
    const activity = isWrong ? 'idle' : await this.activity();
    const isBackend = !isWrong && request.accepts === 'proxy' && (await this.#parts.isProxyAlive(request));
    this.#isJudging = false;
    if (wait !== this.#wait || run !== this.#run) return;
    const nowMs = this.#parts.nowMs();
    if (this.#start !== 'over')
      this.#start = isWrong || activity === 'unknown' || activity === 'stopped' ? 'over' : 'alive';
    const isBusy = activity === 'busy' || activity === 'unknown';
    // A stall of this daemon does not count against the service.
    wait.countedMs += Math.min(nowMs - wait.judgedMs, requestIntervalMs) / (isBusy ? busyFactor : 1);
    wait.judgedMs = nowMs;
    if (isBackend || activity === 'blocked') Object.assign(wait, { countedMs: 0, trial: undefined });
    const mayBeStarting = !run.hasPassed && !isWrong && activity !== 'stopped';
    const limitMs =
      wait.stoppedMs !== undefined
        ? patienceMs.restarted + (mayBeStarting ? 2 * this.#startupMs : 0)
        : patienceMs[mayBeStarting ? 'starting' : 'running'];
    if (wait.countedMs < limitMs || wait.trial === 'fails') return;
    wait.trial = 'due';
    // No client can send a signal.
    if (activity === 'stopped') [wait.trial, run.heldMs] = ['fails', undefined];
    else if (this.#parts.awaitsConfirmation()) await this.#tryWithoutClients(wait, request);
  }

  /** It runs only in place of a recovery, which would drop the same connections. */
  async #tryWithoutClients(wait: Wait, request: AddressedRequest): Promise<void> {
    const run = this.#run!;
    [this.#isJudging, wait.trial] = [true, 'running'];
    const outcome = await this.#parts.tryWithoutClients(request);
    this.#isJudging = false;
    wait.trial = run === this.#run && outcome === 'fails' ? outcome : undefined;
    run.heldMs = outcome === 'passes' ? this.#parts.nowMs() : undefined;
    if (wait !== this.#wait || run !== this.#run || outcome === 'fails') return;
    [run.hasPassed, this.#start, wait.stoppedMs] = [true, 'over', undefined];
    Object.assign(wait, { countedMs: 0, judgedMs: this.#parts.nowMs() });
  }
}
