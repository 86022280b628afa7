/**
 * Orders the queries of `query.sock`. They run one at a time, and the planner reads the daemon's messages between any
 * two, so a plan waits for one query at most. Root's come first, because resource agents wait for them.
 *
 * The planner runs at nice -20, so a flood of queries would take a core away from the services. After a burst, the queue
 * therefore pauses for as long as the queries have used the processor.
 */
import type { Socket } from 'node:net';
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises';
import { encodeQueryReply, type QueryReply } from '../protocol/query-messages.ts';

type Client = Pick<Socket, 'end' | 'destroy'>;

interface WaitingQuery {
  readonly client: Client;
  readonly isRoot: boolean;
  readonly run: () => Promise<QueryReply | undefined>;
}

export interface QueueClock {
  nowMs(): number;
  /** Returns the CPU time of this process. */
  cpuMs(): number;
  /** Lets the event loop run, also if `delayMs` is not positive. */
  pause(delayMs: number): Promise<void>;
}

const realClock: QueueClock = {
  nowMs: () => performance.now(),
  cpuMs() {
    const { user, system } = process.cpuUsage();
    return (user + system) / 1000;
  },
  pause: (delayMs) => (delayMs > 0 ? sleep(delayMs) : nextTurn()),
};

/** The share of a core that queries may use, and by how much time they may run ahead of it. */
const share = 0.5;
const burstMs = 500;

export class QueryQueue {
  readonly #clock: QueueClock;
  #waiting: WaitingQuery[] = [];
  #isRunning = false;
  /** The time at which the queries so far will have used no more than their share. */
  #evenAtMs = 0;

  /** Only tests pass `clock`. */
  constructor(clock = realClock) {
    this.#clock = clock;
  }

  add(client: Client, isRoot: boolean, run: WaitingQuery['run']): void {
    this.#waiting.push({ client, isRoot, run });
    if (!this.#isRunning) void this.#runAll();
  }

  remove(client: Client): void {
    this.#waiting = this.#waiting.filter((query) => query.client !== client);
  }

  async #runAll(): Promise<void> {
    const { nowMs, cpuMs, pause } = this.#clock;
    this.#isRunning = true;
    while (this.#waiting.length > 0) {
      const { client, run } = this.#waiting.find(({ isRoot }) => isRoot) ?? this.#waiting[0]!;
      this.remove(client);
      const [startMs, cpuBeforeMs] = [nowMs(), cpuMs()];
      // A fault in a command must not end the planner. The full program will meet it too, and report it.
      const reply = await run().catch(() => undefined);
      if (reply === undefined) client.destroy();
      else client.end(encodeQueryReply(reply));
      this.#evenAtMs = Math.max(this.#evenAtMs, startMs) + (cpuMs() - cpuBeforeMs) / share;
      await pause(this.#evenAtMs - burstMs - nowMs());
    }
    this.#isRunning = false;
  }
}
