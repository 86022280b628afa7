import { expect, test } from 'vitest';
import { actionsOf, clone, dummy, meta, order } from '../cluster.ts';

const left = 'in_ccm="false" crmd="offline" join="down" expected="down"';

test('the history of a node that has left does not disturb a resource running elsewhere, but prevents a new start', () => {
  const cluster = { resources: dummy('a'), options: { 'shutdown-lock': 'true' } };
  const two = { is: left, did: { a: 'start=0' } };
  expect(actionsOf({ ...cluster, two, one: { did: { a: 'start=0' } } })).toBe('');
  expect(actionsOf({ ...cluster, two, one: { did: { a: 'start=0 monitor/10000=7' } } })).toBe('stop a one');
});

test('a resource that failed on a fenced node is recovered, but failures on a lost node are disregarded', () => {
  const fencing = {
    resources: `${dummy('a')}${dummy('b')}<primitive id="f" class="stonith" type="fence_dummy"/>`,
    options: { 'stonith-enabled': 'true' },
    two: { did: { a: 'monitor=7', b: 'monitor=7' } },
  };
  const did = { a: 'start=0 monitor/10000=1', b: 'start=0 stop=1' };
  const lost = 'in_ccm="false" crmd="offline" join="member" expected="member"';
  expect(actionsOf({ ...fencing, one: { did } })).toContain('recover a one two');
  expect(actionsOf({ ...fencing, one: { did, is: lost } })).toContain('move a one two');
});

test('nothing starts after the promotion of a resource that has no promoted role', () => {
  const cluster = { resources: dummy('a') + dummy('b'), one: { did: { a: 'start=0', b: 'start=0' } } };
  const constraints = (action: string) => order('a', 'b', `first-action="${action}" then-action="start"`);
  expect(actionsOf({ ...cluster, constraints: constraints('promote') })).toContain('stop b one');
  expect(actionsOf({ ...cluster, constraints: constraints('start') })).not.toContain('stop b');
});

test('a fence device needs no stop on a lost node while it runs elsewhere, and stops everywhere if it must stop', () => {
  const device = (inside = '') => `<primitive id="f" class="stonith" type="fence_dummy">${inside}</primitive>`;
  const options = { 'stonith-enabled': 'true' };
  const running = { did: { f: 'start=0' } };
  const states = {
    one: running,
    two: { ...running, is: 'in_ccm="false" crmd="offline" join="member" expected="member"' },
  };
  expect(actionsOf({ resources: device(), options, ...states })).not.toContain('f two');
  expect(actionsOf({ resources: device(), options, ...states, two: { did: { f: 'start=0 stop=1' } } })).toContain(
    'recover f one',
  );
  const stopped = device(meta('f', { 'target-role': 'Stopped' }));
  expect(actionsOf({ resources: stopped, options, ...states })).toBe('fence two, stop f one, stop f two');
});

test('changed parameters are reloaded, but not before a demotion', () => {
  const changed = '<instance_attributes id="i"><nvpair id="n" name="x" value="new"/></instance_attributes>';
  const resources = clone('c', dummy('a', changed), { promotable: 'true' });
  const after = (did: string): string => actionsOf({ resources, nodes: ['one'], one: { did: { a: did } } });
  expect(after('start=0~')).toBe('reload a:0 one');
  expect(after('start=0~ promote=0~')).toBe('demote a:0 one');
});
