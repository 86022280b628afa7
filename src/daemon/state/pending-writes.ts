/** Follows the writes to the state directory, so that the answer to a command can wait for them. The core never waits. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import { type Result, success } from '../../core/base/result.ts';
import type { Disk } from '../../ports/disk.ts';

export class PendingWrites {
  readonly #latest = new Map<string, Promise<Result<void>>>();

  note(name: string, write: Promise<Result<void>>): Promise<Result<void>> {
    this.#latest.set(name, write);
    return write;
  }

  watching(disk: Disk): Disk {
    return { ...disk, write: (name, bytes) => this.note(name, disk.write(name, bytes)) };
  }

  /** Resolves when the present content of these files is on the disk, or with the reason why one of them is not. */
  async stored(names: readonly string[]): Promise<Result<void>> {
    const latest = async (): Promise<(Result<void> | undefined)[]> => {
      await nextTurn();
      return Promise.all(names.map((name) => this.#latest.get(name)));
    };
    // The present content may be queued behind a write of an older one, and is passed to the disk only after that.
    await latest();
    return (await latest()).find((result) => result?.ok === false) ?? success(undefined);
  }
}
