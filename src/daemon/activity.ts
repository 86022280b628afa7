/**
 * Schedules the work that only follows the node's state, such as the verdict for alerts. That work is too slow to run
 * after every step of the core, and pointless while nothing happens. So it runs at its interval for a while after each
 * change, and then only when time alone can change its result (docs/internals/real-time.md).
 */
import type { Engine } from '../core/engine.ts';

export interface Follower {
  /** The shortest time between two runs, and the longest from a change to the next run. */
  readonly intervalMs: number;
  /** Returns the time after which it must run again even without a change, if there is one. */
  readonly run: () => number | undefined;
}

/**
 * Followers keep running for this long after a change. That covers their grace periods, and the consequences that
 * arrive without a step of the core.
 */
export const activeMs = 6000;
/** The limit of `setTimeout` is 24 days. */
const longestDelayMs = 86_400_000;

interface Schedule extends Follower {
  timer: NodeJS.Timeout | undefined;
  /** The number of runs that are still owed to the last change. */
  runsLeft: number;
}

export class Activity {
  readonly #schedules = new Set<Schedule>();
  #idle: Engine['node']['idle'];
  #steppedUs = 0;
  #witnessProblem: unknown;
  #keys: unknown;

  /** Begins as if something had just changed. Returns the function that ends it. */
  follow(follower: Follower): () => void {
    const schedule: Schedule = { ...follower, timer: undefined, runsLeft: 0 };
    this.#schedules.add(schedule);
    this.#wake(schedule);
    return () => {
      clearTimeout(schedule.timer);
      this.#schedules.delete(schedule);
    };
  }

  /** Reports a change outside the core. */
  noteChange(): void {
    for (const schedule of this.#schedules) this.#wake(schedule);
  }

  /**
   * Called after each step of the core. Returns whether the step may have changed anything but timestamps. As long as
   * `node.idle` is the same object, every event has taken the fast path of `core/node/idle.ts`.
   */
  afterStep({ node, lease, transport }: Engine): boolean {
    const hasNodeChanged = node.idle !== this.#idle || (node.idle === undefined && node.nowUs !== this.#steppedUs);
    const { authentication } = transport;
    if (!hasNodeChanged && lease.witness.problem === this.#witnessProblem && authentication === this.#keys)
      return false;
    this.#keys = authentication;
    this.#idle = node.idle;
    this.#steppedUs = node.nowUs;
    this.#witnessProblem = lease.witness.problem;
    this.noteChange();
    return true;
  }

  #wake(schedule: Schedule): void {
    if (schedule.runsLeft === 0) this.#setTimer(schedule, schedule.intervalMs);
    schedule.runsLeft = Math.ceil(activeMs / schedule.intervalMs);
  }

  #run(schedule: Schedule): void {
    const neededInMs = schedule.run();
    if (!this.#schedules.has(schedule)) return;
    schedule.runsLeft = Math.max(0, schedule.runsLeft - 1);
    const delayMs = schedule.runsLeft > 0 ? schedule.intervalMs : neededInMs;
    if (delayMs !== undefined) this.#setTimer(schedule, Math.max(schedule.intervalMs, delayMs));
  }

  #setTimer(schedule: Schedule, delayMs: number): void {
    clearTimeout(schedule.timer);
    schedule.timer = setTimeout(() => this.#run(schedule), Math.min(delayMs, longestDelayMs)).unref();
  }
}
