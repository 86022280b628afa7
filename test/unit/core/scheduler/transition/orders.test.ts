import { expect, test } from 'vitest';
import { actionsOf, clone, colocation, dummy, location, meta, order } from '../cluster.ts';

const stopped = { 'target-role': 'Stopped' };
const runs = { did: { a: 'start=0', b: 'start=0' } };
const failed = { did: { a: 'start=0 monitor/10000=1', b: 'start=0' } };

test('with clone-min, enough instances suffice, and none of them restarts the second resource', () => {
  const recovery = (options: Record<string, string>): string =>
    actionsOf({
      resources: clone('c', dummy('a'), options) + dummy('b'),
      constraints: order('c', 'b'),
      one: failed,
      two: { did: { a: 'start=0' } },
    });
  expect(recovery({})).toBe('recover a:0 one, restart b one');
  expect(recovery({ 'clone-min': '1' })).toBe('recover a:0 one');
});

test('a resource frozen by a lost ticket blocks the stop of its prerequisite, but an unmanaged one does not', () => {
  const stop = (options: Record<string, string>, constraint = ''): string =>
    actionsOf({
      resources: dummy('a', meta('a', stopped)) + dummy('b', meta('b', options)),
      constraints: order('a', 'b') + constraint,
      one: runs,
    });
  expect(stop({ 'is-managed': 'false' })).toBe('stop a one');
  expect(stop({}, '<rsc_ticket id="t" rsc="b" ticket="T" loss-policy="freeze"/>')).toBe('stop a one blocked');
});

test('a blocked promotion is listed although the instance starts', () => {
  const promotable = clone('c', dummy('b'), { promotable: 'true', 'clone-max': '1' });
  const constraints = order('a', 'c', 'first-action="start" then-action="promote"');
  const two = { is: 'in_ccm="false" crmd="offline" join="down" expected="down"' };
  const one = { attributes: { 'master-b': '5' } };
  const resources = dummy('a', meta('a', stopped)) + promotable;
  expect(actionsOf({ resources, constraints, one, two })).toBe('promote b:0 one blocked');
});

test('without quorum, freeze prevents new promotions, and demote demotes running instances', () => {
  const resources = clone('c', dummy('a'), { promotable: 'true', 'clone-max': '1' });
  const actions = (policy: string, did: string): string => {
    const one = { did: { a: did }, attributes: { 'master-a': '5' } };
    return actionsOf({ resources, quorum: false, options: { 'no-quorum-policy': policy }, one });
  };
  expect(actions('freeze', 'start=0')).toBe('');
  expect(actions('freeze', 'promote=0')).toBe('');
  expect(actions('demote', 'start=0')).toBe('');
  expect(actions('demote', 'promote=0')).toBe('demote a:0 one');
});

test('only a primitive that does not stop blocks the stop of its prerequisite, not a group or clone', () => {
  const stop = (then: string, resource: string): string =>
    actionsOf({
      resources: dummy('a', meta('a', stopped)) + resource,
      constraints: order('a', then),
      one: { did: { a: 'start=0', b: 'start=0 stop=1' } },
    });
  expect(stop('b', dummy('b'))).toBe('stop a one blocked');
  expect(stop('g', `<group id="g">${dummy('b')}</group>`)).toBe('stop a one');
});

test('a resource ordered after a blocked or frozen one starts only on the same node', () => {
  const start = (constraints: string, did: string): string =>
    actionsOf({ resources: dummy('a') + dummy('b'), constraints, one: { did: { a: did } }, nodes: ['one'] });
  const frozen = '<rsc_ticket id="t" rsc="a" ticket="T" loss-policy="freeze"/>';
  expect(start(order('a', 'b'), 'start=0 stop=1')).toBe('start b one blocked');
  expect(start(order('a', 'b') + frozen, 'start=0')).toBe('start b one blocked');
  expect(start(colocation('b', 'a'), 'start=0 stop=1')).toBe('start b one');
});

test('with require-all=false, a group always counts as enough', () => {
  const start = (first: string): string => {
    const sets = `<resource_set id="s" require-all="false"><resource_ref id="${first}"/></resource_set>
      <resource_set id="t"><resource_ref id="z"/></resource_set>`;
    const resources = `<group id="g">${dummy('a', meta('a', stopped))}</group>${dummy('z')}`;
    return actionsOf({ resources, constraints: `<rsc_order id="o">${sets}</rsc_order>`, nodes: ['one'] });
  };
  expect(start('a')).toBe('start z one blocked');
  expect(start('g')).toBe('start z one');
});

