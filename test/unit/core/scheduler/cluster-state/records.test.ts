import { expect, test } from 'vitest';
import {
  actionsOf,
  type Cluster,
  clone,
  dummy,
  location,
  meta,
  nowS,
  order,
  reportOf,
  transitionOf,
} from '../cluster.ts';

const left = 'in_ccm="false" crmd="offline" join="down" expected="down"';
const lost = 'in_ccm="false" crmd="offline" join="member" expected="member"';
const device = '<primitive id="f" class="stonith" type="fence_dummy"/>';
const fencing = { 'stonith-enabled': 'true' };
const promotable = { promotable: 'true' };
const old = `@${nowS - 900}`;
const forgetful = meta('a', { 'failure-timeout': '60s' });
const movable = dummy('a', meta('a', { 'allow-migrate': 'true' }));
const resting = { maintenance: 'true' };
const running = { did: { a: 'start=0' } };
const stopped = { 'target-role': 'Stopped' };
const single = clone('c', dummy('a'), { 'clone-max': '1' });
const operations = (...configured: string[]): string =>
  `<operations>${configured.map((each, at) => `<op id="op-${at}" ${each}/>`).join('')}</operations>`;
const standbyOnFail = 'name="monitor" interval="10s" on-fail="standby"';
const grouped = (...members: string[]): string =>
  clone('c', `<group id="g">${members.join('')}</group>`, { promotable: 'true' });

test('a partly migrated resource that is assigned back to its source restarts there', () => {
  const cluster: Cluster = {
    resources: movable,
    constraints: location('a', 'one', 50),
    one: { did: { a: 'migrate_to=0' } },
    two: { did: { a: `monitor=7${old}` } },
  };
  expect(transitionOf(cluster)).toBe('stop a one, stop a two, start a one');
});

test('a partly migrated resource whose source is fenced restarts on the target', () => {
  const cluster: Cluster = {
    resources: movable + device,
    options: fencing,
    one: { is: lost, did: { a: 'migrate_to=0' } },
    two: { did: { a: `monitor=7${old}` } },
  };
  expect(transitionOf(cluster)).toBe('stop a two, monitor f two, fence one, start f two, start a two');
});

test('a resource that failed while partly migrated is recovered from the target', () => {
  const cluster: Cluster = {
    resources: movable,
    constraints: location('a', 'two', 50),
    one: { did: { a: 'migrate_to=0 monitor/10000=1' } },
    two: { did: { a: `monitor=7${old}` } },
  };
  expect(actionsOf(cluster)).toBe('recover a two');
});

test('a migrated resource has left its source, even after a start on the target', () => {
  const cluster: Cluster = {
    resources: movable,
    constraints: location('a', 'one', 50),
    one: { did: { a: `migrate_to=0${old}` } },
    two: { did: { a: 'migrate_from=0 start=1' } },
  };
  expect(actionsOf(cluster)).toBe('recover a two one');
});

test('a migrated resource has left its source, even if the target is gone', () => {
  const cluster: Cluster = {
    resources: movable,
    one: { did: { a: 'migrate_to=0' } },
    two: { is: left, did: { a: 'migrate_from=0' } },
  };
  expect(actionsOf(cluster)).toBe('restart a one');
});

test('a failed migrate_from on a lost node is a failure on the source', () => {
  const cluster: Cluster = {
    resources: movable + device,
    options: fencing,
    one: { did: { a: 'migrate_to=0' } },
    two: { is: lost, did: { a: 'migrate_from=1' } },
  };
  expect(actionsOf(cluster)).toBe('fence two, recover a one, start f one');
});

test('a target with only an expired failure may have received the resource', () => {
  const cluster: Cluster = {
    resources: dummy('a', forgetful),
    options: { 'stop-all-resources': 'true' },
    one: { did: { a: 'migrate_to=0' } },
    two: { did: { a: `start=1${old}` } },
  };
  expect(actionsOf(cluster)).toBe('stop a two, stop a one');
});

test('a migration continues if its failure is ignored', () => {
  const cluster: Cluster = {
    resources: dummy(
      'a',
      meta('a', { 'allow-migrate': 'true' }) + operations('name="migrate_to" interval="0" on-fail="ignore"'),
    ),
    constraints: location('a', 'two', 50),
    one: { did: { a: 'migrate_to=1' } },
    two: { did: { a: `monitor=7${old}` } },
  };
  expect(actionsOf(cluster)).toBe('migrate a one two');
});

