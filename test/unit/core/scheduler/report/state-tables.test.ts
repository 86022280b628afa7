import { expect, test } from 'vitest';
import { resourceTable } from '../../../../../src/core/scheduler/report/state-tables.ts';
import { clone, clusterStateOf, dummy } from '../cluster.ts';

const left = 'in_ccm="false" crmd="offline" join="down" expected="down"';

test('an unmanaged clone that runs only on offline nodes is not listed', () => {
  const cluster = {
    resources: clone('c', dummy('a'), { 'is-managed': 'false' }),
    options: { 'stonith-enabled': 'true' },
    two: { is: left, did: { a: 'start=0' } },
  };
  expect(resourceTable(clusterStateOf(cluster)).resources).toEqual({});
  const both = clusterStateOf({ ...cluster, one: { did: { a: 'start=0' } } });
  expect(resourceTable(both).resources).toEqual({ a: { one: 'Started', two: 'Started' } });
});

test('an orphan that is left running is listed, even on a node that has left', () => {
  const tableOf = (options: Record<string, string>) =>
    resourceTable(clusterStateOf({ resources: dummy('a'), options, two: { is: left, did: { gone: 'start=0' } } }))
      .resources;
  const kept = { 'stop-orphan-resources': 'false' };
  expect(tableOf({ 'stonith-enabled': 'true', ...kept })).toEqual({ a: {}, gone: { two: 'Started' } });
  expect(tableOf({ 'shutdown-lock': 'true', ...kept })).toEqual({ a: {}, gone: { two: 'Started' } });
  expect(tableOf({ 'shutdown-lock': 'true' })).toEqual({ a: {} });
});

test('the source of a completed migration is listed only if the resource failed there', () => {
  const tableOf = (more: string) => {
    const one = { did: { a: `start=0 migrate_to=0${more}` } };
    return resourceTable(clusterStateOf({ resources: dummy('a'), one, two: { did: { a: 'migrate_from=0' } } }))
      .resources;
  };
  expect(tableOf('')).toEqual({ a: { two: 'Started' } });
  expect(tableOf(' stop=1')).toEqual({ a: { one: 'Started', two: 'Started' } });
});

test('other failures on a lost node are disregarded', () => {
  const operations = '<operations><op id="m" name="monitor" interval="10s" on-fail="fence"/></operations>';
  const did = 'start=0 monitor/10000=1';
  const device = '<primitive id="f" class="stonith" type="x"/>';
  const flagsOf = (resources: string) =>
    resourceTable(
      clusterStateOf({ resources, options: { 'stonith-enabled': 'true' }, one: { did: { a: did, b: did } } }),
    ).flags;
  expect(flagsOf(`${device}${dummy('a', operations)}${dummy('b')}`)).toEqual({ a: ['failed'] });
  expect(flagsOf(`${device}${dummy('b')}${dummy('a', operations)}`)).toEqual({ a: ['failed'], b: ['failed'] });
});
