import { describe, expect, it } from 'vitest';
import { accidents, modes, protections, type RecoveryCase, states, targets } from '../../../support/recovery-cases.ts';
import { nameOf, pairwiseCases, plansOf, validCases } from './selection.ts';

function pairsOf(cases: readonly RecoveryCase[]): string[] {
  const pairs = cases.map(Object.values).flatMap((values) => values.flatMap((a) => values.map((b) => `${a} ${b}`)));
  return [...new Set(pairs)].sort();
}

describe('the selection for whole hosts', () => {
  const cases = pairwiseCases();

  it('has at least 150 different cases, with every value of every dimension', () => {
    expect(new Set(cases.map(nameOf)).size).toBeGreaterThanOrEqual(150);
    expect(new Set(cases.flatMap(Object.values))).toEqual(
      new Set([states, accidents, targets, modes, protections].flat()),
    );
  });

  it('has every pair of values that a valid case has', () => {
    expect(pairsOf(cases)).toEqual(pairsOf(validCases()));
  });

  it('puts each case into exactly one shard', () => {
    const sharded = [1, 2, 3, 4].flatMap((number) => plansOf(cases, { number, count: 4 }));
    expect(sharded.map(nameOf).sort()).toEqual(cases.map(nameOf).sort());
  });
});
