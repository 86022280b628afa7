import { expect, it, vi } from 'vitest';
import { byKey, derived } from '../../../../src/core/base/derived.ts';

it('computes the value once for each object, in any order of calls', () => {
  const isLong = vi.fn((list: readonly number[]) => list.length > 1);
  const ask = derived(isLong);
  const [short, long] = [[1], [1, 2]];
  expect([short, short, long, short, long].map((list) => ask(list))).toEqual([false, false, true, false, true]);
  expect(isLong).toHaveBeenCalledTimes(2);
});

it('finds the first of two with one key', () => {
  const items = [1, 2].map((at) => ({ key: 'a', at }));
  expect(byKey(items).get('a')).toBe(items[0]);
});
