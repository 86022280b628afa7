/**
 * Commits a CIB change five times a second during a chaos round, on either node. A change that was acknowledged on both
 * nodes must never be lost, and after each recovery both nodes must soon have the same CIB.
 */
import { waitTimeoutMs } from '../../../src/demo/lab/expect.ts';
import type { Host } from '../../../src/demo/lab/host.ts';
import type { Lab } from '../../../src/demo/lab/lab.ts';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { change, optionIn, readFrom, withOption } from '../lab/live-configuration.ts';

const everyMs = 200;
/** Each change sets its own marker, which is reused after this many changes. */
const markersKept = 50;
const lookEveryMs = 50;

export interface CommitCount {
  /** The number of commits that reached both nodes. The next fields count those on one node, and those that failed. */
  readonly both: number;
  readonly one: number;
  readonly refused: Readonly<Record<string, number>>;
  /** The longest time for which the configurations differed after a recovery. */
  readonly agreedMs: number;
  /** The violations, each as a sentence. */
  readonly troubles: readonly string[];
}

export class Committer {
  readonly #hosts: readonly Host[];
  /** The last change that was acknowledged on both nodes, by marker. */
  readonly #committed = new Map<string, number>();
  readonly #refused: Record<string, number> = {};
  readonly #troubles: string[] = [];
  #both = 0;
  #one = 0;
  #agreedMs = 0;
  #count = 0;
  #isGoing = false;
  #isPaused = false;
  #loops: readonly Promise<void>[] = [];

  constructor({ hosts }: Lab) {
    this.#hosts = hosts;
  }

  begin(): void {
    this.#isGoing = true;
    this.#loops = this.#hosts.map((host) => this.#commitOn(host));
  }

  async end(): Promise<CommitCount> {
    this.#isGoing = false;
    await Promise.all(this.#loops);
    return {
      both: this.#both,
      one: this.#one,
      refused: this.#refused,
      agreedMs: this.#agreedMs,
      troubles: this.#troubles,
    };
  }

  /** Compares the nodes' configurations after a recovery. */
  async compare(when: string): Promise<void> {
    this.#isPaused = true;
    const beganMs = performance.now();
    let texts: readonly (string | undefined)[] = [];
    do {
      texts = await Promise.all(this.#hosts.map(async (host) => (await quietly(readFrom(host)))?.text));
      if (this.#isSame(texts)) break;
      await sleep(lookEveryMs);
    } while (performance.now() - beganMs < waitTimeoutMs);
    this.#agreedMs = Math.max(this.#agreedMs, performance.now() - beganMs);
    if (!this.#isSame(texts)) this.#troubles.push(`${when}: the nodes stay with different configurations`);
    for (const text of texts)
      for (const [name, value] of this.#committed)
        if (text !== undefined && optionIn(text, name) < value)
          this.#troubles.push(`${when}: change ${value} was committed on both nodes, and is lost`);
    this.#isPaused = false;
  }

  /** Compares CIBs without their status sections, which differ by node. */
  #isSame(texts: readonly (string | undefined)[]): boolean {
    const [one, other] = texts.map((text) => text?.replace(/<status[\s\S]*/, '').replace(/^<cib[^>]*>/, ''));
    return one !== undefined && one === other;
  }

  async #commitOn(host: Host): Promise<void> {
    while (this.#isGoing) {
      const beganMs = performance.now();
      if (!this.#isPaused && host.running) await this.#commit(host);
      const leftMs = everyMs * this.#hosts.length - (performance.now() - beganMs);
      await sleep(Math.max(10, leftMs));
    }
  }

  async #commit(host: Host): Promise<void> {
    this.#count += 1;
    const value = this.#count;
    const name = `mark${value % markersKept}`;
    const answer = (await quietly(change(host, withOption(name, value)))) ?? 'no answer';
    if (answer === 'committed') {
      this.#both += 1;
      this.#committed.set(name, Math.max(value, this.#committed.get(name) ?? 0));
    } else if (answer === 'here') this.#one += 1;
    else this.#refused[answer] = (this.#refused[answer] ?? 0) + 1;
  }
}

/** Ignores errors, because the machine may lose power during the request. */
async function quietly<Answer>(asked: Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await asked;
  } catch {
    return undefined;
  }
}
