/** Tests the built-in Route agent on a fake network. */
import { beforeEach, expect, it } from 'vitest';
import type { NetworkLink, NetworkRoute } from '../../../resource-agents/context.ts';
import { bytesOfAddress } from '../../../resource-agents/ipaddr/address-text.ts';
import { Route } from '../../../resource-agents/Route.ts';
import { type FakeMachine, fakeMachine } from './fake-machine.ts';
import { type FakeNetwork, fakeContext, fakeNetwork } from './fake-network.ts';

const links: NetworkLink[] = [
  { index: 2, name: 'eth0', hardware: new Uint8Array(6), up: true, loopback: false, ethernet: true },
];
const ofOthers: NetworkRoute = {
  family: 'ipv4',
  destination: bytesOfAddress('10.9.0.0')!,
  prefixLength: 16,
  index: 2,
  viaGateway: true,
  gateway: bytesOfAddress('10.0.0.254')!,
  metric: 0,
};
let network: FakeNetwork;
let machine: FakeMachine;
beforeEach(() => {
  network = fakeNetwork(links, [ofOthers]);
  machine = fakeMachine();
});

const run = async (action: 'start' | 'stop' | 'monitor', parameters: Record<string, string>) => {
  const { exitCode, reason } = await Route[action](
    fakeContext(network, parameters, { machine: machine.tools }).context,
  );
  return reason === undefined ? exitCode : `${exitCode} ${reason}`;
};
const routes = () => {
  const found = network.net.routes('ipv4');
  return 'ok' in found && found.ok ? found.value : [];
};

it('does not change another route to the same network', async () => {
  const parameters = { destination: '10.9.0.0/16', gateway: '10.0.0.1' };
  expect(await run('start', parameters)).toMatch(/^1 Another route to 10.9.0.0\/16 already exists/);
  expect([await run('monitor', parameters), await run('stop', parameters)]).toEqual([7, 0]);
  expect(routes()).toEqual([ofOthers]);
});

it.each<Record<string, string>>([
  { gateway: '10.0.0.1', prepend: 'yes' },
  { gateway: '10.0.0.254', metric: '5' },
])("adds %j beside the host's route, which survives the stop", async (more) => {
  const parameters = { destination: '10.9.0.0/16', ...more };
  expect([await run('start', parameters), await run('monitor', parameters), routes().length]).toEqual([0, 0, 2]);
  expect([await run('stop', parameters), routes()]).toEqual([0, [ofOthers]]);
});

it('does not delete the route by which DHCP has replaced its own', async () => {
  const parameters = { destination: '10.5.0.0/16', gateway: '10.0.0.254' };
  await run('start', parameters);
  const ofDhcp = { ...routes()[1]!, protocol: 16 };
  network.net.deleteRoute(routes()[1]!);
  network.net.addRoute(ofDhcp);
  expect([await run('stop', parameters), routes()]).toEqual([0, [ofOthers, ofDhcp]]);
});

it('keeps a route that existed before its start', async () => {
  const added = network.net.addRoute({ ...ofOthers, destination: bytesOfAddress('10.5.0.0')! });
  expect(added).toMatchObject({ value: 'added' });
  const before = routes();
  const parameters = { destination: '10.5.0.0/16', gateway: '10.0.0.254' };
  // The resource is stopped. Otherwise an identical route on both nodes would look like a resource that runs twice.
  expect(await run('monitor', parameters)).toBe(7);
  expect([await run('start', parameters), await run('start', parameters), await run('monitor', parameters)]).toEqual([
    0, 0, 0,
  ]);
  expect([await run('stop', parameters), await run('monitor', parameters)]).toEqual([0, 7]);
  expect(routes()).toEqual(before);
});

it('distinguishes a route through a gateway from a route through the device alone', async () => {
  const parameters = { destination: '10.9.0.0/16', device: 'eth0' };
  expect(await run('start', parameters)).toMatch(/^1 Another route/);
  expect([await run('stop', parameters), routes()]).toEqual([0, [ofOthers]]);
});

it('is stopped when its device has gone', async () => {
  const parameters = { destination: '10.8.0.0/16', device: 'eth7' };
  expect(await run('start', parameters)).toBe('1 This node has no device eth7.');
  expect([await run('monitor', parameters), await run('stop', parameters)]).toEqual([7, 0]);
});

it('reads an address as its network, and default as all destinations', async () => {
  for (const destination of ['10.7.1.2/16', 'default']) {
    expect(await run('start', { destination, device: 'eth0' })).toBe(0);
    expect(await run('monitor', { destination, device: 'eth0' })).toBe(0);
  }
  expect(routes().map(({ destination, prefixLength }) => `${destination.join('.')}/${prefixLength}`)).toEqual([
    '10.9.0.0/16',
    '10.7.0.0/16',
    '0.0.0.0/0',
  ]);
});

it.each([
  { destination: '10.9/16', device: 'eth0' },
  { destination: '10.9.0.0/33', device: 'eth0' },
  { destination: '10.9.0.0/16' },
  { destination: '10.9.0.0/16', gateway: 'fd00::1' },
  { destination: 'fd00::/64', source: '10.0.0.1', device: 'eth0' },
  { destination: '10.9.0.0/16', device: 'eth0', table: 'mine' },
])('refuses %j before it does anything', (parameters) => {
  expect(Route.validate(parameters).ok).toBe(false);
});
