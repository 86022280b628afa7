import { expect, it } from 'vitest';
import { divide, ownShare } from './phases.ts';

it('gives overlapping time to the first span, and uncovered time to the cluster manager', () => {
  const spans = [
    { name: 'promote', fromMs: 130, toMs: 160 },
    { name: 'monitor', fromMs: 50, toMs: 140 },
    { name: 'monitor', fromMs: 190, toMs: 500 },
    { name: 'earlier', fromMs: 0, toMs: 100 },
  ];
  expect([...divide(100, 200, spans)]).toEqual([
    ['monitor', 40],
    ['promote', 30],
    [ownShare, 30],
  ]);
});
