/**
 * Sends one unit's request while the unit runs here, and decides on its recovery: first a restart, and then a move
 * (docs/reference/requests.md).
 */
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
  readonly isHostSick: () => boolean;
  /** These are false if that recovery could leave the unit stopped on both nodes. */
  readonly mayRestart: () => boolean;
  readonly mayMove: () => boolean;
}

/** What a node that has given the unit up knows of the request on its peer. */
export type PeerView =
  | { readonly kind: 'absent' | 'passing' }
  | { readonly kind: 'failing' | 'givenUp'; readonly cause: string };

/** It begins with a request, and ends with the next one that passes. */
interface Wait {
  readonly sinceMs: number;
  failure: RequestFailure;
  /** The part of the time that nothing excuses. */
  countedMs: number;
  judgedMs: number;
  /** The state of the last trial without the unit's clients. */
  trial?: TrialOutcome | 'running';
  restart?: { readonly atMs: number; isDone: boolean } | undefined;
}

export const requestIntervalMs: number = 5000;
export const troubleIntervalMs: number = 1000;
const outageMs = 9000;
const patienceMs = { running: 15_000, restarted: 8000, starting: 120_000 } as const;
/** A busy service gets this many times as long, because only time distinguishes load from an endless loop. */
const busyFactor = 12;
/** A restart needs a monitor of the unit, which may be rare or missing. */
const restartWaitMs = 20_000;
const restartPauseMs = 300_000;
/** If the request fails on both nodes, the other one may have been repaired meanwhile. */
const retryPauseMs = { first: 600_000, last: 86_400_000 } as const;
const threadsMax = 256;
const heldCause = 'it answers only without its clients, which no restart or move would change';

export class RequestWatch {
  readonly #parts: WatchParts;
  #wait: Wait | undefined;
  /** It is undefined while no requests are sent. */
  #run: { readonly sinceMs: number; hasPassed: boolean; sentMs: number; pending: number } | undefined;
  /** How long the unit last needed until its first answer. */
  #startupMs = 0;
  #givenUp: { readonly cause: string; readonly atMs: number; isShared: boolean; hasPeerPassed?: true } | undefined;
  #sampled = { atMs: 0, cpuMs: Number.POSITIVE_INFINITY };
  #isJudging = false;
  /** It is `begun` by the unit's start, and `alive` once the unit has been seen to run without an answer. */
  #start: 'begun' | 'alive' | 'over' = 'over';
  #retryPauseMs: number = retryPauseMs.first;

  constructor(parts: WatchParts) {
    this.#parts = parts;
  }

