import { readdirSync } from 'node:fs';
import { appendFile, mkdir, readdir, readFile, rename, rm, stat, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Problem } from '../../../../src/core/base/result.ts';
import type { JournalEntry, JournalRecord } from '../../../../src/core/journal/records.ts';
import { createJournal, type Journal, type JournalOptions } from '../../../../src/io/journal/journal.ts';
import { openJournal, readJournal, readRecords } from '../../../../src/io/journal/read.ts';
import { soon } from '../../../support/soon.ts';
import { temporaryDirectory } from '../../../support/temporary-directory.ts';

let directory: string;
let journals: Journal[];
let clockUs: number;
beforeEach(async () => {
  directory = temporaryDirectory();
  journals = [];
  clockUs = 1000;
});
afterEach(async () => {
  for (const journal of journals) journal.close();
});

describe('journal', () => {
  it('returns the appended records in order, after a segment record and a checkpoint', async () => {
    const journal = open();
    journal.checkpoint(() => ({
      state: { epoch: 7, seen: new Map([['node2', new Set([1, 2])]]), bytes: new Uint8Array([1, 255]) },
      step: 3,
    }));
    journal.append(event(1));
    journal.append(effect(2));
    journal.flushSync();
    const records = await readRecords(directory);
    expect(records.map(({ kind }) => kind)).toEqual(['segment', 'checkpoint', 'event', 'effect']);
    expect(records[0]).toMatchObject({ format: 1, number: 1, us: 1000, wallSeconds: 1_800_000_000 });
    expect(records[1]).toEqual({
      kind: 'checkpoint',
      us: 1000,
      step: 3,
      state: { epoch: 7, seen: new Map([['node2', new Set([1, 2])]]), bytes: new Uint8Array([1, 255]) },
    });
    expect(records.slice(2)).toEqual([event(1), effect(2)]);
  });

  it('writes to disk in the background, and never inside append', async () => {
    const journal = open({ flushIntervalMs: 1 });
    journal.append(event(1));
    expect(readdirSync(directory)).toEqual([]);
    await soon(async () => expect(await readRecords(directory)).toHaveLength(2));
    journal.append(event(2));
    await soon(async () => expect(await readRecords(directory)).toHaveLength(3));
  });

  it('neither loses nor duplicates records when a synchronous flush overlaps an asynchronous one', async () => {
    const journal = open({ flushIntervalMs: 0 });
    const appended: JournalRecord[] = [];
    for (let round = 0; round < 50; round += 1) {
      appended.push(event(round));
      journal.append(event(round));
      // Lets the asynchronous write begin, but not end.
      await iterations(5);
      if (round % 3 === 0) journal.flushSync();
    }
    journal.flushSync();
    await soon(async () => expect((await readRecords(directory)).slice(1)).toEqual(appended));
    expect(await damages()).toEqual([]);
  });

  it('begins a new segment with a current checkpoint when one is full and the caller requests it', async () => {
    const journal = open({ maxBytes: 1000, segments: 1000 });
    let steps = 0;
    journal.checkpoint(() => ({ state: { steps } }));
    for (; steps < 100; steps += 1) {
      if (journal.isSegmentDue()) journal.beginSegment();
      journal.append(event(steps));
      journal.append(effect(steps));
    }
    journal.flushSync();
    const records = await readRecords(directory);
    const segments = records.filter(({ kind }) => kind === 'segment');
    expect(segments.length).toBeGreaterThan(5);
    for (const [position, record] of records.entries()) {
      if (record.kind !== 'checkpoint') continue;
      expect(records[position - 1]!.kind).toBe('segment');
      expect(records[position + 1]).toEqual(event((record.state as { steps: number }).steps));
    }
    expect(records.filter(({ kind }) => kind === 'event' || kind === 'effect')).toHaveLength(200);
    for (const name of await readdir(directory)) expect((await stat(join(directory, name))).size).toBeLessThan(1600);
  });

  it('begins a new segment at twice the size without a request, and then without a checkpoint', async () => {
    const journal = open({ maxBytes: 1000, segments: 1000 });
    journal.checkpoint(() => ({ state: {} }));
    for (let number = 0; number < 100; number += 1) journal.append(effect(number));
    journal.flushSync();
    const sizes = await Promise.all(
      (await readdir(directory)).map(async (name) => (await stat(join(directory, name))).size),
    );
    expect(sizes.length).toBeGreaterThan(2);
    expect(Math.max(...sizes)).toBeLessThan(2200);
    expect((await readRecords(directory)).filter(({ kind }) => kind === 'checkpoint')).toHaveLength(1);
    clockUs += 5_000_000;
    expect(journal.isSegmentDue()).toBe(true);
    journal.beginSegment();
    expect(journal.isSegmentDue()).toBe(false);
    journal.flushSync();
    expect((await readRecords(directory)).slice(-2).map(({ kind }) => kind)).toEqual(['segment', 'checkpoint']);
  });

  it('includes deferred records when the process exits', async () => {
    const journal = open();
    journal.append(event(1));
    journal.beforeFlush(() => journal.append(event(2)));
    journal.flushSync();
    journal.close();
    expect((await readRecords(directory)).slice(1)).toEqual([event(1), event(2), event(2)]);
  });

  it('removes the oldest segments and keeps about as many bytes as allowed', async () => {
    const journal = open({ maxBytes: 1000, segments: 3, flushIntervalMs: 0 });
    for (let number = 0; number < 300; number += 1) {
      if (journal.isSegmentDue()) journal.beginSegment();
      journal.append(event(number));
      if (number % 10 === 0) await new Promise((resolve) => setImmediate(resolve));
    }
    await soon(async () => {
      const names = await readdir(directory);
      const sizes = await Promise.all(names.map(async (name) => (await stat(join(directory, name))).size));
      expect(sizes.reduce((sum, size) => sum + size, 0)).toBeLessThanOrEqual(3000);
      expect((await readRecords(directory)).at(-1)).toEqual(event(299));
    });
    expect(await damages()).toEqual([]);
  });

  it('continues in a new segment after a restart', async () => {
    const first = open();
    first.append(event(1));
    first.close();
    const [name] = await readdir(directory);
    await appendFile(join(directory, name!), '{"kind":"event","us":2,"torn');
    const second = open();
    second.append(event(3));
    second.flushSync();
    expect((await readRecords(directory)).filter(({ kind }) => kind === 'event')).toEqual([event(1), event(3)]);
    expect(await damages()).toEqual([{ type: 'damage', segment: 1, line: 3, what: 'torn' }]);
  });

  it('reports a changed line, skips the rest of its segment, and continues with the next', async () => {
    await writeSegments([1, 2, 3], [4]);
    const path = join(directory, 'journal-0000000001.ndjson');
    await writeFile(path, (await readFile(path, 'utf8')).replace('"number":2', '"number":9'));
    const records = await readRecords(directory);
    expect(records.filter(({ kind }) => kind === 'event')).toEqual([event(1), event(4)]);
    expect(await damages()).toEqual([{ type: 'damage', segment: 1, line: 3, what: 'changed' }]);
  });

  it('reports a missing segment in the middle', async () => {
    await writeSegments([1], [2], [3]);
    await rm(join(directory, 'journal-0000000002.ndjson'));
    expect(await damages()).toEqual([{ type: 'damage', segment: 3, line: 0, what: 'missing-segment' }]);
  });

  it('is opened by its directory, by the parent directory, and by the path of one segment', async () => {
    await writeSegments([1, 2], [3]);
    const around = `${directory}-state`;
    await mkdir(around);
    await rename(directory, join(around, 'journal'));
    const one = join(around, 'journal', 'journal-0000000002.ndjson');
    const numbers = async (path: string) => {
      const opened = await openJournal(path);
      const found: unknown[] = [];
      if (!opened.ok) return opened.problem.code;
      for await (const entry of opened.value)
        if (entry.type === 'record' && 'number' in entry.record && entry.record.kind === 'event')
          found.push(entry.record['number']);
      return found;
    };
    expect(await numbers(around)).toEqual([1, 2, 3]);
    expect(await numbers(join(around, 'journal'))).toEqual([1, 2, 3]);
    expect(await numbers(one)).toEqual([3]);
    expect(await numbers(join(around, 'nothing'))).toBe('journal-not-there');
    await rename(join(around, 'journal'), directory);
    expect(await numbers(around)).toBe('journal-empty');
    await rm(around, { recursive: true });
  });

  it('is empty where there is no directory', async () => {
    expect(await readRecords(join(directory, 'never made'))).toEqual([]);
  });

  it('tolerates an empty segment, as left by a crash right after its creation', async () => {
    await writeSegments([1], [2]);
    await truncate(join(directory, 'journal-0000000001.ndjson'), 0);
    expect((await readRecords(directory)).filter(({ kind }) => kind === 'event')).toEqual([event(2)]);
  });

  it('never contains a secret', async () => {
    const journal = open();
    journal.checkpoint(() => ({ state: { keys: [{ index: 1, method: 'sha256', secret: 'labsecret' }] } }));
    journal.append({ kind: 'event', us: 1, configuration: { authentication: { secret: 'labsecret' } } });
    journal.flushSync();
    const [name] = await readdir(directory);
    expect(await readFile(join(directory, name!), 'utf8')).not.toContain('labsecret');
    expect((await readRecords(directory))[1]).toMatchObject({ state: { keys: [{ index: 1, method: 'sha256' }] } });
  });

  it('buffers records while the disk fails, reports that once, and writes them later', async () => {
    await rm(directory, { recursive: true });
    await writeFile(directory, 'a file where the directory should be');
    const reported: Problem[] = [];
    const journal = open({ flushIntervalMs: 1, onProblem: (problem) => reported.push(problem) });
    journal.append(event(1));
    await soon(() => expect(reported.length).toBeGreaterThan(1));
    const before = reported.length;
    journal.append(event(2));
    await iterations(50);
    expect(reported).toHaveLength(before);
    await rm(directory);
    await soon(async () => expect((await readRecords(directory)).slice(1)).toEqual([event(1), event(2)]));
  });

  it('drops and counts records instead of growing without limit', async () => {
    await rm(directory, { recursive: true });
    await writeFile(directory, 'a file where the directory should be');
    const journal = open({ maxBytes: 1e9, onProblem: () => {} });
    const large = 'x'.repeat(1_000_000);
    for (let number = 0; number < 12; number += 1) journal.append({ kind: 'event', us: number, large });
    await rm(directory);
    await mkdir(directory);
    journal.flushSync();
    journal.append(event(99));
    journal.flushSync();
    const records = await readRecords(directory);
    const kept = records.filter((record) => record.kind === 'event' && 'large' in record).length;
    expect(kept).toBeGreaterThan(2);
    expect(kept).toBeLessThan(9);
    expect(records.slice(-2)).toEqual([{ kind: 'lost', us: 99, records: 12 - kept }, event(99)]);
    // A replay cannot cross the gap, so a new checkpoint is due soon.
    expect(journal.isSegmentDue()).toBe(false);
    clockUs += 5_000_000;
    expect(journal.isSegmentDue()).toBe(true);
    journal.beginSegment();
    expect(journal.isSegmentDue()).toBe(false);
  });
});

function open(options: Partial<JournalOptions> = {}): Journal {
  const journal = createJournal({
    directory,
    maxBytes: 100_000,
    segments: 4,
    nowUs: () => clockUs,
    wallSeconds: () => 1_800_000_000,
    flushIntervalMs: 60_000,
    ...options,
  });
  journals.push(journal);
  return journal;
}

function event(number: number): JournalRecord {
  return { kind: 'event', us: number, number };
}

function effect(number: number): JournalRecord {
  return { kind: 'effect', us: number, type: 'transmit' };
}

/** Waits for some iterations of the event loop, without using a timer. */
async function iterations(count: number): Promise<void> {
  for (let iteration = 0; iteration < count; iteration += 1) await new Promise((resolve) => setImmediate(resolve));
}

/** One journal per list, as if the daemon had been restarted between them. */
async function writeSegments(...lists: readonly (readonly number[])[]): Promise<void> {
  for (const numbers of lists) {
    const journal = open();
    for (const number of numbers) journal.append(event(number));
    journal.close();
  }
}

async function damages(): Promise<JournalEntry[]> {
  const entries: JournalEntry[] = [];
  for await (const entry of readJournal(directory)) if (entry.type === 'damage') entries.push(entry);
  return entries;
}
