import { expect, test } from 'vitest';
import { actionsOf, assignmentsOf, clone, clusterStateOf, dummy, location, meta, primitiveOf } from '../cluster.ts';

const operations = (...written: string[]): string =>
  `<operations>${written.map((more, index) => `<op id="op-${index}" ${more}/>`).join('')}</operations>`;

test('a resource that is not installed is banned from the node, even if failures are ignored', () => {
  const resources = dummy('a', operations('name="monitor" interval="0" on-fail="ignore"'));
  expect(assignmentsOf({ resources, one: { did: { a: 'monitor=5' } } })).toEqual({ a: 'two' });
  expect(assignmentsOf({ resources, one: { did: { a: 'monitor=4' } } })).toEqual({ a: 'one' });
});

test('a resource that is still starting with old parameters restarts, because it cannot reload yet', () => {
  const parameters = '<instance_attributes id="p"><nvpair id="p-x" name="x" value="new"/></instance_attributes>';
  const cluster = clusterStateOf({ resources: dummy('a', parameters), one: { did: { a: 'start=-1' } } });
  const [record] = primitiveOf(cluster, 'a').records.values();
  expect(record?.definition).toBe('restart');
});

test('a failed demote uses the on-fail of the monitor of the promoted role', () => {
  const watch = (onFail: string) =>
    actionsOf({
      resources: clone('c', dummy('a', operations(`name="monitor" interval="9" role="Promoted" ${onFail}`)), {
        promotable: 'true',
        'clone-max': '1',
      }),
      one: { did: { a: 'start=0 promote=0 demote=1' } },
      two: { did: { a: 'monitor=7' } },
    });
  expect(watch('')).toBe('recover a:0 one');
  expect(watch('on-fail="block"')).toBe('');
});

test('a failure with on-fail=stop keeps the resource stopped everywhere until a cleanup', () => {
  const resources = dummy('a', operations('name="monitor" interval="10s" on-fail="stop"'));
  const two = { did: { a: 'monitor=7' } };
  expect(assignmentsOf({ resources, one: { did: { a: 'start=0 monitor/10000=1 stop=0' } }, two })).toEqual({ a: '-' });
  expect(assignmentsOf({ resources, one: { did: { a: 'start=0 stop=0' } }, two })).toEqual({ a: 'one' });
});

test('failures with parameters that have since changed do not count', () => {
  const parameters = '<instance_attributes id="p"><nvpair id="p-x" name="x" value="new"/></instance_attributes>';
  const limit = '<meta_attributes id="m"><nvpair id="m-t" name="migration-threshold" value="1"/></meta_attributes>';
  const one = { did: { a: 'start=1' }, attributes: { 'fail-count-a#start_0': '1' } };
  expect(assignmentsOf({ resources: dummy('a', limit), one })).toEqual({ a: 'two' });
  expect(assignmentsOf({ resources: dummy('a', limit + parameters), one })).toEqual({ a: 'one' });
  const unkept = { ...one, did: { a: 'start=1!' } };
  expect(assignmentsOf({ resources: dummy('a', limit + parameters), one: unkept })).toEqual({ a: 'two' });
});

test('once a failure has been ignored, the fail count bans the resource from no node', () => {
  const limit = '<meta_attributes id="m"><nvpair id="m-t" name="migration-threshold" value="1"/></meta_attributes>';
  const resources = dummy('a', limit + operations('name="start" interval="0" on-fail="ignore"'));
  const having = (did: string) =>
    assignmentsOf({ resources, one: { did: { a: did }, attributes: { 'fail-count-a#start_0': '1' } } });
  expect(having('start=1')).toEqual({ a: 'one' });
  expect(having('start=0')).toEqual({ a: 'two' });
});

test('a probe whose failure is ignored means "not running"', () => {
  const ignored = operations('name="monitor" interval="0" on-fail="ignore"');
  const one = { did: { a: 'monitor=1' } };
  expect(actionsOf({ resources: dummy('a', ignored), one, two: { did: { a: 'monitor=7' } } })).toBe('start a one');
});

test('an unmanaged resource is stopped if its monitor reports that, even if failures are ignored', () => {
  const watched = operations('name="monitor" interval="10s" on-fail="ignore"');
  const one = { did: { a: 'start=0 monitor/10000=7' } };
  const cluster = clusterStateOf({ resources: dummy('a', watched), one, options: { 'maintenance-mode': 'true' } });
  expect(primitiveOf(cluster, 'a').active).toEqual([]);
});

