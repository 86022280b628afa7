import { expect, test } from 'vitest';
import { differOnlyInListing } from './listed-afterwards.ts';
import type { SimulationReport, TransitionEntry } from './report-types.ts';

const answer = (ops: string, places: Record<string, string>): SimulationReport => ({
  nodesBefore: {},
  nodes: { one: 'online' },
  actions: [{ action: 'stop', resource: 'ip', from: 'one', to: null }],
  current: { resources: {}, flags: {} },
  revised: { resources: { ip: places }, flags: {} },
  transition: ops.split(' ').map((op): TransitionEntry => ({ op, resource: 'ip', node: 'one' })),
});
const ours = answer('stop', {});
const listed = { one: 'Started' };

test('a monitor cancelled after the stop explains why a resource is listed as running', () => {
  expect(differOnlyInListing(answer('stop cancel', listed), ours)).toBe(true);
  expect(differOnlyInListing(answer('stop clear_failcount cancel', listed), ours)).toBe(true);
});

test('it hides no other difference', () => {
  const others = [
    answer('stop', listed),
    answer('cancel stop', listed),
    answer('stop cancel start', listed),
    answer('stop cancel', { one: 'Promoted' }),
    answer('stop cancel', { ...listed, two: 'Started' }),
    { ...answer('stop cancel', listed), nodes: { one: 'offline' } },
    { ...answer('stop cancel', listed), actions: [] },
  ];
  expect(others.filter((other) => differOnlyInListing(other, ours))).toEqual([]);
  expect(differOnlyInListing(ours, ours)).toBe(false);
});
