import { describe, expect, it } from 'vitest';
import { banResource } from '../../../../../src/admin/placement.ts';
import type { RunProgram } from '../../../../../src/admin/procedures/init/systemd.ts';
import { addAddress } from '../../../../../src/admin/procedures/resources/add-address.ts';
import { addService, type ServiceRequest } from '../../../../../src/admin/procedures/resources/add-service.ts';
import { hostStepsWith } from '../../../../../src/admin/procedures/resources/host-steps.ts';
import type { NodeContext } from '../../../../../src/admin/procedures/runner/node-steps.ts';
import { isServiceHeld, resumeTask } from '../../../../../src/admin/procedures/runner/run-task.ts';
import { findDefinition } from '../../../../../src/admin/resources.ts';
import { readServiceRequest } from '../../../../../src/cli/pairbeat/tasks/run-resources.ts';
import { success } from '../../../../../src/core/base/result.ts';
import { temporaryDirectory } from '../../../../support/temporary-directory.ts';
import { database, FakePair } from './fake-pair.ts';

const shop: ServiceRequest = { unit: 'shop', url: false };
const done = { ok: true, value: { outcome: 'done' } };
const unchanged = { ok: true, value: { outcome: 'unchanged' } };
const refusal = (code: string, fields = {}) => ({ ok: false, problem: { code, fields } });

async function withShop(statements = ''): Promise<FakePair> {
  const pair = await FakePair.with(statements);
  pair.install('shop');
  return pair;
}

it("finds a running unit's wildcard UDP port for the plan", async () => {
  const run: RunProgram = async ([program]) =>
    success(
      program === 'ss'
        ? 'udp UNCONN 0 0 0.0.0.0:1194 *:* ino:1 sk:1 cgroup:/vpn.service <->'
        : 'Id=vpn.service\nLoadState=loaded\nActiveState=active\nControlGroup=/vpn.service',
    );
  const folder = temporaryDirectory();
  const context = { node: 'node1', runDir: folder, haDir: folder, stateDir: folder };
  const steps = hostStepsWith(run).on(context as NodeContext);
  expect(await steps.survey({ unit: 'vpn', configured: [] })).toMatchObject({ value: { doubtfulPorts: [1194] } });
});

describe('add service and the automatic rehearsal', () => {
  const areOn = (pair: FakePair): boolean[] => [...pair.rehearsal.values()].map(({ isOn }) => isOn);
  const command = 'pairbeat rehearse --automatic off';

  it('turns it on, and names the command that turns it off', async () => {
    const pair = await withShop();
    await pair.runs.run(addService, shop, { isDryRun: true });
    expect(pair.runs.lines.join()).toContain(command);
    expect(areOn(pair)).toEqual([false, false]);
    await pair.runs.run(addService, shop);
    expect(areOn(pair)).toEqual([true, true]);
  });

  it.each(['node1', 'node2'])('leaves it off if an administrator has turned it off on %s', async (node) => {
    const pair = await withShop();
    pair.rehearsal.set(node, { serial: 1, isOn: false });
    expect(await pair.runs.run(addService, shop)).toMatchObject(done);
    expect(pair.runs.lines.join()).not.toContain(command);
    expect(areOn(pair)).toEqual([false, false]);
  });

  it('leaves it off if an administrator turns it off during an interruption', async () => {
    const pair = await withShop();
    await pair.runs.cutPower(addService, shop, 4);
    pair.rehearsal.set('node1', { serial: 1, isOn: false });
    expect(await pair.runs.run(addService, shop)).toMatchObject(done);
    expect(areOn(pair)).toEqual([false, false]);
  });

  it('succeeds beside a peer of 1.2.0', async () => {
    const pair = await withShop();
    pair.rehearsal.delete('node2');
    expect(await pair.runs.run(addService, shop)).toMatchObject(done);
    expect(areOn(pair)).toEqual([true]);
  });

  it('is off after an undo, with a newer serial, until the next service is added', async () => {
    const pair = await withShop();
    await pair.runs.cutPower(addService, shop, 5);
    expect(await resumeTask(addService as never, true, pair.runs.parts())).toMatchObject({ ok: true });
    expect([...pair.rehearsal.values()]).toMatchObject(Array(2).fill({ serial: 2, isOn: false }));
    await pair.runs.run(addService, shop);
    expect(areOn(pair)).toEqual([true, true]);
  });
});