test('unfencing restarts only the resources that require it', () => {
  const fencer = '<primitive id="f" class="stonith" type="fence_dummy"/>';
  const b = dummy('b', meta('b', { requires: 'fencing' }));
  const resources = fencer + dummy('a', meta('a', { requires: 'unfencing' })) + b;
  const one = { did: { a: 'start=0', b: 'start=0' } };
  const actions = actionsOf({ resources, options: { 'stonith-enabled': 'true' }, one, nodes: ['one'] });
  expect(actions).toBe('fence one, start f one, restart a one');
});

test('with require-all=false or clone-min, nothing runs without enough resources, whatever the kind of the order', () => {
  const stop = (options: Record<string, string>, more: string, inside = dummy('a')): string =>
    actionsOf({
      resources: clone('c', inside, { ...stopped, ...options }) + dummy('b'),
      constraints: order('c', 'b', more),
      one: { did: { b: 'start=0' } },
      nodes: ['one'],
    });
  for (const more of ['kind="Optional"', 'kind="Serialize"', 'symmetrical="false"']) {
    expect(stop({}, more)).toBe('');
    expect(stop({ 'clone-min': '1' }, more)).toBe('stop b one');
    expect(stop({}, `require-all="false" ${more}`)).toBe('stop b one');
    expect(stop({ 'clone-min': '1' }, more, `<group id="g">${dummy('a')}</group>`)).toBe('');
  }
});

const set = (members: string, more = ''): string =>
  `<resource_set id="set-${members}" ${more}>${[...members].map((id) => `<resource_ref id="${id}"/>`).join('')}</resource_set>`;

test('clone-min counts in an order of two resources, not in sets', () => {
  const actions = (constraints: string): string =>
    actionsOf({
      resources: clone('c', dummy('a'), { 'clone-min': '2' }) + dummy('b'),
      constraints: location('c', 'two', '-INFINITY') + constraints,
      one: runs,
    });
  expect(actions(order('c', 'b') + location('b', 'one', 1))).toBe('stop b one');
  expect(actions(`<rsc_order id="o">${set('cb')}</rsc_order>${location('b', 'one', 1)}`)).toBe('');
});

test('all members of a set come before the next set, or only the last with sequential=true', () => {
  const actions = (more: string): string =>
    actionsOf({
      resources: dummy('a', meta('a', stopped)) + dummy('b') + dummy('c'),
      constraints: `<rsc_order id="o" symmetrical="false">${set('ab', more)}${set('c')}</rsc_order>`,
      nodes: ['one'],
      one: { did: { b: 'start=0' } },
    });
  expect(actions('')).toBe('start c one blocked');
  expect(actions('sequential="true"')).toBe('start c one');
});

test('a resource ordered after the stop of a clone restarts when the instance on its node stops', () => {
  const resources = clone('c', dummy('a'), stopped) + dummy('b');
  const constraints = order('c', 'b', 'first-action="stop" then-action="start"');
  expect(actionsOf({ resources, constraints, nodes: ['one'], one: runs })).toBe('stop a:0 one, restart b one');
});

test('an interleaved instance without a partner is not listed as blocked, whatever else blocks it', () => {
  const resources = clone('c', dummy('a'), stopped) + clone('d', dummy('b'), { interleave: 'true' });
  expect(actionsOf({ resources, constraints: order('c', 'd'), quorum: false })).toBe('');
});

test('a mandatory dependent of a blocked cloned group is blocked too', () => {
  const resources = dummy('z', meta('z', stopped)) + clone('c', `<group id="g">${dummy('a')}</group>`) + dummy('b');
  const constraints = order('z', 'c') + colocation('b', 'c');
  expect(actionsOf({ resources, constraints, nodes: ['one'] })).toBe('start a:0 one blocked, start b one blocked');
});

test('a mandatory dependent of a clone without a node is blocked, although it was assigned first', () => {
  const resources = clone('c', dummy('a'), stopped) + dummy('b');
  const constraints = colocation('b', 'c') + colocation('c', 'b', 100);
  expect(actionsOf({ resources, constraints, nodes: ['one'] })).toBe('start b one blocked');
});

test('a container is stopped first if a resource failed inside it, even where it is not known to run', () => {
  const resources = dummy('a', meta('a', { container: 'b' })) + dummy('b');
  const one = { did: { a: 'start=1', b: 'monitor=7' } };
  expect(actionsOf({ resources, nodes: ['one'], one })).toBe('recover a one, restart b one');
});

test('a set with require-all=false counts in addition to an earlier order of the same two resources', () => {
  const any = set('a', 'sequential="false" require-all="false"');
  const constraints = `${order('a', 'b', 'symmetrical="false"')}<rsc_order id="o">${any}${set('b')}</rsc_order>`;
  const resources = dummy('a', meta('a', stopped)) + dummy('b');
  expect(actionsOf({ resources, constraints, nodes: ['one'], one: { did: { b: 'start=0' } } })).toBe('stop b one');
});