test('a "not running" monitor with changed parameters does not count either, but an anonymous clone stays banned', () => {
  const parameters = '<instance_attributes id="p"><nvpair id="p-x" name="x" value="new"/></instance_attributes>';
  const one = { did: { a: 'start=0 monitor/10000=7' }, attributes: { 'fail-count-a#monitor_10000': 'INFINITY' } };
  const single = dummy('a', parameters);
  expect(assignmentsOf({ resources: single, one })).toEqual({ a: 'one' });
  expect(assignmentsOf({ resources: clone('c', single, { 'clone-max': '1' }), one })).toEqual({ 'a:0': 'two' });
});

test('an instance that is blocked by a failed demote is still promoted', () => {
  const inside = dummy('a', operations('name="demote" interval="0" on-fail="block"'));
  const cluster = clusterStateOf({
    resources: clone('c', inside, { promotable: 'true' }),
    one: { did: { a: 'demote=1' } },
  });
  expect(primitiveOf(cluster, 'a:0').active[0]?.role).toBe(2);
});

test('with stop-orphan-resources=false a unique instance beyond clone-max is left running', () => {
  const resources = clone('c', dummy('a'), { 'globally-unique': 'true', 'clone-max': '1' });
  const cluster = { resources, one: { did: { 'a:0': 'start=0' } }, two: { did: { 'a:1': 'start=0' } } };
  expect(actionsOf(cluster)).toBe('stop a:1 two');
  expect(actionsOf({ ...cluster, options: { 'stop-orphan-resources': 'false' } })).toBe('');
});

test('a constraint refers to the clone, not to an orphan with the same name', () => {
  const cluster = { resources: clone('c', dummy('a')), constraints: location('c', 'two', '-INFINITY') };
  expect(actionsOf({ ...cluster, one: { did: { c: 'stop=0' } } })).toBe('start a:0 one');
});

test('operation defaults without on-fail leave a failed demote to the on-fail of the monitor', () => {
  const inside = dummy('a', operations('name="monitor" interval="9" role="Promoted" on-fail="block"'));
  const defaults = `<op_defaults>${meta('ops', { timeout: '30s' })}</op_defaults>`;
  const resources = clone('c', inside, { promotable: 'true' });
  expect(
    primitiveOf(clusterStateOf({ resources, defaults, one: { did: { a: 'demote=1' } } }), 'a:0').blocked,
  ).toBeDefined();
});

test('a failed stop blocks if it calls for fencing and fencing is off', () => {
  const resources = dummy('a', operations('name="stop" interval="0" on-fail="fence"'));
  expect(actionsOf({ resources, one: { did: { a: 'start=0 stop=1' } } })).toBe('');
  expect(actionsOf({ resources, one: { did: { a: 'start=0 stop=5' } } })).toBe('');
});

test('an unmanaged resource that was found stopped on a migration target does not run there', () => {
  const resources = dummy('a', meta('a', { 'is-managed': 'false' }));
  const cluster = clusterStateOf({
    resources,
    one: { did: { a: 'migrate_to=0' } },
    two: { did: { a: 'migrate_from=7' } },
  });
  expect(primitiveOf(cluster, 'a').active.map(({ node }) => node.name)).toEqual(['one']);
});

test('an rsc_expression that names no provider selects the agents of every provider', () => {
  const defaults = `<rsc_defaults><meta_attributes id="d"><rule id="r" score="0"><rsc_expression id="e" type="Dummy"/></rule>
    <nvpair id="n" name="target-role" value="Stopped"/></meta_attributes></rsc_defaults>`;
  const resources = `<primitive id="a" class="systemd" type="web"/>${dummy('d')}${clone('c', dummy('b'))}`;
  expect(actionsOf({ resources, defaults, nodes: ['one'] })).toBe('start a one');
});

test('without a fence device, the instance on an unhealthy node is surplus', () => {
  const options = { 'stonith-enabled': 'true', 'node-health-strategy': 'migrate-on-red' };
  const one = { did: { a: 'start=0' }, attributes: { '#health-disk': 'red' } };
  const resources = clone('c', dummy('a'), { 'clone-max': '1' });
  expect(actionsOf({ resources, options, one, two: { did: { a: 'start=0' } } })).toBe('stop a:0 one');
});
