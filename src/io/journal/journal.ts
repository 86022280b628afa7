/**
 * The writer of the journal: one per machine and running daemon. `append` only fills a bounded buffer in memory, so
 * nothing on the takeover path ever waits for a disk; the buffer goes to disk a few times a second, and synchronously
 * at the end of the process. A disk that is full or hangs costs records, which are counted, never time.
 *
 * A segment begins with a checkpoint, between two steps of the core: whoever writes the steps asks whether one is due.
 */

import { mkdirSync } from 'node:fs';
import type { Problem } from '../../core/base/result.ts';
import type { Microseconds } from '../../core/base/types.ts';
import type { CheckpointRecord, JournalRecord } from '../../core/journal/records.ts';
import { fileProblem } from '../files/file-operations.ts';
import { bootId } from '../system/boot-id.ts';
import { encodeLine } from './line.ts';
import { createSegmentWriter } from './segment-writer.ts';
import { listSegmentsSync, pruneSegments, segmentPath } from './segments.ts';

export interface JournalOptions {
  readonly directory: string;
  /** A segment this long is to be followed by another one; at twice the length it is, if without a checkpoint. */
  readonly maxBytes: number;
  /** The journal keeps about this many full segments; the oldest are removed. */
  readonly segments: number;
  readonly nowUs: () => Microseconds;
  readonly wallSeconds: () => number;
  /** Of Pairbeat. */
  readonly version?: string;
  /** The disk does not take the journal (said once, until it does again). */
  readonly onProblem?: (problem: Problem) => void;
  readonly flushIntervalMs?: number;
}

export interface Journal {
  append(record: JournalRecord): void;
  /** From now on segments begin with this. It is called while a segment begins, so it must be quick and must not append. */
  checkpoint(provider: () => CheckpointContent): void;
  /** The present segment is full, or records were lost so that a replay needs a new beginning. */
  isSegmentDue(): boolean;
  /** Between two steps of the core, after everything that was held back has been appended. */
  beginSegment(): void;
  /** Called before everything buffered goes to disk for the last time: to append what is held back. */
  beforeFlush(callback: () => void): void;
  /** Everything buffered reaches the kernel before this returns. For the end of the process, also a violent one. */
  flushSync(): void;
  /** What keeps it from the disk, as long as it does: `disk-full`, `disk-read-only`, `disk-failed`. */
  trouble(): Problem | undefined;
  close(): void;
}

export type CheckpointContent = Omit<CheckpointRecord, 'kind' | 'us'>;

export const defaultFlushIntervalMs = 200;

/** Each takes up to a few tenths of a millisecond. */
const recordsPerIteration = 4;
/** More than a move of some groups brings; a small segment is not outgrown by them. */
const unwrittenMaxOf = (maxBytes: number): number => Math.min(64, Math.ceil(maxBytes / 4096));

/** A disk that takes some records and gives up others must not fill the journal with checkpoints. */
const gapPauseUs = 5_000_000;

export function createJournal(options: JournalOptions): Journal {
  const { directory, nowUs, version = '' } = options;
  const boot = bootId();
  const writer = createSegmentWriter(options.onProblem ?? (() => {}));
  let checkpoint: (() => CheckpointContent) | undefined;
  let flushing = (): void => {};
  /** A replay cannot go on from here: records are missing, or this segment has no checkpoint. */
  let needsCheckpoint = false;
  let begunUs: Microseconds = 0;
  let number = firstFreeNumber(options);
  /** 0: the segment has not been begun. */
  let segmentBytes = 0;
  let lost = 0;
  let timer: NodeJS.Timeout | undefined;
  let closed = false;

  /** Taken, and not yet put into words: that takes longer than a step of the core, which may be bringing up an address. */
  const unwritten: JournalRecord[] = [];
  const encodePending = (count: number): void => {
    for (const record of unwritten.splice(0, Math.max(0, count))) write(record);
  };

  const bufferRecord = (record: JournalRecord): void => {
    const line = encodeLine(record);
    if (line !== undefined && writer.add(segmentPath(directory, number), segmentBytes, line))
      segmentBytes += line.length;
    else countLost();
  };
  const countLost = (): void => {
    lost += 1;
    needsCheckpoint = true;
  };
  const begin = (withCheckpoint: boolean): void => {
    const us = nowUs();
    needsCheckpoint = !withCheckpoint;
    begunUs = us;
    bufferRecord({ kind: 'segment', us, format: 1, number, bootId: boot, wallSeconds: options.wallSeconds(), version });
    if (withCheckpoint && checkpoint !== undefined) bufferRecord({ kind: 'checkpoint', us, ...checkpoint() });
  };
  const rotate = (withCheckpoint: boolean): void => {
    number += 1;
    segmentBytes = 0;
    begin(withCheckpoint);
  };
  const recordLoss = (us: Microseconds): void => {
    if (lost === 0) return;
    const records = lost;
    lost = 0;
    bufferRecord({ kind: 'lost', us, records });
  };
  /** `left`: records that have waited; whatever comes meanwhile must not put the disk off for ever. */
  const flush = (left = unwritten.length): void => {
    if (closed) return;
    encodePending(recordsPerIteration);
    if (left > recordsPerIteration) return void setImmediate(flush, left - recordsPerIteration);
    timer = undefined;
    if (unwritten.length > 0) flushLater();
    writer.flush(() => {
      // What could not be written waits for the next try; an idle journal has no timer.
      if (writer.waiting && !closed) flushLater();
      else prune();
    });
  };
  const flushLater = (): void => {
    timer ??= setTimeout(flush, options.flushIntervalMs ?? defaultFlushIntervalMs).unref();
  };
  let pruned = -1;
  const prune = (): void => {
    if (pruned === number) return;
    pruned = number;
    // A directory that cannot be read cannot be written either, and that is reported.
    pruneSegments(directory, options.maxBytes * options.segments).catch(() => {});
  };

  const write = (record: JournalRecord): void => {
    if (writer.full) return countLost();
    if (segmentBytes >= 2 * options.maxBytes) rotate(false);
    recordLoss(record.us);
    bufferRecord(record);
  };

  return {
    trouble: () => writer.trouble,
    append(record) {
      if (closed) return;
      // With the state as it is before what this record tells of.
      if (segmentBytes === 0 && !writer.full) begin(true);
      unwritten.push(record);
      flushLater();
    },
    checkpoint(provider) {
      checkpoint = provider;
    },
    isSegmentDue() {
      encodePending(unwritten.length - unwrittenMaxOf(options.maxBytes));
      if (closed || writer.full) return false;
      return (
        segmentBytes === 0 || segmentBytes >= options.maxBytes || (needsCheckpoint && nowUs() - begunUs >= gapPauseUs)
      );
    },
    beginSegment() {
      if (closed) return;
      encodePending(unwritten.length);
      if (segmentBytes === 0) return begin(true);
      recordLoss(nowUs());
      rotate(true);
      flushLater();
    },
    beforeFlush(callback) {
      flushing = callback;
    },
    flushSync() {
      if (!closed) flushing();
      encodePending(unwritten.length);
      writer.flushSync();
    },
    close() {
      if (!closed) flushing();
      encodePending(unwritten.length);
      closed = true;
      clearTimeout(timer);
      writer.flushSync();
      writer.close();
    },
  };
}

function firstFreeNumber({ directory, onProblem }: JournalOptions): number {
  try {
    mkdirSync(directory, { recursive: true, mode: 0o750 });
    return (listSegmentsSync(directory).at(-1)?.number ?? 0) + 1;
  } catch (error) {
    onProblem?.(fileProblem(error, directory));
    return 1;
  }
}
