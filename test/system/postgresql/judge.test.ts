import { expect, it } from 'vitest';
import { lostWrites, type WritablePeriod, wereBothWritable } from './judge.ts';

const period = (node: string, firstAnsweredAtMs: number, lastAskedAtMs: number): WritablePeriod => ({
  node,
  firstAnsweredAtMs,
  lastAskedAtMs,
});

it('finds a lost write, although an unacknowledged one keeps the count right', () => {
  const writes = [1, 2, 3].map((number) => ({ number, node: 'a', address: '', sentAtMs: 0 }));
  expect(lostWrites(writes, ['1', '3', '4'])).toEqual([writes[1]]);
});

it.each([
  ['an overlap', period('b', 19, 30), true],
  ['a single answer in the meantime', period('b', 15, 14), true],
  ['a successor', period('b', 21, 30), false],
  ['an early question that was answered late', period('b', 25, 15), false],
  ['a late answer of the predecessor', period('b', 15, 5), false],
  ['a second session of the same server', period('a', 15, 30), false],
])('judges whether %s proves two writable servers', (_name, other, expected) => {
  expect(wereBothWritable([period('a', 10, 20), other])).toBe(expected);
});
