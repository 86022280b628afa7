/** Compares the WAL histories of two servers, and names WAL segments. */
import { earlierLsn, parseLsn } from './lsn.ts';
import type { Lsn } from './types.ts';

export interface Span {
  readonly timeline: number;
  readonly begin: Lsn;
  readonly end: Lsn;
}

/** The timelines that lead to a server's present position, oldest first. */
export type History = readonly Span[];

export interface Comparison {
  /** `conflicting` is a divergence that pg_rewind cannot see, because both servers use the same timeline number. */
  readonly relation: 'behind' | 'diverged' | 'conflicting';
  /** The end of the WAL that the histories have in common. */
  readonly common: Lsn;
}

const hex = (value: number | bigint): string => value.toString(16).toUpperCase().padStart(8, '0');

export const historyFileName = (timeline: number): string => `${hex(timeline)}.history`;
export const endOf = (history: History): Lsn => history.at(-1)?.end ?? 0n;

/** `text` is the history file of `timeline`. Each line has an earlier timeline and the position at which it ended. */
export function parseHistory(text: string, timeline: number, end: Lsn): History {
  const spans: Span[] = [];
  for (const [, earlier, position] of text.matchAll(/^\s*(\d+)\s+(\S+)/gm))
    spans.push({ timeline: Number(earlier), begin: endOf(spans), end: parseLsn(position) });
  return [...spans, { timeline, begin: endOf(spans), end }];
}

export function compareHistories(local: History, primary: History): Comparison {
  let [common, sharedSpans] = [0n, 0];
  for (const own of local) {
    const other = primary[sharedSpans];
    if (other?.timeline !== own.timeline || other.begin !== own.begin) break;
    common = earlierLsn(own.end, other.end);
    sharedSpans++;
  }
  if (sharedSpans === local.length && common === endOf(local)) return { relation: 'behind', common };
  const isRewindable =
    sharedSpans > 0 && sharedSpans < primary.length && local.at(-1)?.timeline !== primary.at(-1)?.timeline;
  return { relation: isRewindable ? 'diverged' : 'conflicting', common };
}

/** The part of a segment's file name that follows the timeline. These sort in the order of the WAL. */
export function segmentSuffix(position: Lsn, segmentBytes: number): string {
  return hex(position >> 32n) + hex((position & 0xffffffffn) / BigInt(segmentBytes));
}

/** A timeline's first segment begins with a copy of its parent's WAL, and outlasts the parent's file. */
export function segmentFileName(history: History, position: Lsn, segmentBytes: number): string {
  const size = BigInt(segmentBytes);
  const span = history.findLast(({ begin }) => begin / size <= position / size);
  return hex(span?.timeline ?? 1) + segmentSuffix(position, segmentBytes);
}
