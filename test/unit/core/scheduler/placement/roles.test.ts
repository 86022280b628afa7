import { expect, test } from 'vitest';
import { actionsOf, type Cluster, clone, colocation, dummy, location, meta } from '../cluster.ts';

const promotable = { promotable: 'true' };
const running = { did: { a: 'start=0' } };
const grouped = (...members: string[]): string =>
  clone('c', `<group id="g">${members.join('')}</group>`, { promotable: 'true' });

test('a member with a negative priority does not keep its group from being promoted', () => {
  const cluster: Cluster = {
    resources: grouped(dummy('a', meta('a', { priority: '-3' }))),
    nodes: ['one'],
    one: { ...running, attributes: { 'master-a': '5' } },
  };
  expect(actionsOf(cluster)).toBe('promote a:0 one');
});

test('a group is demoted if its untouchable member is not promoted', () => {
  const cluster: Cluster = {
    resources: grouped(dummy('a'), dummy('b')),
    nodes: ['one'],
    one: { did: { a: 'promote=0', b: 'stop=1' } },
  };
  expect(actionsOf(cluster)).toBe('demote a:0 one');
});

test('a colocation of the unpromoted role does not demote a group', () => {
  const cluster: Cluster = {
    resources: grouped(dummy('a')) + dummy('b'),
    constraints: colocation('c', 'b', 'INFINITY', 'rsc-role="Unpromoted"'),
    nodes: ['one'],
    one: { did: { a: 'promote=0', b: 'start=0' }, attributes: { 'master-a': '5' } },
  };
  expect(actionsOf(cluster)).toBe('');
});

test('the promotion score on a node that another instance leaves does not promote a new instance', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), { ...promotable, 'promoted-max': '2' }),
    one: { ...running, attributes: { 'master-a': '5' } },
    two: { did: { a: 'stop=0' }, attributes: { 'master-a': '100' } },
  };
  expect(actionsOf(cluster)).toBe('move a:0 one two, start a:1 one');
});

test('a rule for the role Started does not apply to a promotable clone', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), promotable),
    nodes: ['one'],
    constraints:
      '<rsc_location id="l" rsc="c"><rule id="r" role="Started" score="-INFINITY"><expression id="e" attribute="#uname" operation="defined"/></rule></rsc_location>',
  };
  expect(actionsOf(cluster)).toBe('start a:0 one');
});

test('a blocked instance counts among the resources of its node', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a')) + dummy('e') + dummy('b'),
    constraints: location('c', 'two', '-INFINITY') + location('e', 'two', 5),
    one: { did: { a: 'stop=1' } },
  };
  expect(actionsOf(cluster)).toBe('start a:1 one, start e two, start b two');
});
