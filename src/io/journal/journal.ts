/**
 * Writes the journal, the daemon's record of its events and decisions from which a run can be replayed. `append` only
 * adds to a bounded buffer, so a takeover never waits for the disk. The buffer is written a few times per second, and
 * synchronously at exit. If the disk is full or hangs, records are dropped and counted.
 *
 * The journal is a series of segment files. Each begins with a checkpoint of the core's state, which is valid only
 * between two steps of the core. So the caller asks `isSegmentDue` between steps, and then calls `beginSegment`.
 *
 * The core is the daemon's pure logic: it takes events and returns effects, and does no I/O. A step is the handling of
 * one event.
 */

import { mkdirSync } from 'node:fs';
import type { KnownSecrets } from '../../core/base/known-secrets.ts';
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
  /** A new segment is due at this size. At twice this size one is begun regardless, without a checkpoint. */
  readonly maxBytes: number;
  /** About this many full segments are kept. The oldest are removed. */
  readonly segments: number;
  readonly nowUs: () => Microseconds;
  readonly wallSeconds: () => number;
  /** The version of Pairbeat, for the segment header. */
  readonly version?: string;
  /** Called when the journal cannot be written, once until writing succeeds again. */
  readonly onProblem?: (problem: Problem) => void;
  /** These are masked in every record. */
  readonly secrets?: KnownSecrets;
  readonly flushIntervalMs?: number;
}

export interface Journal {
  append(record: JournalRecord): void;
  /** Sets the source of checkpoints. It is called while a segment begins, so it must be quick and must not append. */
  checkpoint(provider: () => CheckpointContent): void;
  /** Returns true if the segment is full, or if records were lost so that a replay needs a new checkpoint. */
  isSegmentDue(): boolean;
  /** Must be called between two steps of the core, after the caller has appended all records that it was deferring. */
  beginSegment(): void;
  /** Sets a callback that runs before the final flush, so that the caller can append deferred records. */
  beforeFlush(callback: () => void): void;
  /**
   * Hands all buffered records to the kernel before it returns. It is meant for the exit of the process, including a
   * crash.
   */
  flushSync(): void;
  /** Returns the problem that currently prevents writing: `disk-full`, `disk-read-only` or `disk-failed`. */
  trouble(): Problem | undefined;
  close(): void;
}

export type CheckpointContent = Omit<CheckpointRecord, 'kind' | 'us'>;

export const defaultFlushIntervalMs = 200;

/** The number of records encoded per iteration of the event loop. Each takes up to a few tenths of a millisecond. */
const recordsPerIteration = 4;
/**
 * The limit on records that wait to be encoded. It covers a move of several groups, and is lower for small segments so
 * that they do not overflow.
 */
const unwrittenMaxOf = (maxBytes: number): number => Math.min(64, Math.ceil(maxBytes / 4096));

/**
 * The minimum time between checkpoints after lost records, so that a failing disk does not fill the journal with them.
 */
const gapPauseUs = 5_000_000;

export function createJournal(options: JournalOptions): Journal {
  const { directory, nowUs, version = '' } = options;
  const boot = bootId();
  const writer = createSegmentWriter(options.onProblem ?? (() => {}));
  let checkpoint: (() => CheckpointContent) | undefined;
  /** The callback of `beforeFlush`. */
  let flushing = (): void => {};
  /** A replay cannot continue from here, because records are missing or this segment has no checkpoint. */
  let needsCheckpoint = false;
  let begunUs: Microseconds = 0;
  let number = firstFreeNumber(options);
  /** Zero until the segment has been begun. */
  let segmentBytes = 0;
  /** The number of dropped records that no `lost` record has reported yet. */
  let lost = 0;
  let timer: NodeJS.Timeout | undefined;
  let closed = false;

  /**
   * Records that are not encoded yet. Encoding is deferred because it takes longer than a step of the core, which may
   * be starting an address.
   */
  const unwritten: JournalRecord[] = [];
  const encodePending = (count: number): void => {
    for (const record of unwritten.splice(0, Math.max(0, count))) write(record);
  };

  const bufferRecord = (record: JournalRecord): void => {
    // A record that is too long for one line gives undefined, and counts as lost.
    const line = encodeLine(record, options.secrets);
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
    // A segment without a checkpoint cannot be replayed, so another one is due soon.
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
  /** Writes a `lost` record with the number of dropped records, so that a reader sees the gap. */
  const recordLoss = (us: Microseconds): void => {
    if (lost === 0) return;
    const records = lost;
    lost = 0;
    bufferRecord({ kind: 'lost', us, records });
  };
  /**
   * `left` counts only the records that were waiting when the flush began, so that new ones cannot postpone the write
   * forever.
   */
  const flush = (left = unwritten.length): void => {
    if (closed) return;
    encodePending(recordsPerIteration);
    if (left > recordsPerIteration) return void setImmediate(flush, left - recordsPerIteration);
    timer = undefined;
    if (unwritten.length > 0) flushLater();
    writer.flush(() => {
      // Lines that could not be written are retried later. An idle journal has no timer.
      if (writer.waiting && !closed) flushLater();
      else prune();
    });
  };
  const flushLater = (): void => {
    timer ??= setTimeout(flush, options.flushIntervalMs ?? defaultFlushIntervalMs).unref();
  };
  /** The segment number at the last removal of old segments, which is done once per segment. */
  let pruned = -1;
  const prune = (): void => {
    if (pruned === number) return;
    pruned = number;
    // A directory that cannot be read cannot be written either, and the write error is reported.
    pruneSegments(directory, options.maxBytes * options.segments).catch(() => {});
  };

  const write = (record: JournalRecord): void => {
    if (writer.full) return countLost();
    // This may happen during a step of the core, so the new segment gets no checkpoint.
    if (segmentBytes >= 2 * options.maxBytes) rotate(false);
    recordLoss(record.us);
    bufferRecord(record);
  };

  return {
    trouble: () => writer.trouble,
    append(record) {
      if (closed) return;
      // The first checkpoint holds the state from before this record.
      if (segmentBytes === 0 && !writer.full) begin(true);
      unwritten.push(record);
      flushLater();
    },
    checkpoint(provider) {
      checkpoint = provider;
    },
    isSegmentDue() {
      // Records beyond the limit are encoded now, so that `segmentBytes` does not lag far behind.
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
