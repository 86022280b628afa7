import { closeSync, mkdtempSync, openSync, rmSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { describeResources } from '../../../../src/daemon/readiness/request.ts';
import { untiedMountsCheck, usedMounts } from '../../../../src/readiness/data/used-mounts.ts';
import { contextOf, propertiesOf, put, said, serviceOf } from '../units/fixture.ts';

// No temporary folder counts as data.
vi.mock('../../../../src/readiness/data/data-files.ts', async (original) => ({
  ...(await original<object>()),
  isData: () => true,
}));

const mounts = ['/srv/a', '/var/lib/shop/uploads'];

it.each([
  ['WorkingDirectory=-/srv/a/shop', ['/srv/a']],
  ['ExecStart=/usr/bin/shop --data=/srv/a', ['/srv/a']],
  ['StateDirectory=shop', ['/var/lib/shop/uploads']],
  ['ExecStart=/usr/bin/shop /srv /srv/ab /old/srv/a', []],
])('finds the mounts of a unit with %s', (line, expected) => {
  expect(usedMounts(propertiesOf(line), [], mounts)).toEqual(expected);
});

it('finds the mounts of an open file and of a container', () => {
  const folder = mkdtempSync('/dev/shm/pairbeat-test-');
  const descriptor = openSync(put(`${folder}/db`, ''), 'r+');
  onTestFinished(() => {
    closeSync(descriptor);
    rmSync(folder, { recursive: true });
  });
  const found = usedMounts(propertiesOf(`MainPID=${process.pid}`), ['/srv/a/db'], [...mounts, folder]);
  expect(found).toEqual(['/srv/a', folder]);
});

const volume = { clone: 'data-clone', promotable: true };

it.each<[string, object, object, boolean]>([
  ['nothing', volume, {}, true],
  ['an order', volume, { shop: { orderedAfter: ['data/role'] } }, true],
  ['a common clone', volume, { shop: { dependsOn: ['ping'] }, 'data/role': { dependsOn: ['ping'] } }, true],
  ['its address', volume, { shop: { dependsOn: ['ip'] }, ip: { colocatedWith: ['data/role'] } }, false],
  ['a common address', volume, { shop: { dependsOn: ['ip'] }, 'data/role': { colocatedWith: ['ip'] } }, false],
  ['its group', { group: 'shop-group' }, {}, false],
  ['a mount on both hosts', { clone: 'data-clone' }, {}, false],
])('judges a unit that is tied to its volume by %s', async (_name, data, stopOrder, isNamed) => {
  const groups = ['shop', 'ip', 'ping', 'data', 'data/role'].map((key) => {
    const resources = [{ kind: 'call', type: key === 'data' ? 'ocf:pairbeat:Volume' : key, args: [key], written: key }];
    return { key, configuration: { resources, ...(key === 'data/role' && { roleOf: 'data' }) } };
  });
  const model = Object.entries({ shop: { group: 'shop-group' }, ip: {}, ping: { clone: 'ping-clone' }, data }).map(
    ([id, more]) => ({ id, key: id, on: {}, shouldRun: true, ...more }),
  );
  const calls = { data: { parameters: { directory: '/srv/a' } } };
  const node = { groups, options: { self: 'node1', crm: { stopOrder } } };
  const { resources } = describeResources(node as never, model as never, calls as never);
  const services = [{ ...serviceOf('WorkingDirectory=/srv/a'), isActive: true }];
  const text = said(await untiedMountsCheck.run(contextOf([], { resources, services })));
  expect(text).toMatch(isNamed ? /^warning: shop.service uses \/srv\/a, but is not tied to the resource data/ : /^$/);
});
