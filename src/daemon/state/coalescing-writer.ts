/**
 * Keeps the queue before a slow disk bounded: of each file at most one write is under way and one waits, the newest. A
 * newer content says all that an older one said, so whoever waits for the older one is told how the newer one went.
 */
import type { Result } from '../../core/base/result.ts';

type Done = (result: Result<void>) => void;
type StartWrite = (name: string, bytes: Uint8Array, done: Done) => void;

interface Waiting {
  bytes: Uint8Array;
  readonly callbacks: Done[];
}

export class CoalescingWriter {
  readonly #start: StartWrite;
  /** By name, while a write of it is under way: what comes after it. */
  readonly #nextWrites = new Map<string, Waiting | undefined>();

  constructor(start: StartWrite) {
    this.#start = start;
  }

  write(name: string, bytes: Uint8Array, done: Done): void {
    if (!this.#nextWrites.has(name)) return this.#begin(name, { bytes, callbacks: [done] });
    const waiting = this.#nextWrites.get(name);
    if (waiting === undefined) this.#nextWrites.set(name, { bytes, callbacks: [done] });
    else {
      waiting.bytes = bytes;
      waiting.callbacks.push(done);
    }
  }

  #begin(name: string, { bytes, callbacks }: Waiting): void {
    this.#nextWrites.set(name, undefined);
    this.#start(name, bytes, (result) => {
      const next = this.#nextWrites.get(name);
      this.#nextWrites.delete(name);
      if (next !== undefined) this.#begin(name, next);
      for (const callback of callbacks) callback(result);
    });
  }
}
