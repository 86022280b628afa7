import { expect, test } from 'vitest';
import type { SchedulerCase } from './cases.ts';
import { mutate } from './mutate.ts';
import { generate } from './random-cib/generate.ts';
import { writeXml } from './xml-tree.ts';

const made = (name: string, seed: number): SchedulerCase => ({
  name,
  title: name,
  xml: generate(seed).xml,
  now: '2020-100T12:30',
  expected: undefined as never,
});
const cases = [made('one', 11), made('two', 12), made('utilization', 13)];
const seeds = Array.from({ length: 300 }, (_, index) => index + 1);

test('a seed always makes the same changes, one to four of them', () => {
  for (const seed of seeds.slice(0, 20)) {
    const first = mutate(cases, seed);
    expect(mutate(cases, seed)).toEqual(first);
    const changes = first.title.split('; ').length;
    expect(changes).toBeGreaterThanOrEqual(1);
    expect(changes).toBeLessThanOrEqual(4);
  }
});

test('ids stay unique, the original stays as it is, and what differs between versions is left out', () => {
  const before = JSON.stringify(cases);
  for (const seed of seeds) {
    const { cib, title } = mutate(cases, seed);
    const configuration = writeXml(cib.children[0] as NonNullable<(typeof cib.children)[0]>);
    const ids = [...configuration.matchAll(/<(?!obj_ref|resource_ref)[a-z_]+ [^>]*?\bid="([^"]+)"/g)].map(
      ([, id]) => id,
    );
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    expect(title).not.toMatch(/^utilization:/);
  }
  expect(JSON.stringify(cases)).toBe(before);
});
