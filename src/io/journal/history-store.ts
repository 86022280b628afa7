/**
 * Appends the events of one node to the history files (`history-files.ts`), and removes the oldest file when the node's
 * share of the size limit is used up. The daemon has one store for its own events, and one for the peer's.
 *
 * `append` never waits for the disk. While the disk is full, events wait in a bounded buffer and are written later.
 */
import { mkdirSync, readFileSync, statSync } from 'node:fs';
import { unlink } from 'node:fs/promises';
import type { HistoryEvent } from '../../core/journal/history/event.ts';
import {
  decodeHistoryLines,
  encodeHistoryLine,
  type HistoryFile,
  type HistorySide,
  historyPath,
  linesOf,
  listHistoryFiles,
  readEventsAfter,
} from './history-files.ts';
import { createSegmentWriter } from './segment-writer.ts';

export interface HistoryStore {
  /** The event's ID must be above `lastId`. Returns false if the buffer is full, and the event was dropped. */
  append(event: HistoryEvent): boolean;
  /** The ID of the newest event, or 0. */
  lastId(): number;
  /** The newest events, oldest first, including those of earlier daemons. */
  recent(): readonly HistoryEvent[];
  /** Returns some of the events that follow `id`, without gaps. */
  after(id: number): Promise<readonly HistoryEvent[]>;
  /** Hands the buffered events to the kernel, before the process exits. */
  flushSync(): void;
}

interface SizedFile extends HistoryFile {
  bytes: number;
}

/** The share is divided into this many files, so the removal of one costs a small part of the history. */
const filesPerShare = 16;
/** The daemon reads a file in one piece, so a larger share has more files instead of larger ones. */
const fileBytesMax = 512 * 1024;
/** Each daemon parses this many events at its start, and keeps as many in memory. */
const recentMax = 1000;
const retryMs = 5000;

export function openHistoryStore(directory: string, side: HistorySide, shareBytes: number): HistoryStore {
  // The step journal writes to the same directory, and reports the disk's errors.
  const writer = createSegmentWriter(() => {});
  const fileBytes = Math.min(shareBytes / filesPerShare, fileBytesMax);
  createDirectory(directory);
  const files = listHistoryFiles(directory, side).map((file): SizedFile => ({ ...file, bytes: sizeOf(file.path) }));
  // A much larger file is damaged, and reading it would delay the start.
  const tail = files.slice(-2).map(({ path, bytes }) => (bytes > 2 * fileBytesMax ? '' : contentOf(path)));
  const recent = decodeHistoryLines(linesOf(tail.join('\n')).slice(-recentMax));
  // A power loss may have cut the last line short. A newline separates it from the next event.
  let isTorn = tail.at(-1)?.endsWith('\n') === false;
  /** True from the planning of a write until its end, which plans the next one if events are left. */
  let isWriting = false;

  const writeAfter = (delayMs: number): void => {
    if (isWriting) return;
    isWriting = true;
    const written = (): void => {
      isWriting = false;
      // Old events are given up only for new ones that are on the disk.
      if (writer.waiting) writeAfter(writer.trouble === undefined ? 0 : retryMs);
      else prune();
    };
    setTimeout(() => writer.flush(written), delayMs).unref();
  };
  const prune = (): void => {
    // The newest file counts with the size that it will reach.
    const fullBytes = (): number => files.slice(0, -1).reduce((sum, { bytes }) => sum + bytes, fileBytes);
    while (files.length > 1 && fullBytes() > shareBytes) unlink(files.shift()!.path).catch(() => {});
  };
  const fileFor = (id: number, bytes: number): SizedFile => {
    const newest = files.at(-1);
    if (newest !== undefined && newest.bytes + bytes <= fileBytes) return newest;
    // A file whose first event was torn has the name that the repeated event would get.
    if (newest !== undefined && newest.firstId >= id) return newest;
    files.push({ firstId: id, path: historyPath(directory, side, id), bytes: 0 });
    return files.at(-1)!;
  };

  return {
    append(event) {
      if (writer.full) return false;
      const encoded = encodeHistoryLine(event);
      const line = isTorn ? Buffer.concat([Buffer.from('\n'), encoded]) : encoded;
      isTorn = false;
      const file = fileFor(event.id, line.length);
      writer.add(file.path, file.bytes, line);
      file.bytes += line.length;
      recent.push(event);
      if (recent.length > recentMax) recent.shift();
      writeAfter(0);
      return true;
    },
    lastId: () => recent.at(-1)?.id ?? 0,
    recent: () => recent,
    async after(id) {
      const isInMemory = id >= (recent[0]?.id ?? 0);
      const stored = isInMemory ? [] : await readEventsAfter([...files], id);
      // With a full disk, the events are only in memory.
      return stored.length > 0 ? stored : recent.filter((event) => event.id > id);
    },
    flushSync() {
      writer.flushSync();
      if (!writer.waiting) prune();
    },
  };
}

function createDirectory(directory: string): void {
  try {
    mkdirSync(directory, { recursive: true, mode: 0o750 });
  } catch {
    // The writer tries again.
  }
}

function sizeOf(path: string): number {
  try {
    return statSync(path).size;
  } catch {
    return 0;
  }
}

/** A file that cannot be read counts as empty, because the history must never keep a daemon from starting. */
function contentOf(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
