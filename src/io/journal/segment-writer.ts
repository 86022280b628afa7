/**
 * Buffers encoded journal lines and writes them to their segment files, for `journal.ts`. Each line is written at a
 * fixed offset. So it does no harm if a line is written twice, by an asynchronous write in progress and by `flushSync`.
 *
 * The journal is the daemon's record of its events and decisions, and a segment is one of its files.
 */
import { close, closeSync, constants, fdatasync, open, openSync, write, writeSync } from 'node:fs';
import { mkdir } from 'node:fs/promises';
import { dirname } from 'node:path';
import { promisify } from 'node:util';
import type { Problem } from '../../core/base/result.ts';
import { fileProblem } from '../files/file-operations.ts';

export interface SegmentWriter {
  /** Returns false if the buffer is full. The line is then dropped. */
  add(path: string, offset: number, line: Buffer): boolean;
  /**
   * Starts writing, and calls `done` when that has succeeded or failed. If a write is already in progress, it calls
   * `done` at once.
   */
  flush(done: () => void): void;
  flushSync(): void;
  close(): void;
  /** Some lines have not been written yet. */
  readonly waiting: boolean;
  /** The buffer is more than half full. The journal then drops new records, and counts them as lost. */
  readonly full: boolean;
  /** The problem that currently prevents writing. */
  readonly trouble: Problem | undefined;
}

interface Chunk {
  readonly path: string;
  readonly offset: number;
  readonly line: Buffer;
}

const bufferLimitBytes = 8 * 1024 * 1024;
/**
 * The minimum time between syncs of a segment. Only a write triggers one, so the last lines before a quiet period are
 * left to the kernel's own writeback.
 */
const syncIntervalMs = 5000;
const openFlags = constants.O_WRONLY | constants.O_CREAT | constants.O_NOFOLLOW;
const openMode = 0o640;

const openFile = promisify(open);
const writeFile = promisify(write);
const syncFile = promisify(fdatasync);
const closeFile = promisify(close);

export function createSegmentWriter(onProblem: (problem: Problem) => void): SegmentWriter {
  let chunks: Chunk[] = [];
  let bufferedBytes = 0;
  let file: { readonly path: string; readonly fd: number } | undefined;
  let busy = false;
  let syncedMs = 0;
  let trouble: Problem | undefined;

  /** Removes a written batch from the buffer. `flushSync` may have removed it already during an asynchronous write. */
  const written = (batch: Batch): void => {
    const count = chunks.indexOf(batch.last) + 1;
    for (const { line } of chunks.slice(0, count)) bufferedBytes -= line.length;
    chunks = chunks.slice(count);
  };
  /** Returns the descriptor of the segment. When the path changes, the previous segment is synced and closed first. */
  const use = async (path: string): Promise<number> => {
    if (file?.path === path) return file.fd;
    const finished = file;
    file = undefined;
    if (finished !== undefined) await syncFile(finished.fd).finally(() => closeFile(finished.fd));
    await mkdir(dirname(path), { recursive: true, mode: 0o750 });
    file = { path, fd: await openFile(path, openFlags, openMode) };
    return file.fd;
  };
  const writeOneBatch = async (): Promise<void> => {
    const batch = firstBatch(chunks);
    const fd = await use(batch.path);
    for (let done = 0; done < batch.bytes.length;) {
      const { bytesWritten } = await writeFile(fd, batch.bytes, done, batch.bytes.length - done, batch.offset + done);
      done += bytesWritten;
    }
    written(batch);
    if (performance.now() - syncedMs < syncIntervalMs) return;
    syncedMs = performance.now();
    await syncFile(fd);
  };
  const writeAll = async (): Promise<void> => {
    try {
      while (chunks.length > 0) await writeOneBatch();
      trouble = undefined;
    } catch (error) {
      const problem = fileProblem(error, chunks[0]?.path ?? 'journal');
      if (trouble === undefined) onProblem(problem);
      trouble ??= problem;
    }
  };

  return {
    add(path, offset, line) {
      if (bufferedBytes + line.length > bufferLimitBytes) return false;
      bufferedBytes += line.length;
      chunks.push({ path, offset, line });
      return true;
    },
    flush(done) {
      if (busy) return done();
      busy = true;
      void writeAll().finally(() => {
        busy = false;
        done();
      });
    },
    flushSync() {
      try {
        while (chunks.length > 0) {
          const batch = firstBatch(chunks);
          const fd = openSync(batch.path, openFlags, openMode);
          try {
            // write(2) may be partial. Writing the rest then reveals the error, if there is one.
            for (let done = 0; done < batch.bytes.length;)
              done += writeSync(fd, batch.bytes, done, batch.bytes.length - done, batch.offset + done);
          } finally {
            closeSync(fd);
          }
          written(batch);
        }
      } catch (error) {
        onProblem(fileProblem(error, chunks[0]?.path ?? 'journal'));
      }
    },
    close() {
      // A write in progress still uses the descriptor, which then stays open until the process exits.
      if (file !== undefined && !busy) close(file.fd, () => {});
      file = undefined;
    },
    get waiting() {
      return chunks.length > 0;
    },
    get trouble() {
      return trouble;
    },
    get full() {
      return bufferedBytes > bufferLimitBytes / 2;
    },
  };
}

interface Batch {
  readonly path: string;
  readonly offset: number;
  readonly bytes: Buffer;
  readonly last: Chunk;
}

/** Joins the leading chunks that belong to one file. They are contiguous, because lines are only appended. */
function firstBatch(chunks: readonly Chunk[]): Batch {
  const { path, offset } = chunks[0]!;
  const different = chunks.findIndex((chunk) => chunk.path !== path);
  const members = different < 0 ? chunks : chunks.slice(0, different);
  return { path, offset, bytes: Buffer.concat(members.map(({ line }) => line)), last: members.at(-1)! };
}
