/**
 * Keeps the queue of writes to a slow disk bounded. For each file, at most one write is in progress and one waits. A
 * newer content replaces the waiting one, because each write has the file's complete content, and the callbacks of both
 * get the newer write's result. `records.ts` uses it for the state directory.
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
  /** Has an entry for each file that is being written. The value is the write that follows, if there is one. */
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
