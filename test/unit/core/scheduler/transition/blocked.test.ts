/**
 * Tests which actions are blocked or triggered when another cannot be done. Each expectation was checked against
 * crm_simulate.
 */
import { expect, test } from 'vitest';
import { assignResources } from '../../../../../src/core/scheduler/placement/assign.ts';
import { buildTransition } from '../../../../../src/core/scheduler/transition/build-transition.ts';
import {
  actionsOf,
  type Cluster,
  clone,
  clusterStateOf,
  colocation,
  dummy,
  location,
  meta,
  order,
} from '../cluster.ts';

const stopped = { 'target-role': 'Stopped' };
const runs = (...ids: string[]) => ({ did: Object.fromEntries(ids.map((id) => [id, 'start=0'])) });
const idle = (...ids: string[]) => ({ did: Object.fromEntries(ids.map((id) => [id, 'monitor=7'])) });
const again = (more: string): string => `<rsc_order id="later" first="a" then="b" ${more}/>`;

test('of several orders between the same two actions the first counts', () => {
  const start = (constraints: string): string =>
    actionsOf({ resources: dummy('a', meta('a', stopped)) + dummy('b'), constraints, nodes: ['one'] });
  expect(start(order('a', 'b', 'kind="Optional"') + again(''))).toBe('start b one');
  expect(start(order('a', 'b') + again('kind="Optional"'))).toBe('start b one blocked');
});

test('an instance that cannot be stopped does not restart the dependents of its clone', () => {
  const resources = clone('c', dummy('a')) + dummy('b');
  const one = { did: { a: 'start=0 stop=1', b: 'start=0' } };
  expect(actionsOf({ resources, constraints: order('c', 'b'), one, two: runs('a') })).toBe('');
});

test('no resource can depend on one that is multiply active and blocked', () => {
  const resources = dummy('a', meta('a', { 'multiple-active': 'block' })) + dummy('b');
  expect(actionsOf({ resources, constraints: order('a', 'b'), one: runs('a', 'b'), two: runs('a') })).toBe(
    'stop b one',
  );
});

test('an interleaved instance needs a partner on its node to start, but none to stop or be demoted', () => {
  const start = (action: string): string =>
    actionsOf({
      resources: clone('c', dummy('a'), stopped) + clone('d', dummy('b'), { interleave: 'true' }),
      constraints: order('c', 'd', `first-action="${action}" then-action="start"`),
      nodes: ['one'],
    });
  expect(start('start')).toBe('');
  expect(start('stop')).toBe('start b:0 one');
});

test('a resource migrates although its parameters have changed', () => {
  const resources = dummy(
    'a',
    `${meta('a', { 'allow-migrate': 'true' })}<instance_attributes id="i"><nvpair id="n" name="x" value="new"/></instance_attributes>`,
  );
  const cluster = { resources, constraints: location('a', 'one', '-INFINITY'), one: runs('a'), two: idle('a') };
  expect(actionsOf(cluster)).toBe('migrate a one two');
});

test('with stop_unexpected, a resource keeps running on its assigned node unless it must restart there', () => {
  const startOf = (cluster: Partial<Cluster>): boolean => {
    const b = dummy('b', meta('b', { 'multiple-active': 'stop_unexpected', 'resource-stickiness': '5' }));
    const facts = clusterStateOf({
      resources: dummy('a') + b,
      constraints: order('a', 'b'),
      two: runs('b'),
      ...cluster,
    });
    return buildTransition(facts, assignResources(facts)).transition.some(
      ({ key, implied }) => key.startsWith('b_start') && !implied,
    );
  };
  expect(startOf({ one: runs('a', 'b') })).toBe(false);
  expect(startOf({ one: runs('b') })).toBe(true);
});

test('an instance that must leave its node stops, and a stopped instance takes the free node', () => {
  const cluster = { resources: clone('c', dummy('a')), one: runs('a'), two: idle('a') };
  expect(actionsOf({ ...cluster, constraints: location('c', 'one', '-INFINITY') })).toBe('stop a:0 one, start a:1 two');
});

test('an instance that is promoted on several nodes has a stop listed for each', () => {
  const cluster = { resources: dummy('a'), quorum: false, one: { did: { a: 'monitor=9' } } };
  expect(actionsOf({ ...cluster, two: { did: { a: 'monitor=9' } } })).toBe('stop a one, stop a two');
  expect(actionsOf({ ...cluster, one: runs('a'), two: runs('a') })).toBe('stop a one');
});

