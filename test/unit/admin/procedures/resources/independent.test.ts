/** `add service` explains a service's place, and can keep the service independent of the others. */
import { describe, expect, it, vi } from 'vitest';
import { banResource } from '../../../../../src/admin/placement.ts';
import { addService, type ServiceRequest } from '../../../../../src/admin/procedures/resources/add-service.ts';
import { removeResource } from '../../../../../src/admin/procedures/resources/remove-resource.ts';
import { activeNodesOf } from '../../../../../src/admin/resource-locations.ts';
import { readServiceRequest } from '../../../../../src/cli/pairbeat/tasks/run-resources.ts';
import { database, FakePair } from './fake-pair.ts';

vi.mock('../../../../../src/admin/procedures/resources/unit-request.ts', () => ({
  replaceRequests: async () => ({ ok: true }),
}));

const shop: ServiceRequest = { unit: 'shop', url: false };
const beside = { ...shop, isBeside: true };
const alone = { ...shop, address: { ip: '192.168.122.121' } };
const done = { ok: true, value: { outcome: 'done' } };
const unchanged = { ok: true, value: { outcome: 'unchanged' } };
const refusal = (code: string) => ({ ok: false, problem: { code } });

async function withShop(statements = ''): Promise<FakePair> {
  const pair = await FakePair.with(statements);
  pair.install('shop');
  return pair;
}

/** Returns the nodes of nginx and shop after the bans. */
function placesAfter(pair: FakePair, resource: string, ...nodes: string[]): string[] {
  for (const node of nodes) pair.commit(banResource(pair.cib, { resource, node, role: 'Started' }));
  return ['nginx', 'shop'].map((id) => activeNodesOf(pair.cib, id).join());
}

describe('the plan of add service', () => {
  it.each([
    [shop, 'When address or nginx fails, shop restarts too. When shop fails, no other service restarts.'],
    [shop, 'If shop does not need nginx, use --beside'],
    [
      { ...shop, before: 'nginx' },
      'When address fails, shop restarts too. When shop fails, the cluster also restarts nginx.',
    ],
    [beside, 'When address fails, shop restarts too. When shop fails, no other service restarts.'],
    [alone, 'The group shop-group is new, and gets the address 192.168.122.121.'],
  ])('names what restarts together for %j', async (request, text) => {
    const pair = await withShop();
    await pair.runs.run(addService, request, { isDryRun: true });
    expect(pair.runs.lines.join(' ')).toContain(text);
  });
});

describe('add service --beside', () => {
  it('keeps the service running while nginx can run nowhere', async () => {
    const pair = await withShop();
    expect(await pair.runs.run(addService, beside)).toMatchObject(done);
    expect(pair.actions).toEqual(['shop starts on node1']);
    expect(await pair.runs.run(addService, beside)).toMatchObject(unchanged);
    expect(placesAfter(pair, 'nginx', 'node2', 'node1')).toEqual(['', 'node1']);
  });

  it('keeps nginx running while the service can run nowhere', async () => {
    const pair = await withShop();
    await pair.runs.run(addService, beside);
    expect(placesAfter(pair, 'shop', 'node2', 'node1')).toEqual(['node1', '']);
  });

  it.each(['shop', 'nginx', 'service'])('moves everything when %s must leave its node', async (resource) => {
    const pair = await withShop();
    await pair.runs.run(addService, beside);
    expect(placesAfter(pair, resource, 'node1')).toEqual(['node2', 'node2']);
  });

  it('is removed without a trace', async () => {
    const pair = await withShop();
    const before = await pair.show();
    await pair.runs.run(addService, beside);
    expect(await pair.runs.run(removeResource, { name: 'shop' })).toMatchObject(done);
    expect(await pair.show()).toBe(before);
  });

  it('refuses a member of the group, and a database', async () => {
    const pair = await withShop(database);
    expect(await pair.runs.run(addService, { ...beside, unit: 'nginx' })).toMatchObject(refusal('service-in-group'));
    expect(await pair.runs.run(addService, { ...beside, with: 'postgresql' })).toMatchObject(refusal('usage'));
  });
});

describe('add service --address', () => {
  it('makes a group that moves on its own', async () => {
    const pair = await withShop();
    expect(await pair.runs.run(addService, alone)).toMatchObject(done);
    expect(await pair.show()).toContain('group shop-group shop-address shop\n');
    expect(pair.actions).toEqual(['shop-address starts on node1', 'shop starts on node1']);
    expect(await pair.runs.run(addService, alone)).toMatchObject(unchanged);
    expect(placesAfter(pair, 'shop', 'node1')).toEqual(['node1', 'node2']);
  });

  it('starts the group on the only host that runs the unit', async () => {
    const pair = await withShop();
    pair.unit('node1', 'shop').isActive = false;
    await pair.runs.run(addService, alone);
    expect(pair.actions).toEqual(['shop-address starts on node2', 'shop starts on node2']);
  });

  it.each([
    ['', refusal('service-uses-mount')],
    ['clone everywhere data', done],
  ])('judges a unit that uses a file system, with "%s"', async (clone, expected) => {
    const pair = await withShop(
      `primitive data Filesystem params device=nas:/a directory=/srv/a fstype=nfs\n${clone}\n`,
    );
    pair.unit('node2', 'shop').usedMounts = ['/srv/a'];
    expect(await pair.runs.run(addService, alone)).toMatchObject(expected);
  });

  it('removes the group again if the unit does not start', async () => {
    const pair = await withShop();
    const before = await pair.show();
    pair.install('shop', { isActive: false, failsToStart: true });
    expect(await pair.runs.run(addService, alone)).toMatchObject({ problem: { rollback: 'complete' } });
    expect(await pair.show()).toBe(before);
  });

  it.each([1, 2, 3, 4, 5])('continues after a power cut in step %i', async (step) => {
    const pair = await withShop();
    await pair.runs.cutPower(addService, alone, step);
    expect(await pair.runs.run(addService, alone)).toMatchObject(done);
    expect(await pair.show()).toContain('group shop-group shop-address shop\n');
  });

  it('is removed without a trace', async () => {
    const pair = await withShop();
    const before = await pair.show();
    await pair.runs.run(addService, alone);
    expect(await pair.runs.run(removeResource, { name: 'shop-group' })).toMatchObject(done);
    expect(await pair.show()).toBe(before);
  });

  it.each([
    ['shop', '192.168.122.120', 'service-address-taken'],
    ['shop', '192.168.122.1', 'init-address-in-use'],
    ['nginx', '192.168.122.121', 'service-elsewhere'],
  ])('refuses %s with %s', async (unit, ip, code) => {
    const pair = await withShop();
    expect(await pair.runs.run(addService, { unit, url: false, address: { ip } })).toMatchObject(refusal(code));
  });
});

it.each([
  { beside: true, before: 'nginx' },
  { beside: true, address: '192.168.122.121' },
  { with: 'service', address: '192.168.122.121' },
  { address: '' },
])('add service refuses the options %j', (flags) => {
  expect(readServiceRequest('shop', flags).ok).toBe(false);
});
