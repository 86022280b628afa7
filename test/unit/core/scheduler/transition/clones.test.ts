import { expect, test } from 'vitest';
import { decide } from '../../../../../src/core/scheduler/simulate.ts';
import { actionsOf, clone, clusterStateOf, colocation, dummy, location, md5, meta, nowS, order } from '../cluster.ts';

const both = { a: 'start=0', b: 'start=0' };
const partner = clone('d', dummy('b'), { interleave: 'true' });

test('an interleaved instance does not run after the promotion of one that is not to be promoted', () => {
  const actions = actionsOf({
    resources: clone('c', dummy('a'), { promotable: 'true' }) + partner,
    constraints: order('c', 'd', 'first-action="promote" then-action="start"'),
    one: { did: { ...both, a: 'promote=0' }, attributes: { 'master-a': '5' } },
    two: { did: both },
  });
  expect(actions).toBe('stop b:1 two');
});

test('an order after a stop ties an interleaved instance to the one that stops on its node', () => {
  const actions = actionsOf({
    resources: clone('c', dummy('a'), { 'clone-max': '1' }) + partner,
    constraints: order('c', 'd', 'first-action="stop" then-action="start"') + location('c', 'two', 100),
    one: { did: both },
    two: { did: { b: 'start=0' } },
  });
  expect(actions).toBe('move a:0 one two, restart b:0 one');
});

test('an interleaved instance without a partner may stop', () => {
  const actions = actionsOf({
    resources: clone('c', dummy('a')) + partner,
    constraints: order('c', 'd', 'then-action="stop"'),
    one: { did: both },
    two: { did: both, attributes: { standby: 'on' } },
  });
  expect(actions).toBe('stop a:1 two, stop b:1 two');
});

test('an instance beyond clone-max satisfies no order, even if it is untouchable', () => {
  const resources = clone('c', dummy('a'), { 'clone-max': '0', 'is-managed': 'false' }) + dummy('b');
  expect(actionsOf({ resources, constraints: order('c', 'b'), nodes: ['one'], one: { did: both } })).toBe('stop b one');
});

test('in a cycle of colocations, nothing starts with a resource that has no node', () => {
  const resources = dummy('a', meta('a', { 'target-role': 'Stopped' })) + dummy('b');
  const constraints = colocation('a', 'b') + colocation('b', 'a');
  expect(actionsOf({ resources, constraints, nodes: ['one'] })).toBe('start b one blocked');
});

const promotable = { promotable: 'true' };
const fit = { 'master-a': '5' };

test('nor does it run after the promotion of a group that is not to be promoted', () => {
  const resources = clone('c', `<group id="g">${dummy('a')}</group>`, promotable) + partner;
  const constraints = order('c', 'd', 'first-action="promote" then-action="start"');
  expect(actionsOf({ resources, constraints, nodes: ['one'], one: { did: both } })).toBe('stop b:0 one');
});

test('an instance restarted for another resource is promoted in the next transition, unless a monitor or order needs the role', () => {
  const isPromotedAgain = (inside = '', more = ''): boolean => {
    const resources = clone('c', dummy('a', inside), promotable) + dummy('b') + dummy('e');
    const one = { did: { a: 'promote=0' }, attributes: fit };
    const { cib } = clusterStateOf({ resources, constraints: order('b', 'c') + more, nodes: ['one'], one });
    return decide(cib, { nowS, md5 }).transition.some(({ task }) => task === 'promote');
  };
  expect(isPromotedAgain()).toBe(false);
  expect(isPromotedAgain('', order('c', 'e', 'first-action="promote" kind="Optional"'))).toBe(false);
  expect(isPromotedAgain('<operations><op id="m" name="monitor" interval="9s" role="Promoted"/></operations>')).toBe(
    true,
  );
  expect(isPromotedAgain('', order('c', 'e', 'first-action="promote" then-action="start"'))).toBe(true);
});

test('the reverse of an order blocks only a stop, and only for a stop', () => {
  const resources = clone('c', dummy('a'), promotable) + dummy('b');
  const after = (actions: string, did: Record<string, string>, attributes = {}): string =>
    actionsOf({ resources, constraints: order('c', 'b', actions), nodes: ['one'], one: { did, attributes } });
  expect(after('first-action="demote"', both, fit)).toBe('promote a:0 one');
  const failedStop = { a: 'promote=0', b: 'start=0 stop=1' };
  expect(after('first-action="promote" then-action="start"', failedStop)).toBe('demote a:0 one');
});

test('clone-min counts for stops too', () => {
  const resources = clone('c', dummy('a'), { 'clone-min': '2' }) + dummy('b');
  const constraints = order('c', 'b', 'first-action="stop" then-action="start"');
  expect(actionsOf({ resources, constraints, one: { did: { a: 'start=0' } } })).toMatch(/start b \w+ blocked/);
});
