/** A group of fanotify(7), which reports what any process does with the files of whole file systems. */
import { closeSync, constants, readSync } from 'node:fs';
import { endianness } from 'node:os';
import { orElse } from '../io/health/kernel-files.ts';
import { call } from './sandbox/calls.ts';

export const fileActions = { modify: 2, closeWrite: 8, open: 0x20 } as const;

export interface FileEvent {
  /** The kernel has opened the file for reading. */
  readonly descriptor: number;
  /** It is 0 for a process outside the reader's namespace. */
  readonly pid: number;
  readonly actions: number;
}

const [FAN_CLOEXEC, FAN_NONBLOCK, FAN_UNLIMITED_QUEUE] = [1, 2, 0x10];
const [FAN_MARK_ADD, FAN_MARK_IGNORED_MASK, FAN_MARK_IGNORED_SURV_MODIFY, FAN_MARK_FILESYSTEM] = [1, 0x20, 0x40, 0x100];
const isLittleEndian = endianness() === 'LE';
const eventBytes = 24;

export class Fanotify {
  readonly #descriptor: number;
  readonly #buffer: Buffer;

  /** Throws if the kernel lacks fanotify. */
  constructor(eventsPerRead: number, queue: 'limited' | 'unlimited') {
    const flags = FAN_CLOEXEC | FAN_NONBLOCK | (queue === 'unlimited' ? FAN_UNLIMITED_QUEUE : 0);
    this.#descriptor = call('int fanotify_init(uint, uint)', flags, constants.O_RDONLY | constants.O_NONBLOCK);
    this.#buffer = Buffer.alloc(eventsPerRead * eventBytes);
  }

  watchFileSystem(path: string, actions: number): void {
    const flags = FAN_MARK_ADD | FAN_MARK_FILESYSTEM;
    call('int fanotify_mark(int, uint, uint64, int, str)', this.#descriptor, flags, actions, -1, path);
  }

  /** The kernel keeps the file's inode in memory, until the file is deleted or the group is closed. */
  ignore({ descriptor, actions }: FileEvent): void {
    const flags = FAN_MARK_ADD | FAN_MARK_IGNORED_MASK | FAN_MARK_IGNORED_SURV_MODIFY;
    call('int fanotify_mark(int, uint, uint64, int, long)', this.#descriptor, flags, actions, descriptor, 0);
  }

  /** Returns the number of events. It closes the descriptor of each event for which `keeps` returns false. */
  read(keeps: (event: FileEvent) => boolean): number {
    const length = orElse(0, () => readSync(this.#descriptor, this.#buffer, 0, this.#buffer.length, null));
    const view = new DataView(this.#buffer.buffer, this.#buffer.byteOffset);
    for (let at = 0; at < length; at += view.getUint32(at, isLittleEndian)) {
      const [descriptor, pid] = [view.getInt32(at + 16, isLittleEndian), view.getInt32(at + 20, isLittleEndian)];
      const actions = Number(view.getBigUint64(at + 8, isLittleEndian));
      if (descriptor >= 0 && !orElse(false, () => keeps({ descriptor, pid, actions }))) closeSync(descriptor);
    }
    return length / eventBytes;
  }

  close(): void {
    closeSync(this.#descriptor);
  }
}
