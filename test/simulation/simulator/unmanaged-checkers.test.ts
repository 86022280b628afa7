/**
 * Tests which stops the checkers of S10 (order) and S21 (unmanaged means untouched) allow while a resource is
 * unmanaged.
 */
import { expect, it } from 'vitest';
import { createConstraintOrderChecker } from '../../../src/simulator/checkers/s10-constraint-order.ts';
import { createUnmanagedChecker } from '../../../src/simulator/checkers/s21-unmanaged.ts';

const inHand = { who: 'root', at: 'now' };
const group = (key: string, unmanaged?: object) => ({ key, ownership: 'running', unmanaged, configuration: { key } });
const stop = (key: string) => ({ type: 'operation', operation: { action: 'stop', group: key } });
const yields = (key: string) => ({ type: 'log', message: { code: 'split-yielded', fields: { group: key } } });

function scene(groups: object[], more: object = {}) {
  const objections: string[] = [];
  const world = { violate: (_: string, text: string) => objections.push(text), truth: { ofGroup: () => [1] } };
  const machine = { name: 'node1', index: 0, host: { alive: true }, files: { orders: [['disk', 'db']] } };
  const node = { groups, membership: { value: 'member' }, peer: {}, options: { self: 'node1' }, ...more };
  return { objections, world: world as never, daemon: { machine, engine: { node } } as never };
}

it.each([
  ['db', 'db#promoted', [], 1],
  ['db#promoted', 'db', [], 1],
  ['db', 'db#promoted', [yields('db#promoted')], 0],
])('S21: with %s unmanaged, a stop of %s after %j gives %i violations', (held, stopped, before, count) => {
  const { objections, world, daemon } = scene([group(held, inHand), group(stopped)]);
  const checker = createUnmanagedChecker();
  for (const effects of [[], before, [stop(stopped)]]) checker.stepped!(world, daemon, undefined, effects as never);
  expect(objections).toHaveLength(count);
});

it('S21: an earlier lost split brain does not excuse a stop when the group is unmanaged again', () => {
  const db = group('db', inHand);
  const { objections, world, daemon } = scene([db]);
  const checker = createUnmanagedChecker();
  const step = (unmanaged: object | undefined, ...effects: object[]): void => {
    db.unmanaged = unmanaged;
    checker.stepped!(world, daemon, undefined, effects as never);
  };
  step(inHand);
  step(undefined, yields('db'), stop('db'));
  step(undefined);
  step(inHand);
  expect(objections).toEqual([]);
  step(inHand, stop('db'));
  expect(objections).toHaveLength(1);
});

const tasks = [{ task: 'stop', resource: 'disk', node: 'node1' }];
const membership = { value: 'leaving' };

it.each([
  ['by the plan of a node that leaves', { membership, crm: { plan: { tasks, begun: new Set([0]) } } }, 1],
  [
    'by order of the other node, while this one leaves',
    { membership, peer: { report: { crm: { stops: ['disk'] } } } },
    1,
  ],
  ['because it has to give way', { membership }, 0],
])('S10: a disk that is stopped %s under an unmanaged database', (_, more, count) => {
  const { objections, world, daemon } = scene([group('disk'), group('db', inHand)], more);
  createConstraintOrderChecker().effect!(world, daemon, stop('disk') as never);
  expect(objections).toHaveLength(count);
});
