/** Tests that an instance that cannot be stopped or demoted still counts, so that no other replaces it. */
import { expect, test } from 'vitest';
import { actionsOf, clone, dummy, location, order, transitionOf } from '../cluster.ts';

const stopThenDemote = order('x', 'c', 'first-action="stop" then-action="demote"');
const handOver = (inside: string, options: Record<string, string> = {}) => ({
  resources: dummy('x') + clone('c', inside, { promotable: 'true', ...options }),
  constraints: stopThenDemote,
  one: { did: { x: 'start=0 stop=1', a: 'start=0 promote=0' }, attributes: { 'master-a': '-1' } },
  two: { did: { x: 'monitor=7', a: 'start=0' }, attributes: { 'master-a': '10' } },
});

test.each([dummy('a'), `<group id="g">${dummy('a')}</group>`])(
  'no instance is promoted instead of one whose demotion is blocked: %s',
  (inside) => {
    expect(actionsOf(handOver(inside))).toBe('demote a:0 one blocked, promote a:1 two blocked');
    expect(transitionOf({ ...handOver(inside), constraints: '' })).toBe('demote a one, promote a two');
  },
);

test('no instance is promoted instead of one that must stop and cannot be demoted', () => {
  const constraints = stopThenDemote + location('c', 'one', '-INFINITY');
  expect(actionsOf({ ...handOver(dummy('a')), constraints })).toBe('stop a:0 one blocked, promote a:1 two blocked');
});

test('a blocked demotion prevents no promotion within promoted-max', () => {
  expect(actionsOf(handOver(dummy('a'), { 'promoted-max': '2' }))).toBe('demote a:0 one blocked, promote a:1 two');
});

const left = 'in_ccm="false" crmd="offline" join="down" expected="down"';
const locked = { 'shutdown-lock': 'true' };

test('no instance is promoted while an unreachable one is promoted', () => {
  const cluster = {
    resources: clone('c', dummy('a'), { promotable: 'true' }),
    options: locked,
    one: { did: { a: 'start=0' }, attributes: { 'master-a': '10' } },
    two: { did: { a: 'start=0 promote=0' }, is: left },
  };
  expect(transitionOf(cluster)).toBe('');
});

test.each([dummy('a'), `<group id="g">${dummy('a')}</group>`])(
  'a resource still listed on a node that has left does not restart on the peer: %s',
  (resources) => {
    const cluster = { resources, options: locked, two: { did: { a: 'start=0' }, is: left } };
    expect(transitionOf({ ...cluster, one: { did: { a: 'start=1' } } })).toBe('stop a one');
    expect(actionsOf({ ...cluster, one: { did: { a: 'start=1' } } })).toBe('stop a one');
    expect(transitionOf({ ...cluster, one: { did: { a: 'start=0' } } })).toBe('');
  },
);

test('an instance still listed as promoted on a node that has left is not promoted on the peer', () => {
  const cluster = {
    resources: clone('c', dummy('a'), { promotable: 'true', 'globally-unique': 'true', 'clone-max': '1' }),
    options: locked,
    one: { did: { 'a:0': 'start=0' }, attributes: { 'master-a:0': '10' } },
    two: { did: { 'a:0': 'start=0 promote=0' }, is: left },
  };
  expect(transitionOf(cluster)).toBe('');
});
