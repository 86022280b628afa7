/** Tests the leak detection of the chaos test. */
import { expect, it } from 'vitest';
import { growthOf, type Sample } from './leaks.ts';

const life = (...descriptors: number[]): Sample[] =>
  descriptors.map((count, at) => ({
    ...{ node: 'node1', program: 'agent host', pid: 1, atMs: at * 5000, descriptors: count, rssKb: 40_000 },
  }));

it('reports a program that keeps growing, but not one that was only starting', () => {
  const growth = (...descriptors: number[]) => growthOf(life(...descriptors), 'agent host').descriptorsGrowth;
  expect(growth(18, 35)).toBe(0);
  expect(growth(18, 35, 37, 35)).toBe(0);
  expect(growth(35, 38, 41, 44, 47, 50, 53)).toBe(15);
});
