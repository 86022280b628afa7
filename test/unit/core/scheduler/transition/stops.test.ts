import { expect, test } from 'vitest';
import { actionsOf, type Cluster, clone, colocation, dummy, location, meta, order, reportOf } from '../cluster.ts';

const promotable = { promotable: 'true' };
const resting = { maintenance: 'true' };
const running = { did: { a: 'start=0' } };
const both = { did: { a: 'start=0', b: 'start=0' } };
const stopped = { 'target-role': 'Stopped' };
const operations = (...configured: string[]): string =>
  `<operations>${configured.map((each, at) => `<op id="op-${at}" ${each}/>`).join('')}</operations>`;

test('for stops, the interleave option of the first clone decides', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a')) + clone('d', dummy('b'), { interleave: 'true' }),
    constraints: order('c', 'd', 'then-action="stop"'),
    one: { did: { a: 'monitor=7' } },
    two: both,
  };
  expect(actionsOf(cluster)).toBe('start a:1 one, restart b:0 two, start b:1 one');
});

test('a one-way order after a demotion that is not due blocks nothing', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), promotable) + dummy('b'),
    constraints: order('c', 'b', 'first-action="demote" then-action="start" symmetrical="false"'),
    nodes: ['one'],
    one: running,
  };
  expect(actionsOf(cluster)).toBe('start b one');
});

test('a resource ordered after the stop of a clone that runs nowhere keeps running', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), stopped) + dummy('b'),
    constraints: order('c', 'b', 'first-action="stop" then-action="start" require-all="false"'),
    nodes: ['one'],
    one: { did: { b: 'start=0' } },
  };
  expect(actionsOf(cluster)).toBe('');
});

test('a resource does not stop because its stop is ordered after an impossible start', () => {
  const cluster: Cluster = {
    resources: dummy('a', meta('a', resting)) + dummy('b'),
    constraints: order('a', 'b', 'then-action="stop"'),
    nodes: ['one'],
    one: { did: { b: 'start=0' } },
  };
  expect(actionsOf(cluster)).toBe('');
});

test('a clone that does not stop blocks no stop of a symmetrical order', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a')) + dummy('b', meta('b', stopped)),
    constraints: order('c', 'b', 'first-action="stop"'),
    nodes: ['one'],
    one: { did: { a: 'start=0 stop=1', b: 'start=0' } },
  };
  expect(actionsOf(cluster)).toBe('stop b one');
});

test('a resource in maintenance blocks no stop, even if it is blocked itself', () => {
  const cluster: Cluster = {
    resources: dummy('a', meta('a', stopped)) + dummy('b', meta('b', { ...resting, 'multiple-active': 'block' })),
    constraints: order('a', 'b'),
    one: both,
    two: { did: { b: 'start=0' } },
  };
  expect(actionsOf(cluster)).toBe('stop a one');
});

test('a blocked resource inside a container does not keep the container from stopping', () => {
  const cluster: Cluster = {
    resources:
      dummy('a', meta('a', stopped)) +
      dummy('b', meta('b', { container: 'a' }) + operations('name="start" interval="0" on-fail="block"')),
    nodes: ['one'],
    one: { did: { a: 'start=0', b: 'start=1' } },
  };
  expect(actionsOf(cluster)).toBe('stop a one');
});

test('an instance beyond clone-max does not count for clone-min', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), { 'clone-max': '1', 'clone-min': '2', 'is-managed': 'false' }) + dummy('b'),
    constraints: order('c', 'b') + location('b', 'one', 5),
    one: both,
    two: running,
  };
  expect(actionsOf(cluster)).toBe('stop b one');
});

test('an interleaved instance does not depend on one beyond clone-max', () => {
  const cluster: Cluster = {
    resources:
      clone('c', dummy('a'), { 'clone-max': '1', 'is-managed': 'false' }) +
      clone('d', dummy('b'), { interleave: 'true' }),
    constraints: order('c', 'd'),
    one: both,
    two: both,
  };
  expect(actionsOf(cluster)).toBe('stop b:1 two');
});

test('a promoted instance stays promoted if its primary is blocked', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), promotable) + dummy('b') + dummy('e', meta('e', stopped)),
    constraints: colocation('c', 'b', 'INFINITY', 'rsc-role="Promoted"') + order('e', 'b'),
    nodes: ['one'],
    one: { did: { a: 'promote=0' }, attributes: { 'master-a': '5' } },
  };
  expect(reportOf(cluster).revised.resources).toEqual({ a: { one: 'Promoted' }, b: {}, e: {} });
});

test('an interleaved group without a partner is not listed as starting', () => {
  const cluster: Cluster = {
    resources:
      clone('c', dummy('a'), stopped) + clone('d', `<group id="g">${dummy('b')}</group>`, { interleave: 'true' }),
    constraints: order('c', 'd'),
    nodes: ['one'],
  };
  expect(actionsOf(cluster)).toBe('');
});