test('maintenance of the source does not hold a resource that has migrated', () => {
  const cluster: Cluster = {
    resources: dummy('a', meta('a', stopped)),
    one: { attributes: resting, did: { a: 'migrate_to=0' } },
    two: { did: { a: 'migrate_from=0' } },
  };
  expect(actionsOf(cluster)).toBe('stop a two');
});

test('an expired "not installed" stop blocks the resource, and does not show where it runs', () => {
  const cluster: Cluster = { resources: dummy('a', forgetful), one: { did: { a: `stop=5${old}` } } };
  expect(reportOf(cluster).revised.resources).toEqual({ a: {} });
});

test('a failure with on-fail=block expires in a clone', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a', forgetful + operations('name="start" interval="0" on-fail="block"'))),
    one: {
      did: { a: `start=1${old}` },
      attributes: { 'fail-count-a#start_0': '1', 'last-failure-a#start_0': String(nowS - 900) },
    },
    two: running,
  };
  expect(actionsOf(cluster)).toBe('start a:0 one');
});

test.each([
  ['is blocked', { did: { a: 'start=0 stop=1' } }],
  ['runs in maintenance', { ...running, attributes: resting }],
])('being found stopped is a failure also for a resource that %s on the peer', (_, one) => {
  const cluster: Cluster = { resources: dummy('a'), one, two: { did: { a: 'start=7' } } };
  expect(reportOf(cluster).current.resources).toEqual({ a: { one: 'Started', two: 'Started' } });
});

test('a pending stop does not replace the probe', () => {
  const cluster: Cluster = { resources: dummy('a'), one: { did: { a: 'stop=-1' } }, two: running };
  expect(transitionOf(cluster)).toBe('monitor a one');
});

test('a pending promotion leaves the other members of a group only started', () => {
  const cluster: Cluster = {
    resources: grouped(dummy('a'), dummy('b')),
    options: { 'stop-all-resources': 'true' },
    one: { did: { a: 'start=0 promote=-1', b: 'start=0' } },
  };
  expect(reportOf(cluster).actions.map(({ fromRole }) => fromRole ?? 'Started')).toEqual(['Promoted', 'Started']);
});

test('a node in maintenance that has left with a failure is fenced', () => {
  const cluster: Cluster = {
    resources: dummy('a') + device,
    options: fencing,
    two: { is: left, attributes: resting, did: { a: 'start=1' } },
  };
  expect(actionsOf(cluster)).toBe('fence two, start f one');
});

test('a failure on a node that has left counts under shutdown-lock', () => {
  const cluster: Cluster = {
    resources: dummy('a', operations(standbyOnFail)),
    options: { 'shutdown-lock': 'true' },
    one: running,
    two: { is: left, did: { a: 'start=0 monitor/10000=1' } },
  };
  expect(actionsOf(cluster)).toBe('stop a one blocked');
});

test('without fencing a node that has left stays in standby for its failure', () => {
  const cluster: Cluster = {
    resources: dummy('a', operations(standbyOnFail)),
    options: { 'shutdown-lock': 'true' },
    two: { is: left, did: { a: 'start=0 monitor/10000=1' } },
  };
  expect(reportOf(cluster).nodes).toEqual({ one: 'online', two: 'offline+standby+standby_onfail' });
});

test('a lost node does not block a resource that requires no fencing', () => {
  const cluster: Cluster = {
    resources: dummy('a', meta('a', { requires: 'quorum', 'multiple-active': 'block', ...stopped })) + device,
    options: fencing,
    one: { did: { a: 'start=0' } },
    two: { ...running, is: lost },
  };
  expect(actionsOf(cluster)).toBe('fence two, stop a one, stop a two, start f one');
});

test('a resource that requires no fencing is recovered from the node that is not fenced', () => {
  const cluster: Cluster = {
    resources: device + dummy('a'),
    options: fencing,
    one: { did: { f: 'monitor=1', a: 'start=0 stop=1' } },
    two: { did: { f: 'start=0' } },
  };
  expect(actionsOf(cluster)).toBe('fence one, recover f two, recover a one two');
});

test('an instance that has failed anywhere is listed without a role', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), { ...promotable, 'globally-unique': 'true', 'is-managed': 'false' }),
    one: { did: { 'a:0': 'start=0' } },
    two: { did: { 'a:0': 'start=1' } },
  };
  expect(reportOf(cluster).revised.resources).toEqual({ 'a:0': { one: 'Started', two: 'Started' }, 'a:1': {} });
});

