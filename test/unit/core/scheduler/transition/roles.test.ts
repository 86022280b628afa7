/** Tests the effect of an order on an instance that is already promoted, and how a demotion is listed. */
import { expect, test } from 'vitest';
import { actionsOf, clone, dummy, location, order, transitionOf } from '../cluster.ts';

const leaves = location('x', 'one', '-INFINITY');
const ends = leaves + location('x', 'two', '-INFINITY');
const group = `<group id="x">${dummy('m')}</group>`;
const several = clone('x', dummy('m'), { 'clone-min': '1' });

test.each([
  ['the stop of a group that moves', group, 'stop', leaves, 'stop m one, start m two'],
  ['the start of a group that moves', group, 'start', leaves, 'stop m one, start m two'],
  ['a group that stops', group, 'start', ends, 'stop m one'],
  ['a clone that falls below clone-min', several, 'start', ends, 'stop m one'],
])('a promotion that is ordered after %s is not reverted', (_, first, action, bans, steps) => {
  const cluster = {
    resources: first + clone('c', dummy('a'), { promotable: 'true' }),
    constraints: bans + order('x', 'c', `first-action="${action}" then-action="promote"`),
    one: { did: { m: 'start=0', a: 'start=0 promote=0' }, attributes: { 'master-a': '10' } },
    two: { did: { m: 'monitor=7', a: 'start=0' }, attributes: { 'master-a': '5' } },
  };
  expect(transitionOf(cluster)).toBe(steps);
});

test('an instance that is demoted and promoted again on its node is listed among the actions', () => {
  const watch = '<operations><op id="m" name="monitor" interval="10" role="Promoted" on-fail="demote"/></operations>';
  const cluster = {
    resources: dummy('x') + clone('c', dummy('a', watch), { promotable: 'true' }),
    nodes: ['one'] as const,
    one: { did: { x: 'start=0', a: 'start=0 promote=0 monitor/10000=9' }, attributes: { 'master-a': '10' } },
  };
  expect(actionsOf(cluster)).toBe('re-promote a:0 one');
  const constraints = leaves + order('x', 'c', 'then-action="promote"');
  expect(actionsOf({ ...cluster, constraints })).toBe('stop x one, demote a:0 one');
});
