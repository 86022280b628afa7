/** `batch-limit`, `node-action-limit` and `migration-limit` on a pair with the real planner. */
import { describe, expect, it } from 'vitest';
import { cibOf, dummy } from '../../../planner/cluster.ts';
import { other } from './pair.ts';
import { drain, migrates, sixResources, startAll } from './parallel-actions.ts';

it.each<[Record<string, string>, number, number]>([
  [{}, 6, 3],
  [{ 'batch-limit': '0', 'node-action-limit': '-1', 'migration-limit': '1' }, 6, 3],
  [{ 'batch-limit': '1' }, 1, 1],
  [{ 'node-action-limit': '2' }, 4, 2],
  [{ 'batch-limit': '3', 'node-action-limit': '2' }, 3, 2],
])('with %o, %i starts run at once, %i on a node, and all complete', (limits, total, perNode) => {
  const { pair, ...peaks } = startAll(cibOf(sixResources(), limits));
  expect(peaks).toEqual({ total, perNode });
  expect([...pair.held.node1, ...pair.held.node2]).toHaveLength(6);
});

it('counts the notifications of a clone', () => {
  const notify = '<meta_attributes id="m"><nvpair id="m1" name="notify" value="true"/></meta_attributes>';
  const { pair, total } = startAll(cibOf(`<clone id="all">${notify}${dummy('a')}</clone>`, { 'batch-limit': '1' }));
  expect(total).toBe(1);
  expect(pair.held).toEqual({ node1: ['a'], node2: ['a'] });
  for (const node of Object.values(pair.nodes)) expect(node.changes).toContain('notify a#0');
});

describe.each(['node1', 'node2'] as const)('when %s goes into standby', (name) => {
  it.each<[Record<string, string>, number, RegExp]>([
    [{}, 3, /^migrate/],
    [{ 'migration-limit': '1' }, 1, /^migrate/],
    [{ 'migration-limit': '2' }, 2, /^migrate/],
    [{ 'node-action-limit': '1' }, 1, /^migrate/],
    [{ 'batch-limit': '1' }, 1, /./],
  ])('with %o, %i migrations run at once', (limits, expected, counted) => {
    const { pair, total } = drain(cibOf(sixResources(migrates), limits), name, counted);
    expect(total).toBe(expected);
    expect(pair.held[other(name)]).toHaveLength(6);
  });

  it('limits stops and starts together', () => {
    const { pair, total } = drain(cibOf(sixResources(), { 'batch-limit': '1' }), name);
    expect(total).toBe(1);
    expect(pair.held[other(name)]).toHaveLength(6);
  });
});