test('without quorum, freeze stops a redefined resource unless its node is unavailable', () => {
  const resources = dummy(
    'a',
    '<instance_attributes id="i"><nvpair id="n" name="x" value="new"/></instance_attributes>',
  );
  const frozen = {
    resources,
    quorum: false,
    options: { 'no-quorum-policy': 'freeze' },
    one: runs('a'),
    two: idle('a'),
  };
  expect(actionsOf(frozen)).toBe('stop a one');
  expect(actionsOf({ ...frozen, constraints: location('a', 'one', '-INFINITY') })).toBe('stop a one');
  expect(actionsOf({ ...frozen, one: { ...runs('a'), attributes: { standby: 'on' } } })).toBe('move a one two');
});

test('an order before a stop stops nothing that may run', () => {
  const resources = clone('c', dummy('a'), { 'is-managed': 'false' }) + dummy('b');
  expect(actionsOf({ resources, constraints: order('c', 'b', 'then-action="stop"'), one: runs('b') })).toBe('');
});

test('no resource can depend on an untouchable one on a node that is gone', () => {
  const resources = dummy('a', meta('a', { 'is-managed': 'false' })) + dummy('b');
  const two = { ...runs('a'), is: 'in_ccm="false" crmd="offline" join="member" expected="member"' };
  const fencer = '<primitive id="f" class="stonith" type="fence_dummy"/>';
  const options = { 'stonith-enabled': 'true' };
  const cluster = { resources: fencer + resources, constraints: order('a', 'b'), options, one: runs('b'), two };
  expect(actionsOf(cluster)).toBe('fence two, start f one, stop b one');
});

test('for a dependent of a group, only the location of the group counts', () => {
  const needsNothing = dummy('a', meta('a', { requires: 'nothing' }));
  const start = (inner: string, primary: string): string =>
    actionsOf({
      resources: needsNothing + inner,
      constraints: colocation('a', primary),
      quorum: false,
      nodes: ['one'],
    });
  expect(start(dummy('b'), 'b')).toBe('start a one blocked, start b one blocked');
  expect(start(`<group id="g">${dummy('b')}</group>`, 'g')).toBe('start a one, start b one blocked');
  expect(start(`<group id="g">${dummy('b')}</group>`, 'b')).toBe('start a one, start b one blocked');
});

test('without quorum, demote lets a promotable instance restart on its node', () => {
  const changed = '<instance_attributes id="i"><nvpair id="n" name="x" value="new"/></instance_attributes>';
  const cluster = { quorum: false, options: { 'no-quorum-policy': 'demote' }, nodes: ['one'] as const };
  const one = { did: { a: 'start=0 promote=0' } };
  expect(actionsOf({ ...cluster, resources: clone('c', dummy('a', changed), { promotable: 'true' }), one })).toBe(
    'restart a:0 one',
  );
  expect(actionsOf({ ...cluster, resources: dummy('a'), one })).toBe('restart a one');
});

test('no instance is promoted in a clone that may not start', () => {
  const group = `<group id="g">${dummy('a')}${dummy('b')}</group>`;
  const resources = clone('first', dummy('x'), stopped) + clone('c', group, { promotable: 'true' });
  const one = { ...runs('a'), attributes: { 'master-a': '10' } };
  const constraints = order('first', 'c', 'symmetrical="false"');
  expect(actionsOf({ resources, constraints, one, nodes: ['one'] })).toBe(
    'promote a:0 one blocked, promote b:0 one blocked',
  );
});

test('a resource that the migration target could not receive is still on the source', () => {
  const resources = dummy('a', meta('a', { 'allow-migrate': 'true' }));
  const cluster = { resources, one: { did: { a: 'start=0 migrate_to=0' } }, two: { did: { a: 'migrate_from=1' } } };
  expect(actionsOf(cluster)).toBe('recover a one');
  expect(actionsOf({ ...cluster, constraints: location('a', 'one', '-INFINITY') })).toBe('recover a one two');
  expect(actionsOf({ ...cluster, quorum: false })).toBe('stop a one');
});

const unmanaged = (id: string): string => dummy(id, meta(id, { 'is-managed': 'false' }));

test('a dependent keeps running with a failed primary that cannot be stopped', () => {
  const resources = clone('c', `<group id="g">${dummy('a')}${unmanaged('b')}</group>`) + dummy('d');
  const one = { did: { a: 'start=0 monitor/10000=1', b: 'start=0', d: 'start=0' } };
  expect(actionsOf({ resources, constraints: colocation('d', 'c'), nodes: ['one'], one })).toBe('stop a:0 one blocked');
});

test.each([
  ['not managed', unmanaged('b')],
  ['switched off', dummy('b', meta('b', stopped))],
])('in a cycle of colocations, a dependent stops if its primary in a group is %s and does not run', (_, primary) => {
  const resources = `<group id="g">${dummy('a')}${primary}</group>${dummy('d')}`;
  expect(actionsOf({ resources, constraints: colocation('a', 'd') + colocation('d', 'b'), two: runs('d') })).toBe(
    'stop d two',
  );
});
