import { expect, test } from 'vitest';
import { actionsOf, clone, dummy, location, meta } from '../cluster.ts';

test('a lost ticket has the node fenced although the resource is in maintenance, but not while the whole cluster is', () => {
  const actions = (own: Record<string, string>, options: Record<string, string> = {}): string =>
    actionsOf({
      resources: `<primitive id="f" class="stonith" type="fence_dummy"/>${dummy('a', meta('a', own))}`,
      constraints: '<rsc_ticket id="t" rsc="a" ticket="T" loss-policy="fence"/>',
      options: { 'stonith-enabled': 'true', ...options },
      one: { did: { a: 'start=0' } },
    });
  expect(actions({})).toBe('fence one, start f two, stop a one');
  expect(actions({ maintenance: 'true' })).toBe('fence one, start f two');
  expect(actions({}, { 'maintenance-mode': 'true' })).toBe('');
});

test('a node is unfenced before resources are probed on it', () => {
  const fencer = '<primitive id="f" class="stonith" type="fence_dummy"/>';
  const actions = (b: Record<string, string>, did: Record<string, string>, attributes = {}): string =>
    actionsOf({
      resources: fencer + dummy('a', meta('a', { requires: 'unfencing' })) + dummy('b', meta('b', b)),
      options: { 'stonith-enabled': 'true', 'stop-all-resources': 'true' },
      one: { did: { f: 'monitor=7', ...did }, attributes },
      nodes: ['one'],
    });
  const known = { a: 'monitor=7' };
  expect(actions({}, known)).toBe('fence one');
  expect(actions({ requires: 'fencing' }, known)).toBe('');
  expect(actions({ requires: 'fencing' }, {})).toBe('fence one');
  expect(actions({}, {}, { shutdown: '1' })).toBe('');
});

test('a failed stop has the node fenced although it is in maintenance', () => {
  const resources = `<primitive id="f" class="stonith" type="fence_dummy"/>${dummy('a')}`;
  const one = { did: { a: 'start=0 stop=1' }, attributes: { maintenance: 'true' } };
  expect(actionsOf({ resources, options: { 'stonith-enabled': 'true' }, one })).toBe('fence one, start f two');
});

test('a resource that requires unfencing does not migrate from a node being unfenced, but one that requires fencing does', () => {
  const actions = (requires: Record<string, string>): string =>
    actionsOf({
      resources: `<primitive id="f" class="stonith" type="fence_dummy"/>${dummy('a', meta('a', { requires: 'unfencing' }))}${dummy('b', meta('b', { 'allow-migrate': 'true', ...requires }))}`,
      constraints: location('b', 'two', 100),
      options: { 'stonith-enabled': 'true' },
      one: { did: { b: 'start=0' } },
      two: { did: { b: 'monitor=7' } },
    });
  expect(actions({})).toBe('fence one, fence two, start f one, start a two, move b one two');
  expect(actions({ requires: 'fencing' })).toBe('fence one, fence two, start f one, start a two, migrate b one two');
});

test('without a fence device, a surplus anonymous instance stops, and a surplus unique one is not touched', () => {
  const options = { 'stonith-enabled': 'true' };
  const runs = (id: string) => ({ did: { [id]: 'start=0' } });
  const anonymous = clone('c', dummy('a'), { 'clone-max': '1' });
  expect(actionsOf({ resources: anonymous, options, one: runs('a'), two: runs('a') })).toBe('stop a:1 two');
  const unique = (max: string): string => clone('c', dummy('a'), { 'globally-unique': 'true', 'clone-max': max });
  expect(actionsOf({ resources: unique('1'), options, one: runs('a:0'), two: runs('a:1') })).toBe('');
  expect(actionsOf({ resources: unique('0'), options, one: runs('a:0') })).toBe('stop a:0 one');
});
