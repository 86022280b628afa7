/**
 * A pessimistic model of a file system, for crash tests in the simulator. File content is durable only after its fsync,
 * and a created, renamed or removed name only after the fsync of its directory. At a power loss, any part of the
 * unsynced changes may survive.
 */
import { dirname } from 'node:path';
import type { Draw } from './draw.ts';

/**
 * The unit in which content reaches the disk. It is tiny because most of Pairbeat's files would fit into one real page.
 */
export const pageBytes = 32;

/** The content of one file: what a reader sees now (`seen`), and what survives a power loss for certain (`sure`). */
interface Content {
  seen: Uint8Array;
  sure: Uint8Array;
}

export type Backup = ReadonlyMap<string, Uint8Array>;

type Names = Map<string, Content>;
type NameChange = (names: Names) => void;

export class DiskModel {
  #names: Names = new Map();
  #sureNames: Names = new Map();
  /** The unsynced changes of names, in order, each with the directory whose fsync makes it durable. */
  #unsure: { readonly directory: string; readonly change: NameChange }[] = [];

  /** Returns at most one byte more than the limit, so that the caller can detect a file that is too large. */
  read(path: string, limitBytes: number): Uint8Array | undefined {
    return this.#names.get(path)?.seen.slice(0, limitBytes + 1);
  }

  /** Creates or replaces a file, without syncing it. */
  write(path: string, bytes: Uint8Array): void {
    let content = this.#names.get(path);
    if (content === undefined) {
      const created: Content = { seen: new Uint8Array(), sure: new Uint8Array() };

      this.#changeNames(path, (names) => names.set(path, created));
      content = created;
    }
    content.seen = bytes.slice();
  }

  sync(path: string): void {
    const content = this.#names.get(path);
    if (content !== undefined) content.sure = content.seen;
  }

  /**
   * Simulates a failed fsync. Readers still see the new content, but the kernel marks it clean and never writes the
   * rest.
   */
  loseUnsynced(path: string, draw: Draw): void {
    const content = this.#names.get(path);
    if (content !== undefined) content.sure = afterPowerLoss(content, draw);
  }

  /** Renames a file atomically, so that it always has exactly one of the two names. */
  rename(from: string, to: string): void {
    const content = this.#names.get(from);
    if (content === undefined) throw fileError('ENOENT');
    this.#changeNames(to, (names) => {
      names.delete(from);
      names.set(to, content);
    });
  }

  remove(path: string): void {
    if (this.#names.has(path)) this.#changeNames(path, (names) => names.delete(path));
  }

  syncDirectory(directory: string): void {
    for (const { change } of this.#unsure.filter((each) => each.directory === directory)) change(this.#sureNames);
    this.#unsure = this.#unsure.filter((each) => each.directory !== directory);
  }

  /** Returns the content that a reader sees, without a copy. The caller must not change it. */
  seen(path: string): Uint8Array | undefined {
    return this.#names.get(path)?.seen;
  }

  /** Returns the content that would survive a power loss for certain. */
  sure(path: string): Uint8Array | undefined {
    return this.#sureNames.get(path)?.sure;
  }

  /** Whether a power loss now could lose data. */
  get isUnsure(): boolean {
    return this.#unsure.length > 0 || [...this.#names.values()].some(({ seen, sure }) => seen !== sure);
  }

  powerLost(draw: Draw): void {
    for (const { change } of this.#unsure) if (draw.chance(0.5)) change(this.#sureNames);
    this.#unsure = [];
    for (const content of new Set(this.#sureNames.values())) {
      if (content.seen !== content.sure) content.sure = afterPowerLoss(content, draw);
      content.seen = content.sure;
    }
    this.#names = new Map(this.#sureNames);
  }

  /** Returns a backup of all files. */
  copy(): Backup {
    return new Map([...this.#names].map(([path, { seen }]) => [path, seen]));
  }

  /** Replaces all files with a backup. */
  restore(backup: Backup): void {
    this.#unsure = [];
    this.#names = new Map([...backup].map(([path, bytes]) => [path, { seen: bytes, sure: bytes }]));
    this.#sureNames = new Map(this.#names);
  }

  /** Flips one bit of a file. Returns `false` if the file is missing or empty. */
  corrupt(path: string, draw: Draw): boolean {
    const content = this.#names.get(path);
    if (content === undefined || content.seen.length === 0) return false;
    const bit = draw.between(0, content.seen.length * 8 - 1);
    const corrupted = content.seen.slice();
    corrupted[bit >> 3] = corrupted[bit >> 3]! ^ (1 << (bit & 7));
    content.seen = content.sure = corrupted;
    return true;
  }

  /** Applies a change of names for readers at once, and queues it until its directory is synced. */
  #changeNames(path: string, change: NameChange): void {
    change(this.#names);
    this.#unsure.push({ directory: dirname(path), change });
  }
}

export function fileError(code: string): Error {
  return Object.assign(new Error(`${code}: simulated`), { code });
}

/**
 * Returns a possible content after a power loss: the old one, the new one, a truncated one, or a mix of pages.
 * Unwritten pages read as zeros.
 */
function afterPowerLoss({ seen, sure }: Content, draw: Draw): Uint8Array {
  switch (draw.between(0, 3)) {
    case 0:
      return sure;
    case 1:
      return seen;
    case 2:
      return seen.slice(0, draw.between(0, seen.length));
    default: {
      const mixed = new Uint8Array(seen.length);
      for (let at = 0; at < mixed.length; at += pageBytes)
        mixed.set((draw.chance(0.5) ? seen : sure).subarray(at, Math.min(at + pageBytes, mixed.length)), at);
      return mixed;
    }
  }
}
