/**
 * Writes log lines to a file or to standard error without blocking the event loop, so that a slow disk cannot delay a
 * keepalive. Lines wait in a bounded queue, and one asynchronous write is in progress at a time. Lines that do not fit
 * are counted, and the count is logged later.
 *
 * Lines whose write fails are lost without being counted. The file also has `isJournalStream`, which tells whether a
 * descriptor leads to journald.
 */
import { fdatasync, fstatSync, lstatSync, openSync, write, writeSync } from 'node:fs';
import { createLogFile, openFlagsFor, openMode } from './log-file.ts';

export interface Sink {
  write(line: string): void;
  /** Checks before the next write whether the file has been replaced, and reopens it if so. */
  reopen(): void;
  /** Writes all queued lines synchronously. It is meant for the exit of the process. */
  flushSync(): void;
  /** Resolves when the lines so far are on disk or have been lost. It does not resolve while the disk hangs. */
  save(): Promise<void>;
}

const queueLimitLines = 2000;
const retryDelayMs = 20;

/**
 * `target` is a path, or a descriptor that stays open (2 for standard error). `nowMs` only paces the checks for a
 * rotated file.
 */
export function createDescriptorSink(target: string | number, nowMs: () => number = () => performance.now()): Sink {
  // `file.descriptor()` opens the path when needed, and opens it anew after the log has been rotated.
  const file = typeof target === 'string' ? createLogFile(target, nowMs) : undefined;
  let queue: string[] = [];
  /** The text of the write that is in progress. */
  let inFlight = '';
  let dropped = 0;
  /** A write is scheduled or in progress. The lines of one iteration of the event loop are written together. */
  let busy = false;
  let written = Promise.resolve();

  const takeQueued = (): string => {
    if (dropped > 0) queue.push(`... ${dropped} lines lost here: the log could not be written\n`);
    dropped = 0;
    const text = queue.join('');
    queue = [];
    return text;
  };
  const writeQueue = async (): Promise<void> => {
    while (queue.length > 0) {
      const fd = typeof target === 'number' ? target : await file!.descriptor();
      // The file cannot be opened. The lines stay queued, and the next line triggers another attempt.
      if (fd === undefined) break;
      inFlight = takeQueued();
      await writeAll(fd, Buffer.from(inFlight));
      inFlight = '';
    }
    busy = false;
  };

  return {
    write(line) {
      if (queue.length >= queueLimitLines) dropped += 1;
      else queue.push(line);
      if (busy) return;
      busy = true;
      written = new Promise((resolve) => setImmediate(() => resolve(writeQueue())));
    },
    async save() {
      await written;
      // A target that was given as a descriptor, such as standard error, is not synced.
      const fd = await file?.descriptor();
      if (fd !== undefined) await new Promise((resolve) => fdatasync(fd, resolve));
    },
    reopen: () => file?.recheckPath(),
    flushSync() {
      // The write in progress is repeated. At exit, a duplicate line is better than a lost one.
      const bytes = Buffer.from(inFlight + takeQueued());
      inFlight = '';
      try {
        if (bytes.length === 0) return;
        const fd =
          typeof target === 'number'
            ? target
            : openSync(target, openFlagsFor(lstatSync(target, { throwIfNoEntry: false })), openMode);
        for (let done = 0; done < bytes.length;) done += writeSync(fd, bytes, done);
      } catch {
        // There is nowhere left to report this error.
      }
    },
  };
}

/**
 * Returns whether the descriptor is the stream that systemd names in JOURNAL_STREAM (`device:inode`, see
 * systemd.exec(5)).
 */
export function isJournalStream(fd: number, journalStream: string | undefined): boolean {
  if (journalStream === undefined) return false;
  try {
    const { dev, ino } = fstatSync(fd);
    return journalStream === `${dev}:${ino}`;
  } catch {
    return false;
  }
}

/** Also resolves if the write fails, because a broken log must not stop the program. */
function writeAll(fd: number, bytes: Buffer): Promise<void> {
  return new Promise((resolve) => {
    const writeFrom = (offset: number): void => {
      write(fd, bytes, offset, bytes.length - offset, null, (error, written) => {
        if (error?.code === 'EAGAIN') setTimeout(() => writeFrom(offset), retryDelayMs);
        else if (error || offset + written >= bytes.length) resolve();
        else writeFrom(offset + written);
      });
    };
    writeFrom(0);
  });
}
