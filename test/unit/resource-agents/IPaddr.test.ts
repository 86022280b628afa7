/**
 * Tests the built-in IPaddr agent on a fake network: placement, start and stop, conflict detection, and the parameters
 * of IPaddr2.
 */
import { describe, expect, it, vi } from 'vitest';
import type { NetworkAddress, NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { IPaddr } from '../../../resource-agents/IPaddr.ts';
import { bytesOfAddress, textOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { type FakeNetwork, fakeContext, fakeNetwork } from './fake-network.ts';

const link = (index: number, name: string, more: Partial<NetworkLink> = {}): NetworkLink => ({
  index,
  name,
  hardware: Uint8Array.of(2, 0, 0, 0, 0, index),
  up: true,
  loopback: false,
  ethernet: true,
  ...more,
});
const links = [link(1, 'lo', { loopback: true, ethernet: false }), link(2, 'eth0'), link(3, 'eth1', { up: false })];
const address = (text: string, index: number, prefixLength = 24, secondary = false): NetworkAddress => ({
  index,
  family: text.includes(':') ? 'ipv6' : 'ipv4',
  address: bytesOfAddress(text)!,
  prefixLength,
  secondary,
});
const route = (text: string, prefixLength: number, index: number, more: Partial<NetworkRoute> = {}): NetworkRoute => ({
  family: text.includes(':') ? 'ipv6' : 'ipv4',
  destination: bytesOfAddress(text)!,
  prefixLength,
  index,
  viaGateway: false,
  metric: 0,
  ...more,
});
const routes = [
  route('0.0.0.0', 0, 2, { viaGateway: true }),
  route('192.168.0.0', 16, 3),
  route('192.168.1.0', 24, 2, { metric: 5 }),
  route('192.168.1.0', 24, 3, { metric: 9 }),
  route('fd00:1::', 64, 2),
];
const machine = (initial: readonly NetworkAddress[] = [address('192.168.1.6', 2)]): FakeNetwork =>
  fakeNetwork(links, routes, initial);
const held = (network: FakeNetwork): string[] =>
  network.addresses.map((one) => `${textOfAddress(one.address)}/${one.prefixLength} ${one.index}`);

describe('the placement of an address', () => {
  it('uses the configured device and netmask', async () => {
    const network = machine();
    const { context } = fakeContext(network, {
      ip: '192.168.1.100',
      cidr_netmask: '25',
      nic: 'eth0',
      iflabel: 'x',
      broadcast: '192.168.1.200',
    });
    expect(await IPaddr.start(context)).toMatchObject({ exitCode: 0 });
    expect(network.addresses[1]).toMatchObject({
      prefixLength: 25,
      index: 2,
      label: 'eth0:x',
      broadcast: bytesOfAddress('192.168.1.200'),
    });
  });

  it.each([
    [{ cidr_netmask: '24', nic: 'eth0' }, 0],
    [{ nic: 'eth0' }, 1],
    [{ cidr_netmask: '24' }, 1],
  ])('with %j reads the routes %i times, because that is slow on a router', async (written, count) => {
    const { context } = fakeContext(machine(), { ip: '192.168.1.100', ...written });
    const listed = vi.spyOn(context.net, 'routes');
    expect(await IPaddr.start(context)).toMatchObject({ exitCode: 0 });
    expect(listed).toHaveBeenCalledTimes(count);
  });

  it('finds device and netmask by the longest connected route with the lowest metric, and computes the broadcast', async () => {
    const network = machine();
    await IPaddr.start(fakeContext(network, { ip: '192.168.1.100' }).context);
    expect(network.addresses[1]).toMatchObject({
      index: 2,
      prefixLength: 24,
      broadcast: bytesOfAddress('192.168.1.255'),
    });
  });

  it('takes the netmask from a route of the configured device', async () => {
    const network = machine();
    await IPaddr.start(fakeContext(network, { ip: '192.168.7.1', nic: 'eth1' }).context);
    expect(network.addresses[1]).toMatchObject({ index: 3, prefixLength: 16 });
  });

  it('uses a route through a gateway only with a configured netmask', async () => {
    const refused = await IPaddr.start(fakeContext(machine(), { ip: '10.9.9.9' }).context);
    expect(refused).toMatchObject({
      exitCode: 1,
      reason:
        'No connected network contains 10.9.9.9, so no device could be chosen. Write 10.9.9.9/NETMASK/DEVICE (crm mode: ip=10.9.9.9 cidr_netmask=NETMASK nic=DEVICE).',
    });
    const network = machine();
    await IPaddr.start(fakeContext(network, { ip: '10.9.9.9', cidr_netmask: '32' }).context);
    expect(held(network)).toContain('10.9.9.9/32 2');
  });

  it('places IPv6 addresses by IPv6 routes', async () => {
    const network = machine();
    await IPaddr.start(fakeContext(network, { ip: 'fd00:1::9' }).context);
    expect(held(network)).toContain('fd00:1::9/64 2');
    expect(network.addresses[1]!.broadcast).toBeUndefined();
  });

  it.each([
    [{ ip: '192.168.1.100', nic: 'eth7' }, 5, 'this node has no network device eth7'],
    [{ ip: '10.9.9.9', nic: 'eth0' }, 1, 'eth0 has no connected network'],
    [{ ip: '192.168.1.100', nic: 'eth0', iflabel: 'much-too-long' }, 1, undefined],
    [{}, 6, 'No address is given'],
  ])('refuses %j with exit code %i', async (parameters, exitCode, reason) => {
    const answer = await IPaddr.start(fakeContext(machine(), parameters as Record<string, string>).context);
    if (reason === undefined) expect(answer.exitCode).not.toBe(0);
    else expect(answer).toMatchObject({ exitCode, reason: expect.stringContaining(reason) });
  });

  it('stops the address even if other parameters are invalid', async () => {
    const network = machine([address('192.168.1.6', 2), address('192.168.1.100', 2)]);
    const wrong = { ip: '192.168.1.100', cidr_netmask: '99', nic: 'no/device' };
    expect(await IPaddr.stop(fakeContext(network, wrong).context)).toEqual({ exitCode: 0 });
    expect(held(network)).toEqual(['192.168.1.6/24 2']);
  });

  it('brings a device up that is down', async () => {
    const network = machine();
    await IPaddr.start(fakeContext(network, { ip: '192.168.1.100', nic: 'eth1' }).context);
    expect(network.actions).toContain('up eth1');
  });
});

describe('starting and stopping', () => {
  const parameters = { ip: '192.168.1.100', cidr_netmask: '24', nic: 'eth0' };

  it('probes, configures, announces, in this order and without waiting', async () => {
    const network = machine();
    const { context, slept } = fakeContext(network, parameters);
    expect(await IPaddr.start(context)).toEqual({ exitCode: 0, announcedUs: 42 });
    expect(network.actions).toEqual([
      'probe 192.168.1.100 eth0',
      'add 192.168.1.100/24 eth0',
      'announce 192.168.1.100 eth0',
    ]);
    expect(slept).toEqual([]);
  });

  it('announces again after 0.2 and 1 s', async () => {
    const network = machine();
    const { context, background } = fakeContext(network, parameters, { conflictCheck: false });
    await IPaddr.start(context);
    expect(background.map((one) => one.delayMs)).toEqual([200, 1000]);
    for (const { task } of background) await task();
    expect(network.actions.filter((deed) => deed.startsWith('announce'))).toHaveLength(3);
  });

  it('starting twice configures once and announces again; it does not probe for itself', async () => {
    const network = machine();
    await IPaddr.start(fakeContext(network, parameters).context);
    network.actions.length = 0;
    expect(await IPaddr.start(fakeContext(network, parameters).context)).toMatchObject({ exitCode: 0 });
    expect(network.actions).toEqual(['announce 192.168.1.100 eth0']);
  });

  it('stopping removes the address, and a second stop succeeds', async () => {
    const network = machine();
    await IPaddr.start(fakeContext(network, parameters).context);
    for (const _ of [1, 2])
      expect(await IPaddr.stop(fakeContext(network, parameters).context)).toEqual({ exitCode: 0 });
    expect(held(network)).toEqual(['192.168.1.6/24 2']);
  });

  it('stopping removes the address with any netmask, except from the loopback', async () => {
    const network = machine([address('192.168.1.100', 1, 32), address('192.168.1.100', 3, 26)]);
    await IPaddr.stop(fakeContext(network, parameters).context);
    expect(held(network)).toEqual(['192.168.1.100/32 1']);
  });

  it('stopping works without any route or device: there is nothing to stop', async () => {
    expect(await IPaddr.stop(fakeContext(fakeNetwork([], []), { ...parameters, nic: 'gone0' }).context)).toEqual({
      exitCode: 0,
    });
  });

  it('keeps the addresses that the kernel would drop together with the first one of their subnet', async () => {
    const network = machine([]);
    await IPaddr.start(fakeContext(network, parameters).context);
    await IPaddr.start(fakeContext(network, { ...parameters, ip: '192.168.1.101' }).context);
    expect(network.addresses.map((one) => one.secondary)).toEqual([false, true]);
    await IPaddr.stop(fakeContext(network, parameters).context);
    expect(held(network)).toEqual(['192.168.1.101/24 2']);
  });

  it('moves an address that is on a device other than the configured one', async () => {
    const network = machine([address('192.168.1.100', 3)]);
    await IPaddr.start(fakeContext(network, parameters).context);
    expect(held(network)).toEqual(['192.168.1.100/24 2']);
  });

  it('reports by its exit code whether the address is present', async () => {
    const network = machine();
    expect(await IPaddr.monitor(fakeContext(network, parameters).context)).toEqual({ exitCode: 7 });
    await IPaddr.start(fakeContext(network, parameters).context);
    expect(await IPaddr.monitor(fakeContext(network, parameters).context)).toEqual({ exitCode: 0 });
  });

  it('announces only an address that is present', async () => {
    const network = machine();
    expect(await IPaddr.announce(fakeContext(network, parameters).context)).toMatchObject({ exitCode: 7 });
    expect(network.actions).toEqual([]);
  });

  it('does not claim success when the kernel refuses', async () => {
    const network = machine();
    network.refuse('netlink-refused');
    expect(await IPaddr.start(fakeContext(network, parameters).context)).toMatchObject({
      exitCode: 1,
      reason: expect.stringContaining('EPERM'),
    });
    await IPaddr.start(fakeContext(network, parameters).context);
    network.refuse('netlink-refused');
    expect(await IPaddr.stop(fakeContext(network, parameters).context)).toMatchObject({ exitCode: 1 });
  });
});

describe('an address that another machine uses', () => {
  const parameters = { ip: '192.168.1.100', nic: 'eth0' };
  const contested = (): FakeNetwork => {
    const network = machine();
    network.owners.set('192.168.1.100', '02:00:00:00:00:99');
    return network;
  };

  it('on a takeover: is added anyway, and the conflict is reported after 0.2 s', async () => {
    const network = contested();
    const { context, background, conflicts, logged } = fakeContext(network, parameters);
    expect(await IPaddr.start(context)).toMatchObject({ exitCode: 0 });
    expect(conflicts).toEqual([]);
    for (const { delayMs, task } of background) if (delayMs === 200) await task();
    expect(conflicts).toEqual(['02:00:00:00:00:99']);
    expect(logged).toMatchObject([
      { code: 'address-conflict', fields: { ip: '192.168.1.100', nic: 'eth0', hardware: '02:00:00:00:00:99' } },
    ]);
  });

  it('on a cold start: is not added, and the other machine is named', async () => {
    const network = contested();
    const { context } = fakeContext(network, parameters, { careful: true });
    expect(await IPaddr.start(context)).toMatchObject({
      exitCode: 1,
      conflictWith: '02:00:00:00:00:99',
      reason: expect.stringContaining('02:00:00:00:00:99'),
    });
    expect(held(network)).toEqual(['192.168.1.6/24 2']);
    expect(network.actions.some((deed) => deed.startsWith('announce'))).toBe(false);
  });

  it.each([
    ['is not announced while the other machine answers', contested, false],
    ['is announced if nothing answers', machine, true],
  ])('in a careful announcement: %s', async (_, createNetwork, isAnnounced) => {
    const network = createNetwork();
    await IPaddr.start(fakeContext(network, parameters).context);
    const earlier = network.actions.length;
    await IPaddr.announce(fakeContext(network, parameters, { careful: true }).context);
    expect(network.actions.slice(earlier).some((action) => action.startsWith('announce'))).toBe(isAnnounced);
  });

  it('on a cold start without a reply: is added after 0.1 s', async () => {
    const network = machine();
    const { context, slept } = fakeContext(network, parameters, { careful: true });
    expect(await IPaddr.start(context)).toMatchObject({ exitCode: 0 });
    expect(slept.reduce((sum, one) => sum + one, 0)).toBe(100);
  });

  it('with conflict_check off: is not probed', async () => {
    const network = contested();
    const { context } = fakeContext(network, parameters, { careful: true, conflictCheck: false });
    expect(await IPaddr.start(context)).toMatchObject({ exitCode: 0 });
    expect(network.actions.some((deed) => deed.startsWith('probe'))).toBe(false);
  });
});

describe('the parameters of the resource agent IPaddr2', () => {
  const ip = '192.168.1.100';

  it('are all known', () => {
    const stock =
      'ip nic cidr_netmask broadcast iflabel lvs_support lvs_ipv6_addrlabel lvs_ipv6_addrlabel_value mac clusterip_hash ' +
      'unique_clone_address arp_interval arp_count arp_count_refresh arp_bg arp_sender send_arp_opts flush_routes ' +
      'run_arping nodad noprefixroute preferred_lft network_namespace';
    const known = IPaddr.description.parameters.map(({ name }) => name);
    expect(stock.split(' ').filter((name) => !known.includes(name))).toEqual([]);
  });

  it.each([
    [{ nic: 'eth0:web', iflabel: 'other' }, { label: 'eth0:web' }],
    [{ broadcast: '+' }, { broadcast: bytesOfAddress('192.168.1.255') }],
    [{ broadcast: '-' }, { broadcast: bytesOfAddress('192.168.1.0') }],
    [{ noprefixroute: 'true' }, { noPrefixRoute: true }],
  ])('%j', async (parameters, expected) => {
    const network = machine();
    await IPaddr.start(fakeContext(network, { ip, nic: 'eth0', ...parameters }).context);
    expect(network.addresses[1]).toMatchObject(expected);
  });

  it('preferred_lft applies only to IPv6', async () => {
    const network = machine();
    for (const each of [ip, 'fd00:1::9'])
      await IPaddr.start(fakeContext(network, { ip: each, preferred_lft: '0' }).context);
    expect(network.addresses.slice(1).map(({ preferredSeconds }) => preferredSeconds)).toEqual([undefined, 0]);
  });

  it('arp_count and arp_interval set the repeated announcements, and arp_count_refresh those per monitor', async () => {
    const network = machine();
    const parameters = { ip, arp_count: '3', arp_interval: '50', arp_count_refresh: '2' };
    const { context, background } = fakeContext(network, parameters, { conflictCheck: false });
    await IPaddr.start(context);
    expect(background.map(({ delayMs }) => delayMs)).toEqual([50, 100]);
    const before = network.actions.length;
    await IPaddr.monitor(context);
    expect(network.actions.slice(before)).toEqual([`announce ${ip} eth0`, `announce ${ip} eth0`]);
  });

  it('lvs_support leaves the address on the loopback, where it does not count as running', async () => {
    const network = machine();
    const { context } = fakeContext(network, { ip, lvs_support: 'true' });
    await IPaddr.start(context);
    expect((await IPaddr.stop(context)).exitCode).toBe(0);
    expect(held(network)).toEqual(['192.168.1.6/24 2', `${ip}/32 1`]);
    expect((await IPaddr.monitor(context)).exitCode).toBe(7);
    expect((await IPaddr.start(context)).exitCode).toBe(0);
    expect(held(network)).toContain(`${ip}/24 2`);
  });

  it('network_namespace prevents the start', async () => {
    const network = machine();
    const answer = await IPaddr.start(fakeContext(network, { ip, network_namespace: 'web' }).context);
    expect(answer.exitCode).toBe(6);
    expect(network.actions).toEqual([]);
  });
});