test('no new monitor hides the failure that keeps a node in standby', () => {
  const cluster: Cluster = {
    resources: dummy('a', meta('a', { 'is-managed': 'false' }) + operations(standbyOnFail)),
    one: { did: { a: 'start=0 monitor/10000=1' } },
    two: { did: { a: 'monitor=7' } },
  };
  expect(transitionOf(cluster)).toBe('');
});

test('an anonymous clone is not monitored where it is stopped', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a', operations('name="monitor" interval="17s" role="Stopped"')), stopped),
    one: running,
    two: running,
  };
  expect(transitionOf(cluster)).toBe('stop a one, stop a two');
});

test('a record is kept on a node that is in standby for a failure', () => {
  const cluster: Cluster = {
    resources: dummy('a', operations(standbyOnFail)),
    one: { did: { a: 'start=0 monitor/10000=1', gone: 'monitor=7' } },
  };
  expect(transitionOf(cluster)).toBe('monitor a two, stop a one, start a two, monitor a two');
});

test('a reload is not called blocked when only the promotion is', () => {
  const cluster: Cluster = {
    resources:
      clone(
        'c',
        dummy('a', '<instance_attributes id="i"><nvpair id="n" name="x" value="new"/></instance_attributes>'),
        promotable,
      ) + dummy('b', meta('b', stopped)),
    constraints: order('b', 'c', 'then-action="promote"'),
    nodes: ['one'],
    one: { did: { a: 'start=0~' }, attributes: { 'master-a': '5' } },
  };
  expect(actionsOf(cluster)).toBe('reload a:0 one');
});

test('without a fence device, the instance on a leaving node is surplus', () => {
  const cluster: Cluster = {
    resources: single,
    options: fencing,
    one: { did: { a: 'start=0 monitor/10000=5' } },
    two: { ...running, attributes: { shutdown: '1' } },
  };
  expect(actionsOf(cluster)).toBe('stop a:1 two');
});

test('without a fence device, the instance without a location in an opt-in cluster is surplus', () => {
  const cluster: Cluster = {
    resources: single,
    options: { ...fencing, 'symmetric-cluster': 'false' },
    constraints: location('c', 'two', 5),
    one: running,
    two: running,
  };
  expect(actionsOf(cluster)).toBe('stop a:0 one');
});

test('without a fence device, the instance that has failed too often is surplus', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), { 'clone-max': '1', 'migration-threshold': '1' }),
    options: fencing,
    one: { ...running, attributes: { 'fail-count-a#monitor_10000': '1' } },
    two: running,
  };
  expect(actionsOf(cluster)).toBe('stop a:0 one');
});

test('without a fence device, the instance with the lower promotion score is surplus', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a'), { ...promotable, 'clone-max': '1' }),
    options: fencing,
    one: running,
    two: { ...running, attributes: { 'master-a': '5' } },
  };
  expect(actionsOf(cluster)).toBe('stop a:0 one');
});

test('an instance with a pending stop keeps its number', () => {
  const cluster: Cluster = { resources: single, one: { did: { a: 'stop=-1' } }, two: running };
  expect(actionsOf(cluster)).toBe('start a:0 one, stop a:1 two');
});

test('a "not installed" stop blocks no other instance of its clone', () => {
  const cluster: Cluster = {
    resources: clone('c', dummy('a', operations('name="stop" interval="0" on-fail="ignore"'))),
    one: { did: { a: 'start=0 stop=5' } },
    two: { did: { a: 'start=0 monitor/10000=7' } },
  };
  expect(actionsOf(cluster)).toBe('recover a:1 two');
});

test('a failed migration without a date is over when both ends have stopped', () => {
  const cluster: Cluster = {
    resources: dummy('a', meta('a', stopped)),
    one: { did: { a: 'migrate_to=1@0' } },
    two: { did: { a: 'monitor=7@0' } },
  };
  expect(transitionOf(cluster)).toBe('stop a one, stop a two');
  expect(reportOf(cluster).revised.resources).toEqual({ a: {} });
});

test('the stop on a migration source is not listed if the resource cannot restart there', () => {
  const cluster: Cluster = {
    resources: movable,
    quorum: false,
    one: { did: { a: 'migrate_to=0' } },
    two: { is: left, did: { a: 'migrate_from=0' } },
  };
  expect([actionsOf(cluster), transitionOf(cluster)]).toEqual(['', 'stop a one']);
});
