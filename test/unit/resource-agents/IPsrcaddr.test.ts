/** Tests the built-in IPsrcaddr agent on a fake network. */
import { beforeEach, describe, expect, it } from 'vitest';
import type { AgentContext, NetworkAddress, NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { IPsrcaddr } from '../../../resource-agents/IPsrcaddr.ts';
import { bytesOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { type FakeNetwork, fakeContext, fakeNetwork } from './fake-network.ts';

const links: NetworkLink[] = [
  { index: 2, name: 'eth0', hardware: new Uint8Array(6), up: true, loopback: false, ethernet: true },
];
const address = (text: string): NetworkAddress => ({
  index: 2,
  family: 'ipv4',
  address: bytesOfAddress(text)!,
  prefixLength: 24,
  secondary: false,
});
const gateway = (text: string): NetworkRoute => ({
  family: 'ipv4',
  destination: new Uint8Array(4),
  prefixLength: 0,
  index: 2,
  viaGateway: true,
  metric: 0,
  gateway: bytesOfAddress(text)!,
});
const places = ['0.0.0.0/1', '128.0.0.0/2', '192.0.0.0/3'];
const made = places.map((place) => `route ${place} eth0`);
const removed = places.map((place) => `unroute ${place} eth0`);

let routes: NetworkRoute[];
let network: FakeNetwork;
const context = (ipaddress = '10.0.0.100', more: Partial<AgentContext> = {}) =>
  fakeContext(network, { ipaddress }, more);
const exitCode = async (action: 'start' | 'stop' | 'monitor', more: Partial<AgentContext> = {}) =>
  (await IPsrcaddr[action](context('10.0.0.100', more).context)).exitCode;

beforeEach(() => {
  routes = [gateway('10.0.0.254')];
  network = fakeNetwork(links, routes, [address('10.0.0.6'), address('10.0.0.100'), address('10.0.0.101')]);
});

describe('IPsrcaddr', () => {
  it('adds its routes once and removes them on stop', async () => {
    expect([await exitCode('monitor'), await exitCode('start'), await exitCode('start')]).toEqual([7, 0, 0]);
    expect([await exitCode('monitor'), await exitCode('stop'), await exitCode('stop')]).toEqual([0, 0, 0]);
    expect(await exitCode('monitor')).toBe(7);
    expect(network.actions).toEqual([...made, ...removed]);
  });

  it('fails to start without the address, and gives advice', async () => {
    const answer = await IPsrcaddr.start(context('10.0.0.99').context);
    expect(answer).toEqual({
      exitCode: 1,
      reason:
        '10.0.0.99 is not configured on this node, so it cannot be a source address. Put the address before IPsrcaddr in the group.',
    });
  });

  it('waits for an address that the kernel lists late', async () => {
    const coming = address('10.0.0.99');
    const sleep = async (): Promise<void> =>
      void (network.addresses.includes(coming) || network.addresses.push(coming));
    expect((await IPsrcaddr.start(context('10.0.0.99', { sleep }).context)).exitCode).toBe(0);
  });

  it('stops although a parameter is wrong', async () => {
    await exitCode('start');
    const stopped = await IPsrcaddr.stop(fakeContext(network, { ipaddress: '10.0.0.100', metric: 'x' }).context);
    expect(stopped.exitCode).toBe(0);
    expect(network.sourceRoutes).toEqual([]);
  });

  it('follows a new gateway, a lost one, and the loss of the address', async () => {
    await exitCode('start');
    routes[0] = gateway('10.0.0.253');
    await IPsrcaddr.refresh!(context().context);
    expect(network.sourceRoutes.map((route) => route.gateway)).toEqual(places.map(() => bytesOfAddress('10.0.0.253')));
    routes.pop();
    await IPsrcaddr.refresh!(context().context);
    expect(network.sourceRoutes).toEqual([]);
    expect(await exitCode('monitor', { isStartedHere: true }), 'nothing to leave by is no failure').toBe(0);
    routes.push(gateway('10.0.0.254'));
    await IPsrcaddr.refresh!(context().context);
    expect(network.sourceRoutes).toHaveLength(3);
    network.addresses.splice(1, 1);
    expect(await exitCode('monitor', { isStartedHere: true })).toBe(7);
    expect(network.sourceRoutes).toEqual([]);
  });

  it('restores flushed routes during a monitor', async () => {
    await exitCode('start');
    network.sourceRoutes.length = 0;
    expect(await exitCode('monitor', { isStartedHere: true })).toBe(0);
    expect(network.sourceRoutes).toHaveLength(3);
  });

  it('starts with a warning when another service address has the routes, and gets them later', async () => {
    await exitCode('start');
    const second = context('10.0.0.101', { isStartedHere: true });
    expect((await IPsrcaddr.start(second.context)).exitCode).toBe(0);
    expect(second.logged).toEqual([
      { code: 'source-address-second', fields: { ip: '10.0.0.101', other: '10.0.0.100' } },
    ]);
    expect((await IPsrcaddr.monitor(second.context)).exitCode).toBe(0);
    expect(network.actions).toEqual(made);
    await exitCode('stop');
    await IPsrcaddr.refresh!(second.context);
    expect(network.sourceRoutes.map((route) => route.source)).toEqual(places.map(() => bytesOfAddress('10.0.0.101')));
  });

  it('reports a refusal by the kernel', async () => {
    network.refuse('netlink-refused');
    expect(await exitCode('start')).toBe(1);
  });
});
