import { expect, test } from 'vitest';
import { simulate } from '../../../../../src/core/scheduler/simulate.ts';
import { actionsOf, clone, clusterStateOf, dummy, location, md5, meta, nowS, order } from '../cluster.ts';

const at = (secondsAgo: number): string => `@${nowS - secondsAgo}`;

/** The resource left `one` 20 seconds ago, and is assigned to `two`. */
const onTwo = (there: string, options: Record<string, string> = { 'allow-migrate': 'true' }): string =>
  actionsOf({
    resources: dummy('a', meta('a', options)),
    constraints: location('a', 'two', 'INFINITY'),
    one: { did: { a: `start=0${at(100)} migrate_to=0${at(20)}` } },
    two: { did: { a: there } },
  });

test('an interrupted migration continues', () => {
  expect(onTwo(`monitor=7${at(50)}`)).toBe('migrate a one two');
  expect(onTwo(`monitor=0${at(5)}`)).toBe('migrate a one two');
  expect(onTwo(`migrate_from=-1`)).toBe('migrate a one two');
});

test('a later start, stop or "not running" on the target shows that a migration failed', () => {
  for (const there of ['start=0', 'stop=0', 'monitor=7']) expect(onTwo(there + at(5))).toBe('recover a one two');
});

test('a partly migrated resource without allow-migrate is active on both nodes', () => {
  expect(onTwo(`monitor=7${at(50)}`, {})).toBe('restart a two');
});

test('a resource that was migrating to a node that is gone restarts on the source', () => {
  const cluster = {
    resources: dummy('a', meta('a', { 'allow-migrate': 'true' })),
    one: { did: { a: 'migrate_to=0' } },
  };
  const gone = 'in_ccm="false" crmd="offline" join="down" expected="down"';
  expect(actionsOf({ ...cluster, two: { did: { a: 'monitor=7@1699990000' }, is: gone } })).toBe('recover a one');
});

test('a resource that is promoted or still starting does not migrate', () => {
  const options = { promotable: 'true', 'clone-max': '1' };
  const resources = clone('c', dummy('a', meta('a', { 'allow-migrate': 'true' })), options);
  const actions = (did: string): string =>
    actionsOf({
      resources,
      constraints: location('c', 'one', '-INFINITY'),
      one: { did: { a: did } },
      two: { did: { a: 'monitor=7' } },
    });
  expect(actions('start=0')).toBe('migrate a:0 one two');
  for (const did of ['promote=0', 'start=-1']) expect(actions(did)).toBe('move a:0 one two');
});

const arrived = (source: string, wanted: string) => ({
  resources: dummy('a', meta('a', { 'allow-migrate': 'true' })),
  constraints: location('a', wanted, 'INFINITY'),
  one: { did: { a: source } },
  two: { did: { a: 'migrate_from=0' } },
});

test('a migrated resource that has since been monitored on the source is multiply active', () => {
  expect(actionsOf(arrived('migrate_to=0', 'two'))).toBe('');
  expect(actionsOf(arrived('migrate_to=0 monitor/10000=0', 'two'))).toBe('move a one two');
});

test('a migrated resource that is assigned back is stopped on both nodes and started', () => {
  const { report: answer } = simulate(clusterStateOf(arrived('migrate_to=0', 'one')).cib, { nowS, md5 });
  expect(answer.revised.resources).toEqual({ a: { one: 'Started' } });
});

test('multiple-active=block applies to a partly migrated resource', () => {
  expect(onTwo(`monitor=7${at(50)}`, { 'allow-migrate': 'true', 'multiple-active': 'block' })).toBe('');
});

test('a resource that is being started on the target is multiply active, and does not migrate', () => {
  expect(onTwo('start=-1')).toBe('move a one two');
});

test('a resource that cannot continue to its target is listed as stopping on the source', () => {
  const cluster = { ...arrived(`migrate_to=0${at(20)}`, 'two'), two: { did: { a: `monitor=7${at(50)}` } } };
  expect(actionsOf({ ...cluster, quorum: false })).toBe('stop a one');
});

test('after a failed migrate_to, a resource restarts under freeze, and is not on the target if found stopped while unmanaged', () => {
  const two = { did: { a: `monitor=7${at(50)}` } };
  const frozen = { options: { 'no-quorum-policy': 'freeze' }, quorum: false };
  expect(actionsOf({ ...arrived('migrate_to=1', 'two'), two, ...frozen })).toBe('recover a two');
  const cluster = clusterStateOf({ ...arrived('migrate_to=7', 'two'), two, options: { 'maintenance-mode': 'true' } });
  expect(cluster.primitives[0]?.active).toEqual([]);
});

test('a resource that the target failed to receive and has since stopped restarts instead of migrating again', () => {
  expect(onTwo('migrate_from=1 stop=0')).toBe('recover a one two');
});

const halfMoved = { ...arrived(`migrate_to=0${at(20)}`, 'two'), two: { did: { a: `monitor=7${at(50)}` } } };

test('a migration does not continue from a node that is fenced', () => {
  const resources = `${halfMoved.resources}<primitive id="f" class="stonith" type="fence_dummy"/>`;
  const one = { ...halfMoved.one, attributes: { terminate: 'true' } };
  expect(actionsOf({ ...halfMoved, resources, one, options: { 'stonith-enabled': 'true' } })).toContain(
    'restart a two',
  );
});

test('a migration that continues restarts no dependents', () => {
  const resources = halfMoved.resources + dummy('b');
  const constraints = halfMoved.constraints + order('a', 'b');
  const one = { did: { ...halfMoved.one.did, b: 'start=0' } };
  expect(actionsOf({ ...halfMoved, resources, constraints, one })).toBe('migrate a one two');
});

test('a resource that migrated to a node that shuts down waits for it under shutdown-lock', () => {
  const two = { did: { a: 'migrate_from=0' }, attributes: { shutdown: String(nowS) } };
  expect(actionsOf({ ...arrived('migrate_to=0', 'two'), two, options: { 'shutdown-lock': 'true' } })).toBe(
    'stop a two',
  );
});

test('a member that does not migrate restarts when the previous one migrates', () => {
  const resources = `<group id="g">${halfMoved.resources}${dummy('b')}</group>`;
  const states = { one: { did: { a: 'start=0' } }, two: { did: { a: 'monitor=7', b: 'start=0' } } };
  expect(actionsOf({ ...halfMoved, resources, ...states })).toBe('migrate a one two, restart b two');
});

test('a resource stopped on the source after a migration without a time may still be on the target', () => {
  const two = { did: { a: 'monitor=7' } };
  expect(actionsOf({ ...arrived('migrate_to=1@0 stop=0', 'two'), two })).toBe('restart a two');
});
