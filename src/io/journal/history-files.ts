/**
 * Names and reads the files of the event history, which lie beside the step journal. `history-own-ID.ndjson` has this
 * node's events from that ID on, and `history-peer-ID.ndjson` the copies of the peer's.
 *
 * Each line is one event with a checksum. A torn or changed line is skipped, and costs no other event. The daemon reads
 * these files too, so only the events that are returned get parsed.
 */
import { readdirSync } from 'node:fs';
import { readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { byTime, type HistoryEvent, parseHistoryEvent } from '../../core/journal/history/event.ts';
import { verifiedJson, withChecksum } from '../files/checked-line.ts';

export type HistorySide = 'own' | 'peer';

export interface HistoryFile {
  readonly firstId: number;
  readonly path: string;
}

export interface HistoryPage {
  /** Oldest first. */
  readonly events: readonly HistoryEvent[];
  /** Present if there are more events. It is the `sinceMs` of the next page. */
  readonly nextMs?: number;
}

export interface StoredHistory extends HistoryPage {
  /** The time of this node's oldest event. It is absent if an earlier release wrote the journal. */
  readonly beginsMs?: number;
}

interface Line {
  readonly id: number;
  readonly atMs: number;
  readonly text: string;
}

/** The number of lines that are parsed before other work gets its turn. */
const linesPerTurn = 100;

export const historyPath = (directory: string, side: HistorySide, firstId: number): string =>
  join(directory, `history-${side}-${String(firstId).padStart(16, '0')}.ndjson`);

/** Returns the files, oldest first. A directory that cannot be read has none. */
export function listHistoryFiles(directory: string, side: HistorySide): HistoryFile[] {
  let names: string[];
  try {
    names = readdirSync(directory);
  } catch {
    return [];
  }
  return names.sort().flatMap((name) => {
    const match = /^history-(own|peer)-(\d{16})\.ndjson$/.exec(name);
    return match?.[1] === side ? [{ firstId: Number(match[2]), path: join(directory, name) }] : [];
  });
}

/** `id` and `atMs` come first, so that `linesOf` finds them without parsing. */
export function encodeHistoryLine({ id, atMs, ...rest }: HistoryEvent): Buffer {
  return Buffer.from(`${withChecksum(JSON.stringify({ id, atMs, ...rest }))}\n`);
}

export function linesOf(content: string): Line[] {
  return content.split('\n').flatMap((text) => {
    const match = /^\{"id":(\d+),"atMs":(\d+),/.exec(text);
    return match === null ? [] : [{ id: Number(match[1]), atMs: Number(match[2]), text }];
  });
}

export function decodeHistoryLines(lines: readonly Line[]): HistoryEvent[] {
  return lines.flatMap(({ text }) => {
    const event = parseHistoryEvent(verifiedJson(text) ?? '');
    return event.ok ? [event.value] : [];
  });
}

/** A file may have been removed since it was listed, and then has no lines. */
const readLines = ({ path }: HistoryFile): Promise<Line[]> => readFile(path, 'utf8').then(linesOf, () => []);

/** Returns the next events whose ID is above `afterId`. */
export async function readEventsAfter(files: readonly HistoryFile[], afterId: number): Promise<HistoryEvent[]> {
  for (const file of filesFrom(files, afterId)) {
    const lines = (await readLines(file)).filter(({ id }) => id > afterId);
    while (lines.length > 0) {
      const events = decodeHistoryLines(lines.splice(0, linesPerTurn));
      if (events.length > 0) return events;
    }
  }
  return [];
}

/** Leaves out the files whose events all have an ID below `id`. */
const filesFrom = (files: readonly HistoryFile[], id: number): HistoryFile[] =>
  files.filter((_, index) => (files[index + 1]?.firstId ?? Number.POSITIVE_INFINITY) > id);

/** Returns up to `count` events of both nodes from `sinceMs` on. */
export async function readHistoryPage(directory: string, sinceMs: number, count: number): Promise<HistoryPage> {
  let lines: Line[] = [];
  for (const side of ['own', 'peer'] as const) {
    // An ID is never below the time of its event, so the skipped files have only older events.
    for (const file of filesFrom(listHistoryFiles(directory, side), sinceMs)) {
      const found = (await readLines(file)).filter(({ atMs }) => atMs >= sinceMs);
      lines = [...lines, ...found].sort(byTime).slice(0, count + 1);
    }
  }
  let nextMs = lines[count]?.atMs;
  // A page ends between two milliseconds, so that the next one repeats nothing. If one millisecond has more events than
  // a page, the rest of them is skipped.
  if (nextMs !== undefined && nextMs === lines[0]?.atMs) nextMs += 1;
  const page = lines.slice(0, count).filter(({ atMs }) => nextMs === undefined || atMs < nextMs);
  const events: HistoryEvent[] = [];
  while (page.length > 0) {
    events.push(...decodeHistoryLines(page.splice(0, linesPerTurn)));
    if (page.length > 0) await new Promise<void>((resolve) => setImmediate(resolve));
  }
  return { events, ...(nextMs === undefined ? {} : { nextMs }) };
}

/** Returns all events from `sinceMs` on. `path` is a journal directory, or a state directory that contains one. */
export async function readHistory(path: string, sinceMs: number): Promise<StoredHistory> {
  const inside = join(path, 'journal');
  const directory = await stat(inside).then(
    () => inside,
    () => path,
  );
  const { events } = await readHistoryPage(directory, sinceMs, Number.POSITIVE_INFINITY);
  const [oldest] = await readEventsAfter(listHistoryFiles(directory, 'own'), -1);
  return { events, ...(oldest === undefined ? {} : { beginsMs: oldest.atMs }) };
}
