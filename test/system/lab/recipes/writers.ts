/**
 * Database clients that write numbers continuously, one connection per batch, and record which were acknowledged. Each
 * has a timeout, because a dead server never answers.
 */
import { closeSync, existsSync, openSync, readSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../../../src/demo/lab/expect.ts';
import type { Machine } from '../../../../src/demo/lab/machine.ts';

/** The timeout for a database move, in which the agent makes hundreds of calls one after the other. */
export const databaseTimeoutMs = 600_000;

const batch = 20;
const clients = 3;
/** The distance between the number ranges of two clients. */
const apart = 100_000_000;

/**
 * The client's shell loop. Each output line has a time, and an acknowledged number or `-`. The time is that of the
 * reply, because a batch that a crash interrupts ends only with its timeout.
 */
const loop = (write: string): string => `
number=$2
note() {
  read -r seconds rest < /proc/uptime
  echo "$seconds $1"
}
while :; do
  numbers=$(seq "$number" $((number + ${batch} - 1)))
  number=$((number + ${batch}))
  (${write}) | {
    count=0
    while read -r answered; do
      for one in $answered; do
        note "$one"
        count=$((count + 1))
      done
    done
    [ "$count" = ${batch} ] || note -
  } >> "$1"
  sleep 0.2
done`;

interface Reply {
  readonly atS: number;
  /** The acknowledged number. It is absent if a batch was not completely acknowledged. */
  readonly number?: string;
}

export interface Stall {
  readonly seconds: number;
  readonly errors: number;
}

export class Writers {
  readonly #notes: readonly Notes[];

  private constructor(notes: readonly Notes[]) {
    this.#notes = notes;
  }

  /** Starts the clients. `write` is shell code that writes `$numbers` and prints each acknowledged one. */
  static async open(machine: Machine, name: string, write: string): Promise<Writers> {
    const files = Array.from({ length: clients }, (_, index) => join(machine.storage, `${name}-${index + 1}`));
    for (const [index, file] of files.entries())
      await machine.spawn(['sh', '-c', loop(write), 'writer', file, String((index + 1) * apart)]);
    const writers = new Writers(files.map((file) => new Notes(file)));
    await writers.goOn();
    return writers;
  }

  acknowledged(): string[] {
    return this.#replies().flatMap(({ number }) => number ?? []);
  }

  /** Waits until further writes are acknowledged. */
  async goOn(): Promise<void> {
    const before = this.acknowledged().length;
    await eventually(
      'writes are acknowledged',
      () => this.acknowledged().length,
      (count) => count > before + clients * batch,
      databaseTimeoutMs,
    );
  }

  /**
   * Returns the longest time without an acknowledged write that ended after `atUs`, and the number of failures since.
   */
  stallSince(atUs: number): Stall {
    const atS = atUs / 1e6;
    const all = this.#replies();
    const since = all.filter((reply) => reply.atS >= atS);
    const written = (replies: readonly Reply[]): number[] =>
      replies.flatMap((reply) => (reply.number === undefined ? [] : [reply.atS]));
    const times = written(since).toSorted((one, two) => one - two);
    let last = written(all).reduce((latest, time) => (time < atS ? Math.max(latest, time) : latest), 0);
    let seconds = 0;
    for (const time of times) {
      seconds = Math.max(seconds, time - last);
      last = time;
    }
    return { seconds, errors: since.filter(({ number }) => number === undefined).length };
  }

  #replies(): Reply[] {
    return this.#notes.flatMap((notes) => notes.read());
  }
}

/** The output of one client so far. Each line is parsed once. */
class Notes {
  readonly #file: string;
  readonly #replies: Reply[] = [];
  readonly #buffer = Buffer.alloc(1 << 20);
  #offset = 0;

  constructor(file: string) {
    this.#file = file;
  }

  read(): readonly Reply[] {
    if (!existsSync(this.#file)) return this.#replies;
    const fd = openSync(this.#file, 'r');
    const size = readSync(fd, this.#buffer, 0, this.#buffer.length, this.#offset);
    closeSync(fd);
    const whole = this.#buffer.subarray(0, size).lastIndexOf(10) + 1;
    this.#offset += whole;
    for (const line of this.#buffer.toString('latin1', 0, whole).split('\n').slice(0, -1)) {
      const [seconds, number = '-'] = line.split(' ');
      this.#replies.push({ atS: Number(seconds), ...(number === '-' ? {} : { number }) });
    }
    return this.#replies;
  }
}

export function told(stalls: readonly Stall[]): string {
  const seconds = stalls.map((stall) => stall.seconds).toSorted((one, other) => one - other);
  const errors = stalls.reduce((sum, stall) => sum + stall.errors, 0);
  const [median, least, most] = [Math.floor(seconds.length / 2), 0, -1].map((at) => (seconds.at(at) ?? 0).toFixed(1));
  return `${stalls.length} times, no write for ${median} s (median), ${least} s at least, ${most} s at most, ${errors} errors`;
}