describe('add service', () => {
  it('continues unattended only while the unit that it has disabled runs nowhere', async () => {
    const pair = await withShop();
    await pair.runs.cutPower(addService, shop, 2);
    const isHeld = () => isServiceHeld(addService, pair.runs.record!, pair.runs.parts());
    expect(await isHeld()).toBe(false);
    pair.unit('node1', 'shop').isActive = false;
    expect(await isHeld()).toBe(true);
  });

  it('joins the group on the active node, disturbs nothing, and changes nothing the second time', async () => {
    const pair = await withShop();
    expect(await pair.runs.run(addService, shop)).toMatchObject(done);
    expect(await pair.show()).toContain('group service address nginx shop\n');
    expect(pair.actions).toEqual(['shop starts on node1']);
    expect(pair.statesOf('shop')).toEqual(['active disabled', 'inactive disabled']);
    expect(await pair.runs.run(addService, { unit: 'SHOP.service' })).toMatchObject(unchanged);
  });

  it('goes before a running member without restarting it', async () => {
    const pair = await withShop();
    await pair.runs.run(addService, { ...shop, before: 'NGINX.service' });
    expect(await pair.show()).toContain('group service address shop nginx\n');
    expect(pair.actions).toEqual(['shop starts on node1']);
  });

  it('refuses --before for a member that starts later', async () => {
    const pair = await withShop();
    await pair.runs.run(addService, shop);
    expect(await pair.runs.run(addService, { ...shop, before: 'nginx' })).toMatchObject(
      refusal('service-starts-later'),
    );
    expect(await pair.runs.run(addService, { unit: 'nginx', before: 'shop' })).toMatchObject(unchanged);
  });

  it('starts the former copies in an undo only when their guard is gone', async () => {
    const pair = await withShop();
    pair.afterCommit = () => Object.assign(pair.delays, { guard: 5 });
    pair.failing.add('shop');
    expect(await pair.runs.run(addService, shop)).toMatchObject({ problem: { rollback: 'complete' } });
    expect(pair.statesOf('shop')).toEqual(['active enabled', 'active enabled']);
  });

  it('moves a unit that runs only on the passive host, and warns about its data', async () => {
    const pair = await withShop();
    pair.unit('node1', 'shop').isActive = false;
    await pair.runs.run(addService, shop);
    expect(pair.runs.lines.join()).toContain('It runs on node2 now, and is stopped there');
    expect(pair.statesOf('shop')).toEqual(['active disabled', 'inactive disabled']);
  });

  it('refuses a unit that runs only on the passive host, and has data there', async () => {
    const pair = await withShop();
    pair.unit('node1', 'shop').isActive = false;
    pair.unit('node2', 'shop').dataChoices = ['shop.service keeps data in /var/lib/shop.'];
    expect(await pair.runs.run(addService, shop)).toMatchObject({ problem: { code: 'service-data-elsewhere' } });
    expect(pair.statesOf('shop')).toEqual(['inactive enabled', 'active enabled']);
  });

  it('records the unit as new, so that it is not taken over without protection', async () => {
    const pair = await withShop();
    await pair.runs.run(addService, shop);
    expect([...pair.newUnits]).toEqual(['shop.service']);
  });

  it('never commits a unit that fails to start, and restores both hosts', async () => {
    const pair = await withShop();
    pair.install('shop', { isActive: false, failsToStart: true }, ['node1']);
    const { cib } = pair;
    expect(await pair.runs.run(addService, shop)).toMatchObject({ problem: { rollback: 'complete' } });
    expect(pair.cib).toBe(cib);
    expect(pair.statesOf('shop')).toEqual(['inactive enabled', 'active enabled']);
  });

  it('follows the primary and its address', async () => {
    const pair = await withShop(database);
    expect(await pair.runs.run(addService, { ...shop, with: 'postgresql' })).toMatchObject(done);
    expect(pair.actions).toEqual(['shop starts on node2']);
    expect(await pair.show()).toMatch(/inf: shop postgresql-clone:Promoted\n/);
    expect(await pair.show()).toMatch(/inf: shop postgresql-address\n/);
    expect(await pair.show()).toMatch(/postgresql-address:start shop:start\n/);
    expect(await pair.runs.run(addService, { ...shop, with: 'postgresql' })).toMatchObject(unchanged);
    expect(await pair.runs.run(addService, { ...shop, with: 'service' })).toMatchObject(refusal('service-elsewhere'));
  });

  it('stops before the demotion of a volume that its address follows', async () => {
    const pair = await withShop(`erase
property stonith-enabled=false
primitive data ocf:pairbeat:Volume params directory=/srv/data
clone data-clone data meta promotable=true
location data-first data-clone role=Promoted 10: node1`);
    expect(await pair.runs.run(addAddress, { address: { ip: '192.168.122.9' }, with: 'data' })).toMatchObject(done);
    expect(await pair.show()).toMatch(/data-clone:promote \S+:start\n/);
  });

  it('follows the address of a pair without a group, defaults or symmetry', async () => {
    const pair = await withShop(
      'erase\nproperty symmetric-cluster=false stonith-enabled=false\nprimitive vip IPaddr2 params ip=192.168.122.9\nlocation l vip 1: node2',
    );
    expect(await pair.runs.run(addService, shop)).toMatchObject(done);
    expect(pair.actions).toEqual(['shop starts on node2']);
    expect(await pair.show()).toMatch(/primitive shop .*migration-threshold=3 failure-timeout=60s/);
  });

  it('asks for --with among several groups, and takes an address as the name', async () => {
    const pair = await withShop('primitive vip IPaddr2 params ip=192.168.122.9\ngroup mail vip');
    expect(await pair.runs.run(addService, shop)).toMatchObject(
      refusal('service-needs-with', { names: 'service, mail' }),
    );
    await pair.runs.run(addService, { ...shop, with: '192.168.122.9' });
    expect(await pair.show()).toContain('group mail vip shop\n');
  });

  it.each([
    ['service', 'service-unit'],
    ['web', 'web-unit'],
    ['node2', 'node2-unit'],
    ['app@1', 'app_1'],
  ])('gives the unit %s the free ID %s', async (unit, id) => {
    const pair = await FakePair.with();
    pair.install(unit);
    await pair.runs.run(addService, { unit, url: false });
    expect(await pair.show()).toContain(`primitive ${id} systemd:${unit}`);
  });

  it.each([
    [{ load: 'not-found' }, 'service-unit-missing'],
    [{ load: 'masked' }, 'service-unit-unusable'],
    [{ endsAtOnce: true }, 'service-unit-unusable'],
    [{ isUmbrella: true }, 'service-unit-umbrella'],
    [{ triggeredBy: 'shop.socket' }, 'service-unit-triggered'],
  ])('refuses a unit with %o on the peer', async (facts, code) => {
    const pair = await withShop();
    pair.install('shop.socket');
    pair.install('shop', facts, ['node2']);
    expect(await pair.runs.run(addService, shop)).toMatchObject(refusal(code, { node: 'node2' }));
    expect(pair.statesOf('shop')).toEqual(['active enabled', 'active enabled']);
  });

  it.each([
    ['property maintenance-mode=true', {}, 'service-unmanaged'],
    ['location ban service -inf: node1\nlocation ban2 service -inf: node2', {}, 'service-anchor-stopped'],
    ['location odd /^shop$/ -inf: node1', {}, 'service-would-disturb'],
    ['primitive d systemd:d\nclone both d', { with: 'both' }, 'service-with-clone'],
    ['', { with: 'absent' }, 'resource-unknown'],
    ['', { url: 'http://10.0.0.1/' }, 'usage'],
  ])('refuses a pair with "%s" and %o', async (statements, request, code) => {
    const pair = await withShop(statements);
    expect(await pair.runs.run(addService, { ...shop, ...request })).toMatchObject(refusal(code));
    expect(pair.runs.record).toBeUndefined();
  });

  it.each([1, 2, 3])('is undone after Ctrl-C at step %i, and completed after a power cut', async (step) => {
    const pair = await withShop();
    const before = await pair.show();
    expect(await pair.runs.pressCtrlC(addService, shop, step)).toMatchObject({ problem: { rollback: 'complete' } });
    expect([await pair.show(), ...pair.statesOf('shop')]).toEqual([before, 'active enabled', 'active enabled']);
    await pair.runs.cutPower(addService, shop, step + 1);
    expect(await pair.runs.run(addService, shop)).toMatchObject(done);
    expect(await pair.show()).toContain('group service address nginx shop\n');
  });

  // ClusterLabs/pcs#193, ClusterLabs/pacemaker#1056, ClusterLabs/pacemaker#1508
  it.each(['shop.timer', 'shop.socket', 'shop.path', 'shop.mount'])(
    'manages %s, not the service of that name, and sends it no request',
    async (unit) => {
      const pair = await withShop();
      pair.install(unit);
      expect(await pair.runs.run(addService, { unit })).toMatchObject(done);
      expect(findDefinition(pair.cib, unit)).toMatchObject({ class: 'systemd', type: unit });
      expect(pair.statesOf(unit)).toEqual(['active disabled', 'inactive disabled']);
      expect(pair.statesOf('shop')).toEqual(['active enabled', 'active enabled']);
      expect(pair.runs.lines.join()).not.toContain('request');
    },
  );

  // systemd/systemd#7874
  it('adds an alias under the main name of its unit, and only once', async () => {
    const pair = await withShop();
    for (const node of ['node1', 'node2'] as const) pair.units[node].set('store.service', pair.unit(node, 'shop'));
    expect(await pair.runs.run(addService, { ...shop, unit: 'store' })).toMatchObject(done);
    expect(findDefinition(pair.cib, 'shop')).toMatchObject({ type: 'shop' });
    for (const unit of ['store', 'shop']) expect(await pair.runs.run(addService, { unit })).toMatchObject(unchanged);
  });

  // systemd/systemd#13635
  it('refuses an alias that means another unit on the peer', async () => {
    const pair = await withShop();
    pair.install('mall');
    pair.units.node1.set('store.service', pair.unit('node1', 'shop'));
    pair.units.node2.set('store.service', pair.unit('node2', 'mall'));
    expect(await pair.runs.run(addService, { ...shop, unit: 'store' })).toMatchObject(
      refusal('service-unit-unusable', { node: 'node2', reason: 'its peer calls it shop.service' }),
    );
  });

  // microsoft/azure-pipelines-agent#2738
  it('keeps the escape sequence in the name of a unit', async () => {
    const [pair, unit] = [await FakePair.with(), 'shop\\x2deu'];
    pair.install(unit);
    expect(readServiceRequest(unit, {})).toMatchObject({ value: { unit } });
    expect(await pair.runs.run(addService, { unit, url: false })).toMatchObject(done);
    expect(findDefinition(pair.cib, 'shop_x2deu')).toMatchObject({ type: unit });
  });

  // systemd/systemd#10529
  it('starts a unit that has reached its start limit', async () => {
    let state = 'failed';
    const run: RunProgram = async (argv) => {
      if (argv.includes('reset-failed')) state = 'inactive';
      if (argv.includes('start') && state === 'inactive') state = 'active';
      return success(`ActiveState=${state}`);
    };
    const steps = hostStepsWith(run).on({ node: 'node1' } as NodeContext);
    expect(await steps.start({ unit: 'shop.service', watchMs: 0 })).toMatchObject({ ok: true });
  });

  it('takes a pasted name, and names the fault of a template or a path', () => {
    expect(readServiceRequest('\ufeff“shop”\r', {})).toMatchObject({ value: { unit: 'shop' } });
    expect(JSON.stringify(readServiceRequest('getty@.service', {}))).toContain('such as getty@main.service');
    for (const typed of ['/etc/systemd/system/shop.service', '--now', 'a b', ''])
      expect(readServiceRequest(typed, {})).toMatchObject(refusal('usage'));
  });
});

