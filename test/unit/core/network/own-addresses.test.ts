import { expect, it } from 'vitest';
import { ownAddresses } from '../../../../src/core/network/own-addresses.ts';

const device = (index: number, name: string, loopback = false) => ({ index, name, kind: '', loopback, carrier: true });
const at = (index: number, address: string) => ({ index, address, prefixLength: 24 });

it('names the addresses of all devices but loopback, one of each device first', () => {
  const devices = [device(1, 'lo', true), device(2, 'eth0'), device(3, 'eth1')];
  const addresses = [at(1, '127.0.0.1'), at(2, '192.0.2.1'), at(2, 'fd00::1'), at(3, '198.51.100.1')];
  expect(ownAddresses({ devices, addresses, routes: [] })).toEqual(['192.0.2.1', '198.51.100.1', 'fd00::1']);
});
