/** Virtual time for asynchronous code. All promises settle between two events, so a run depends only on its seed. */
import { type ManagerClock, sleep } from '../../../src/postgresql/manager/clock.ts';
import { EventQueue } from '../../../src/simulator/world/queue.ts';

/** A callback that a microtask passes to nextTick runs when no microtask is left. */
const settled = (): Promise<void> => new Promise((resolve) => process.nextTick(resolve));

export class VirtualTime {
  #count = 0;
  readonly #queue = new EventQueue(() => this.#count++);
  nowMs = 0;

  after(milliseconds: number, run: () => void): () => void {
    const event = this.#queue.schedule(1000 * (this.nowMs + Math.ceil(milliseconds)), run);
    return () => {
      event.cancelled = true;
    };
  }

  /** Runs events until the condition holds, and returns false if the time is over first. */
  async until(limitMs: number, isMet: () => boolean): Promise<boolean> {
    const endMs = this.nowMs + Math.ceil(limitMs);
    await Promise.resolve();
    for (await settled(); !isMet(); await settled()) {
      const event = this.#queue.take(1000 * endMs);
      this.nowMs = event === undefined ? endMs : event.atUs / 1000;
      if (event === undefined) return false;
      event.run();
    }
    return true;
  }
}

/** The clock of a process or a boot. After `end`, its timers never fire, so the code that waits for them stops. */
export class Lifetime implements ManagerClock {
  readonly #time: VirtualTime;
  readonly #beganMs: number;
  hasEnded = false;

  constructor(time: VirtualTime) {
    this.#time = time;
    this.#beganMs = time.nowMs;
  }

  nowMs(): number {
    return this.#time.nowMs - this.#beganMs;
  }

  wallSeconds(): number {
    return 1_800_000_000 + Math.floor(this.#time.nowMs / 1000);
  }

  /** Like a timer of Node.js, it takes at least a millisecond. */
  after(milliseconds: number, run: () => void): () => void {
    return this.#time.after(Math.max(1, milliseconds), () => this.hasEnded || run());
  }

  sleep(milliseconds: number): Promise<void> {
    return sleep(this, milliseconds);
  }

  end(): void {
    this.hasEnded = true;
  }
}
