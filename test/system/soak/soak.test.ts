import { randomBytes } from 'node:crypto';
import { closeSync, mkdirSync, openSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { findGrowth, journalLimitKiB } from './growth.ts';
import { diskUseKiB, type NodeSample, type ProcessSample, programs, type Sample, sampleProcess } from './sample.ts';

type Change<Of> = (index: number) => Partial<Of>;

/** Forty samples. The changes apply to the daemon and to its node. */
function samplesWith(ofDaemon: Change<ProcessSample>, ofNode: Change<NodeSample> = () => ({})): Sample[] {
  return Array.from({ length: 40 }, (_, index) => {
    const flat = { pid: 7, ageSeconds: index, pssKiB: 30_000, anonymousKiB: 20_000, descriptors: 30, threads: 7 };
    const processes = programs.map((program) => ({ program, ...flat, ...(program === 'daemon' && ofDaemon(index)) }));
    const disk = { stateKiB: 500, journalKiB: 1000 * index, runKiB: 100, logsKiB: 1000 * index };
    const node = { node: 'node1', boot: 0, processes, processCount: 3, ...disk, ...ofNode(index) };
    return { seconds: 60 * index, rounds: index, nodes: [node] };
  });
}

it.each<[string, Change<ProcessSample>]>([
  ['constant use', () => ({})],
  ['a warm-up', (index) => ({ anonymousKiB: 2000 * Math.min(index, 10) })],
  ['the cycles of the garbage collector', (index) => ({ anonymousKiB: 20_000 + 5000 * (index % 6) })],
  ['a single step', (index) => ({ anonymousKiB: index < 23 ? 20_000 : 36_000 })],
  ['a peak at the end', (index) => ({ descriptors: index === 39 ? 90 : 30 })],
  ['a new process that is larger than the old one', (index) => (index < 25 ? {} : { pid: 8, anonymousKiB: 90_000 })],
])('accepts %s', (_, change) => {
  expect(findGrowth(samplesWith(change))).toEqual([]);
});

it.each([
  ['node1 daemon anonymousKiB rose', samplesWith((index) => ({ anonymousKiB: 500 * index + 900 * (index % 2) }))],
  ['node1 daemon descriptors rose', samplesWith((index) => ({ descriptors: Math.floor(index / 3) }))],
  ['node1 daemon threads rose', samplesWith((index) => ({ pid: index < 5 ? 6 : 7, threads: index }))],
  [
    'node1 processCount rose',
    samplesWith(
      () => ({}),
      (index) => ({ processCount: index }),
    ),
  ],
  [
    'node1 stateKiB rose',
    samplesWith(
      () => ({}),
      (index) => ({ stateKiB: 300 * index }),
    ),
  ],
  [
    'node1 runKiB rose',
    samplesWith(
      () => ({}),
      (index) => ({ runKiB: 40 * index }),
    ),
  ],
  [
    'The journal of node1',
    samplesWith(
      () => ({}),
      () => ({ journalKiB: 1.1 * journalLimitKiB }),
    ),
  ],
])('reports "%s"', (text, samples) => {
  expect(findGrowth(samples)).toEqual([expect.stringContaining(text)]);
});

it('fails if no process has lived long enough to show a leak', () => {
  const restarting = samplesWith((index) => ({ pid: Math.floor(index / 5) }));
  expect(findGrowth(restarting)[0]).toContain('node1 daemon anonymousKiB cannot be judged');
});

it('measures the descriptors and the memory of a real process', () => {
  const before = sampleProcess('daemon', process.pid)!;
  const files = Array.from({ length: 50 }, () => openSync(import.meta.filename, 'r'));
  const after = sampleProcess('daemon', process.pid)!;
  for (const file of files) closeSync(file);
  expect(after.descriptors - before.descriptors).toBeGreaterThan(40);
  expect(after.anonymousKiB).toBeGreaterThan(4096);
  expect(after.pssKiB).toBeGreaterThan(4096);
  expect(after.ageSeconds).toBeGreaterThanOrEqual(0);
});

it('measures a folder without the excepted entry and without following links', () => {
  const folder = temporaryDirectory();
  mkdirSync(join(folder, 'journal'));
  writeFileSync(join(folder, 'journal/segment'), randomBytes(1 << 20), { flush: true });
  symlinkSync('journal', join(folder, 'link'));
  expect(diskUseKiB(folder)).toBeGreaterThanOrEqual(1024);
  expect(diskUseKiB(folder, 'journal')).toBeLessThan(64);
});
