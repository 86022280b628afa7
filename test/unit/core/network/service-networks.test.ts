/** Tests which hosts are pinged to check the network of a service address. */
import { expect, it } from 'vitest';
import { serviceNetworksOf } from '../../../../src/core/network/service-networks.ts';
import { addressResourceOf, type DeviceRoute } from '../../../../src/core/network/view.ts';
import { targetAddress } from '../../../../src/io/ping/target-address.ts';

const route = (index: number, destination: string, prefixLength: number): DeviceRoute => ({
  index,
  destination,
  prefixLength,
  viaGateway: false,
  metric: 0,
});
const via = (gateway: string, index = 1): DeviceRoute => ({
  ...route(index, gateway.includes(':') ? '::' : '0.0.0.0', 0),
  viaGateway: true,
  gateway,
});
const usual = { routes: [via('10.0.0.1')], own: ['10.0.0.2', 'fe80::2'], pings: [] as string[], link: 'eth1' };

it.each<[string, Partial<typeof usual>, string[]]>([
  ['the gateway', {}, ['10.0.0.1']],
  ['a link-local gateway with its zone', { routes: [via('fe80::1')] }, ['fe80::1%eth0']],
  ['a ping node instead of the gateway', { pings: ['10.5.0.1'] }, ['10.5.0.1']],
  ['no ping node of another device', { pings: ['10.9.0.1'] }, ['10.0.0.1']],
  ['no gateway of another device', { routes: [via('10.9.0.1', 2)] }, []],
  ['no service address', { routes: [via('10.0.0.9')] }, []],
  ['nothing if the device has only the service address', { own: ['10.0.0.9', 'fe80::2'] }, []],
  ['nothing if the nodes are linked over the loopback', { link: 'lo' }, []],
])('pings %s', (_, changes, expected) => {
  const { routes, own, pings, link } = { ...usual, ...changes };
  const view = {
    devices: ['lo', 'eth0', 'eth1'].map((name, index) => ({
      index,
      name,
      kind: '',
      loopback: index === 0,
      carrier: true,
    })),
    addresses: own.map((address) => ({ index: 1, address, prefixLength: 24 })),
    routes: [route(1, '10.0.0.0', 24), route(2, '10.9.0.0', 24), ...routes],
  };
  const networks = serviceNetworksOf(view, {
    groups: [{ key: 'vip', resources: [addressResourceOf('10.0.0.9/24')] }],
    links: [{ id: link, device: link }],
    pingNodes: pings.map((address) => ({ targets: [{ address, family: 4 }] })),
  } as never);
  expect(networks.flatMap(({ targets }) => targets.map(({ address }) => address))).toEqual(expected);
});

it('accepts a VLAN device as the zone of a gateway', () => {
  expect(targetAddress('fe80::1%br-lan.5')?.family).toBe(6);
});
