/**
 * Gives both hosts the time of each timer's last finished run. systemd keeps that time on each host, so after a move it
 * would repeat a finished run, or would not know of a missed one. No start or stop waits for this.
 */
import { type JsonParser, jsonParser } from '../../core/base/json.ts';
import { crmResource } from '../../core/config/crm-configuration.ts';
import type { NodeState } from '../../core/node/state.ts';
import type { TimerStamps } from '../../io/files/timer-stamps.ts';
import type { Operation } from '../../ports/agents.ts';
import type { Log } from '../../ports/log.ts';
import type { Activity } from '../activity.ts';
import type { ServicePrograms } from '../requests/programs.ts';
import { servicesOf, unitOf } from '../requests/services.ts';

export interface TimerRunsParts {
  readonly node: () => NodeState;
  readonly stamps: TimerStamps;
  readonly programs: Pick<ServicePrograms, 'property'>;
  /** Sets a private attribute. */
  readonly publish: (name: string, value: string) => void;
  readonly activity: Pick<Activity, 'follow'>;
  /** The time of day, as in the stamps. */
  readonly wallMs: () => number;
  readonly log: Log;
}

interface Timer {
  readonly unit: string;
  /** The stamp of the last finished run on either host. */
  finishedMs?: number;
  /** The stamp of the last run that was seen under way, and of one that still was when a stop began. */
  runningMs?: number;
  stoppedMs?: number;
  /** The stamp of a run that the cluster has stopped. */
  interruptedMs?: number;
  /** The peer's last value that this node has dealt with. */
  offeredMs?: number;
  isAdopting?: boolean;
  hasFailed?: boolean;
  /** The number of polls since the present run was first seen. */
  polls: number;
}

const attribute = '#host-timers';
const pollMs = 1000;
/** Each question to systemd starts a process, so a long run is asked about less often. */
const longRun = { afterPolls: 30, every: 5 } as const;
const timersMax = 32;

const parseRuns: JsonParser<Record<string, number>> = jsonParser({
  type: 'object',
  additionalProperties: { type: 'integer', minimum: 0 },
});

export class TimerRuns {
  readonly #parts: TimerRunsParts;
  #timers: readonly Timer[] = [];
  #peerText: string | undefined;
  /** It outlasts the peer's attribute, which ends when the peer leaves. */
  #peerRuns: Record<string, number> = {};
  #isPolling = false;
  #stop: (() => void) | undefined;

  constructor(parts: TimerRunsParts) {
    this.#parts = parts;
  }

  /** Called once the node has booted. */
  begin(): void {
    const run = (): number | undefined => {
      this.#follow();
      if (!this.#isPolling) void this.#poll();
      return this.#timers.length === 0 ? undefined : pollMs;
    };
    this.#stop = this.#parts.activity.follow({ intervalMs: pollMs, run });
  }

  close(): void {
    this.#stop?.();
    this.#stop = undefined;
  }

  /** In a move, the start here follows the peer's last value within a fraction of a second. */
  afterStep(): void {
    const text = this.#parts.node().attributes.peerHidden.get(attribute);
    if (text === undefined || text === this.#peerText) return;
    this.#peerText = text;
    const runs = parseRuns(text);
    if (runs.ok) this.#peerRuns = runs.value;
    this.#follow();
  }

  /** A stop also ends the timer's job, so this is the last chance to learn whether that has finished. */
  beforeOperation({ action, resource, isDeleted }: Operation): void {
    const unit = action === 'start' || action === 'stop' ? unitOf(resource) : undefined;
    if (unit?.endsWith('.timer') !== true) return;
    this.#follow();
    const timer = this.#timers.find((one) => one.unit === unit);
    if (timer !== undefined && action === 'stop' && !isDeleted) void this.#observe(timer, true);
  }

  /** A clone runs its job on each host, so each keeps its own time. */
  #follow(): void {
    const node = this.#parts.node();
    this.#timers = servicesOf(node)
      .filter(({ unit, group }) => unit?.endsWith('.timer') && !crmResource(node.options.crm, group.key)?.isShared)
      .slice(0, timersMax)
      .map(({ unit = '' }) => this.#timers.find((one) => one.unit === unit) ?? { unit, polls: 0 });
    for (const timer of this.#timers) void this.#adopt(timer);
  }

  async #poll(): Promise<void> {
    this.#isPolling = true;
    for (const timer of this.#timers) if (!timer.isAdopting) await this.#observe(timer, false);
    this.#isPolling = false;
  }

  async #observe(timer: Timer, isStopping: boolean): Promise<void> {
    const { stamps, programs } = this.#parts;
    const { unit, finishedMs } = timer;
    const stampMs = await stamps.read(unit);
    if (stampMs === undefined || stampMs === finishedMs) return;
    timer.polls += 1;
    if (isStopping && stampMs === timer.runningMs) timer.stoppedMs = stampMs;
    if (!isStopping && timer.polls > longRun.afterPolls && timer.polls % longRun.every !== 0) return;
    // systemd writes the stamp when the job starts. The timer is then `running` until the job has ended.
    const state = await programs.property(unit, 'SubState');
    if (state === undefined || timer.finishedMs !== finishedMs || stampMs === timer.interruptedMs) return;
    // The stop may be faster than the question.
    const isCutShort = state === 'dead' && stampMs === timer.stoppedMs;
    if (state !== 'running' && !isCutShort) return this.#record(timer, stampMs);
    timer.runningMs = stampMs;
    if (!isStopping && !isCutShort) return;
    timer.interruptedMs = stampMs;
    // The next start then repeats the run, also if it is on this host.
    if (finishedMs !== undefined) await this.#write(timer, finishedMs);
  }

  async #adopt(timer: Timer): Promise<void> {
    const offeredMs = this.#peerRuns[timer.unit];
    if (offeredMs === undefined || offeredMs === timer.offeredMs || timer.isAdopting) return;
    timer.isAdopting = true;
    const ownMs = await this.#parts.stamps.read(timer.unit);
    // systemd ignores a stamp in the future, which a wrong clock has left.
    const isBetter = ownMs === undefined || offeredMs > ownMs || (ownMs > this.#parts.wallMs() && offeredMs < ownMs);
    const isDone = !isBetter || (await this.#write(timer, offeredMs));
    timer.isAdopting = false;
    if (!isDone) return;
    timer.offeredMs = offeredMs;
    if (isBetter) this.#record(timer, offeredMs);
    await this.#adopt(timer);
  }

  async #write(timer: Timer, timeMs: number): Promise<boolean> {
    const { stamps, log } = this.#parts;
    try {
      await stamps.write(timer.unit, timeMs);
      timer.hasFailed = false;
    } catch (error) {
      const fields = { unit: timer.unit, reason: (error as Error).message };
      if (!timer.hasFailed) log.write('warning', { code: 'timer-run-not-stored', fields });
      timer.hasFailed = true;
    }
    return !timer.hasFailed;
  }

  #record(timer: Timer, finishedMs: number): void {
    Object.assign(timer, { finishedMs, polls: 0 });
    const runs = Object.fromEntries(this.#timers.map((one) => [one.unit, one.finishedMs]));
    if (this.#stop !== undefined) this.#parts.publish(attribute, JSON.stringify(runs));
  }
}
