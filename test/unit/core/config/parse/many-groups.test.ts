import { expect, it } from 'vitest';
import { EarlierGroups, type ParsedGroup } from '../../../../../src/core/config/parse/earlier-groups.ts';

const groupOf = (index: number, ...words: string[]): ParsedGroup =>
  ({ group: { index }, words: words.map((text) => ({ text })) }) as unknown as ParsedGroup;

it('compares a new group only with the few of thousands that it may conflict with', () => {
  const groups = new EarlierGroups();
  for (let at = 0; at < 3000; at++) groups.add(groupOf(at, `10.0.${at >> 8}.${at & 255}/8`, `Dummy::d${at}`, 'apache'));
  groups.add(groupOf(3000, 'web', '10x9y9z9'));
  const indexes = (found: readonly ParsedGroup[]): number[] => found.map(({ group }) => group.index);
  expect(indexes(groups.matching('10.9.9.9', ['10.9.9.9']))).toEqual([3000]);
  expect(indexes(groups.matching('db', ['db', '10-0-0-7/8']))).toEqual([7]);
  expect(indexes(groups.withResource('IPaddr2::10.0.1.0/24'))).toEqual([256]);
  expect(groups.withResource('apache')).toHaveLength(10);
});