  /** Returns the cause if no request has passed for so long. By default, that is an outage. */
  failingFor(durationMs: number = outageMs): string | undefined {
    const [wait, nowMs] = [this.#wait, this.#parts.nowMs()];
    if (wait === undefined || nowMs - wait.sinceMs < durationMs) return undefined;
    return wait.trial === 'passes' ? heldCause : wait.failure.cause;
  }

  /** While this is true, a failing request is no outage. */
  get isStarting(): boolean {
    const run = this.#run;
    return this.#start === 'alive' && run !== undefined && this.#parts.nowMs() - run.sinceMs < patienceMs.starting;
  }

  /** Called when the unit's start begins. A restart for an outage does not end that outage. */
  noteStart(): void {
    this.#start = this.#wait?.restart === undefined ? 'begun' : 'over';
  }

  get wantsRestart(): boolean {
    const restart = this.#wait?.restart;
    return restart?.isDone === false && this.#parts.nowMs() - restart.atMs < restartWaitMs;
  }

  /** Why the unit should run on the peer. It `isShared` if the peer has failed in the same way. */
  get givenUp(): { readonly cause: string; readonly isShared: boolean } | undefined {
    return this.#givenUp;
  }

  cleanup(): void {
    this.#givenUp = undefined;
  }

  /** Called while the unit runs here. Returns the time until the next call. */
  serve(request: AddressedRequest): number {
    const nowMs = this.#parts.nowMs();
    if (this.#run === undefined && this.#wait !== undefined)
      Object.assign(this.#wait, { countedMs: 0, judgedMs: nowMs });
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
    const isRecovery = this.wantsRestart || this.#givenUp !== undefined;
    const isHung = isRecovery && this.#wait?.failure.kind === 'silent';
    if (this.#wait?.restart !== undefined) this.#wait.restart.isDone = true;
    this.#run = undefined;
    return isHung;
  }

  /** Called while the unit does not run here, or is not managed. */
  rest(peer: PeerView): void {
    const nowMs = this.#parts.nowMs();
    this.#run = undefined;
    const restart = this.#wait?.restart;
    if (peer.kind !== 'absent' || restart === undefined || nowMs - restart.atMs > restartPauseMs)
      this.#wait = undefined;
    const givenUp = this.#givenUp;
    if (givenUp === undefined || peer.kind === 'absent') return;
    if (peer.kind === 'passing') givenUp.hasPeerPassed = true;
    const { hasPeerPassed } = givenUp;
    if ('cause' in peer && !hasPeerPassed && (peer.cause === givenUp.cause || peer.kind === 'givenUp'))
      givenUp.isShared = true;
    // A common cause has ended, or the peer has a new failure, for which this node gets one more try.
    if (hasPeerPassed && (givenUp.isShared || peer.kind === 'givenUp')) this.#givenUp = undefined;
    if (peer.kind === 'passing') this.#retryPauseMs = retryPauseMs.first;
    if (peer.kind !== 'givenUp' || nowMs - givenUp.atMs < this.#retryPauseMs) return;
    this.#givenUp = undefined;
    this.#retryPauseMs = Math.min(2 * this.#retryPauseMs, retryPauseMs.last);
  }

  /** What this node reports to a peer that has given the unit up. */
  get view(): PeerView {
    const cause = this.failingFor(troubleIntervalMs);
    if (cause !== undefined) return { kind: this.#givenUp === undefined ? 'failing' : 'givenUp', cause };
    return { kind: this.#run?.hasPassed ? 'passing' : 'absent' };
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
      this.#start = 'over';
      this.#retryPauseMs = retryPauseMs.first;
      this.#wait = this.#givenUp = undefined;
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
    if (isBackend || activity === 'blocked' || this.#parts.isHostSick()) wait.countedMs = 0;
    const mayBeStarting = !run.hasPassed && !isWrong && activity !== 'stopped';
    const limitMs = wait.restart?.isDone
      ? patienceMs.restarted + (mayBeStarting ? 2 * this.#startupMs : 0)
      : patienceMs[mayBeStarting ? 'starting' : 'running'];
    if (wait.countedMs < limitMs || this.wantsRestart) return;
    const isDue = wait.restart === undefined || (!isWrong && nowMs - wait.restart.atMs > restartPauseMs);
    const restarts = isDue && this.#parts.mayRestart();
    const isNewRecovery = restarts || (this.#givenUp === undefined && this.#parts.mayMove());
    // No client can send a signal.
    if (isNewRecovery && activity !== 'stopped' && !(await this.#failsWithoutClients(wait, request))) return;
    const atMs = this.#parts.nowMs();
    if (restarts) wait.restart = { atMs, isDone: false };
    else this.#givenUp = this.#parts.mayMove() ? { cause: wait.failure.cause, atMs, isShared: false } : undefined;
  }

  /** It runs only in place of a recovery, which would drop the same connections. */
  async #failsWithoutClients(wait: Wait, request: AddressedRequest): Promise<boolean> {
    const run = this.#run!;
    [this.#isJudging, wait.trial] = [true, 'running'];
    wait.trial = await this.#parts.tryWithoutClients(request);
    this.#isJudging = false;
    if (wait !== this.#wait || run !== this.#run) return false;
    if (wait.trial === 'fails') return true;
    [run.hasPassed, this.#start, wait.restart] = [true, 'over', undefined];
    Object.assign(wait, { countedMs: 0, judgedMs: this.#parts.nowMs() });
    return false;
  }
}