describe('add address', () => {
  it.each([
    ['192.168.122.121', 24],
    ['fd00:1::121', 64],
  ])('puts %s before the services, and restarts nothing', async (ip, prefix) => {
    const pair = await FakePair.with();
    expect(await pair.runs.run(addAddress, { address: { ip } })).toMatchObject(done);
    expect(pair.actions).toEqual(['address-2 starts on node1']);
    expect(await pair.show()).toContain('group service address address-2 nginx\n');
    expect(await pair.show()).toContain(`cidr_netmask=${prefix} nic=eth0`);
    expect(await pair.runs.run(addAddress, { address: { ip } })).toMatchObject(unchanged);
  });

  it.each([
    ['192.168.122.1', 'init-address-in-use'],
    ['192.168.122.102', 'init-address-in-use'],
    ['192.168.122.255', 'init-address-reserved'],
    ['10.1.1.1', 'init-address-outside'],
  ])('refuses %s', async (ip, code) => {
    expect(await (await FakePair.with()).runs.run(addAddress, { address: { ip } })).toMatchObject(refusal(code));
  });

  it('does not ignore another prefix or device for an address that it has already', async () => {
    const pair = await FakePair.with();
    const again = (more: object) => pair.runs.run(addAddress, { address: { ip: '192.168.122.120', ...more } });
    expect(await again({ prefix: 24, device: 'eth0' })).toMatchObject(unchanged);
    for (const more of [{ prefix: 25 }, { device: 'eth1' }])
      expect(await again(more)).toMatchObject(refusal('address-differs'));
  });

  it('cannot move the group while the new address fails on its node', async () => {
    const pair = await FakePair.with();
    await pair.runs.cutPower(addAddress, { address: { ip: '192.168.122.121' } }, 1);
    pair.commit(banResource(pair.cib, { resource: 'address-2', node: 'node1', role: 'Started' }));
    expect(pair.actions).toEqual(['address-2 starts on node1', 'address-2 stops on node1']);
  });

  it('removes an address that fails before it has joined the group', async () => {
    const pair = await FakePair.with();
    const before = await pair.show();
    pair.failing.add('address-2');
    const result = await pair.runs.run(addAddress, { address: { ip: '192.168.122.121' } });
    expect(result).toMatchObject({ problem: { code: 'service-not-running', rollback: 'complete' } });
    expect(await pair.show()).toBe(before);
  });
});
