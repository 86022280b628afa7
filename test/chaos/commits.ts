/**
 * Somebody who changes the configuration five times a second, on either node, whatever happens to them. What he is told to be on both is
 * never lost; and when the pair is whole, both soon go by the same again.
 */
import { waitTimeoutMs } from '../lab/expect.ts';
import type { Host } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { change, optionIn, readFrom, withOption } from '../lab/live-configuration.ts';
import { sleep } from '../lab/machine.ts';

const everyMs = 200;
/** Each change leaves a mark of its own, until the one after so many takes its place. */
const marksKept = 50;
const lookEveryMs = 50;

export interface CommitCount {
  /** On both nodes, on one only, and refused or without an answer. */
  readonly both: number;
  readonly one: number;
  readonly refused: Readonly<Record<string, number>>;
  /** How long the nodes had different configurations at most, once the pair was whole. */
  readonly agreedMs: number;
  /** Each a sentence. */
  readonly troubles: readonly string[];
}

export class Committer {
  readonly #hosts: readonly Host[];
  /** By the name of the mark: the last change that was said to be on both nodes. */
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

  /** The pair is whole. */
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

  /** But for the status, which is of the node that is asked. */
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
    const name = `mark${value % marksKept}`;
    const answer = (await quietly(change(host, withOption(name, value)))) ?? 'no answer';
    if (answer === 'committed') {
      this.#both += 1;
      this.#committed.set(name, Math.max(value, this.#committed.get(name) ?? 0));
    } else if (answer === 'here') this.#one += 1;
    else this.#refused[answer] = (this.#refused[answer] ?? 0) + 1;
  }
}

/** The machine may lose its power in the middle. */
async function quietly<Answer>(asked: Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await asked;
  } catch {
    return undefined;
  }
}
