import { expect, test } from 'vitest';
import { actionsOf, clone, dummy, location, meta, order, together } from '../cluster.ts';

const both = { a: 'start=0', b: 'start=0' };
const beside = clone('d', dummy('b'), { interleave: 'true' });

test('an interleaved instance does not run after the promotion of one that is not to be promoted', () => {
  const actions = actionsOf({
    resources: clone('c', dummy('a'), { promotable: 'true' }) + beside,
    constraints: order('c', 'd', 'first-action="promote" then-action="start"'),
    one: { did: { ...both, a: 'promote=0' }, attributes: { 'master-a': '5' } },
    two: { did: both },
  });
  expect(actions).toBe('stop b:1 two');
});

test('after a stop an interleaved instance has to do with the one that stops beside it', () => {
  const actions = actionsOf({
    resources: clone('c', dummy('a'), { 'clone-max': '1' }) + beside,
    constraints: order('c', 'd', 'first-action="stop" then-action="start"') + location('c', 'two', 100),
    one: { did: both },
    two: { did: { b: 'start=0' } },
  });
  expect(actions).toBe('move a:0 one two, restart b:0 one');
});

test('an interleaved instance with none beside it may stop', () => {
  const actions = actionsOf({
    resources: clone('c', dummy('a')) + beside,
    constraints: order('c', 'd', 'then-action="stop"'),
    one: { did: both },
    two: { did: both, attributes: { standby: 'on' } },
  });
  expect(actions).toBe('stop a:1 two, stop b:1 two');
});

test('nothing stands on an instance beyond clone-max, though it is left alone', () => {
  const resources = clone('c', dummy('a'), { 'clone-max': '0', 'is-managed': 'false' }) + dummy('b');
  expect(actionsOf({ resources, constraints: order('c', 'b'), nodes: ['one'], one: { did: both } })).toBe('stop b one');
});

test('in a circle of colocations nothing starts beside what has no place', () => {
  const resources = dummy('a', meta('a', { 'target-role': 'Stopped' })) + dummy('b');
  const constraints = together('a', 'b') + together('b', 'a');
  expect(actionsOf({ resources, constraints, nodes: ['one'] })).toBe('start b one blocked');
});
