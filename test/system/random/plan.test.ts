import { expect, it } from 'vitest';
import { suites } from '../../suites.ts';
import { cards } from './cards.ts';
import { featureCards } from './features.ts';
import { drawPair, drawRound } from './plan.ts';

const features = new Set([...Object.keys(featureCards), 'volume']);
const drawn = Array.from({ length: 60 }, (_, seed) => {
  const pair = drawPair(seed);
  return { pair, rounds: Array.from({ length: 20 }, (_, number) => drawRound(seed, pair, number)) };
});

it('draws every feature and every card, and each protection in both modes', () => {
  expect(new Set(drawn.flatMap(({ pair }) => pair.features))).toEqual(features);
  expect(new Set(drawn.map(({ pair }) => `${pair.mode} ${pair.protection}`)).size).toBe(8);
  const played = drawn.flatMap(({ rounds }) => rounds.flatMap(({ actions }) => actions.map(({ card }) => card)));
  expect(new Set(played)).toEqual(new Set(Object.keys(cards)));
});

it('draws a round alone as it does after the earlier ones', () => {
  expect(drawRound(7, drawPair(7), 12)).toEqual(drawn[7]!.rounds[12]);
});

it('never splits a pair without protection, and never gives a round two faults of disks', () => {
  for (const { pair, rounds } of drawn)
    for (const names of rounds.map(({ actions }) => actions.map(({ card }) => card))) {
      expect(names.filter((name) => name.includes('disk')).length).toBeLessThan(2);
      if (pair.protection === 'none') expect(names.join()).not.toMatch(/split|one-way|second-cable|freeze/);
    }
});

it('gives the gate every feature and protection, and the faults that only a long round shows', () => {
  const [, first, , seeds, , count] = suites.find(({ name }) => name === 'random')!.args!.gate!.map(Number);
  const pairs = Array.from({ length: seeds! }, (_, index) => [first! + index, drawPair(first! + index)] as const);
  const lasting = pairs
    .flatMap(([seed, pair]) => Array.from({ length: count! }, (_, index) => drawRound(seed, pair, index + 1).actions))
    .flatMap((actions) => actions.flatMap(({ card, endsAfterMs }) => (endsAfterMs === undefined ? card : [])));
  expect(new Set(pairs.flatMap(([, pair]) => pair.features))).toEqual(features);
  expect(new Set(pairs.flatMap(([, { mode, protection }]) => [mode, protection])).size).toBe(6);
  expect(lasting).toEqual(
    expect.arrayContaining(['hung-disk', 'hung-disk-follows', 'failing-page-follows', 'slow-unit']),
  );
});
