/** Compares the cached address list with the kernel's, in a network namespace of this process. */
import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { NetworkAddress } from '../../../../resource-agents/context.ts';
import { applyAddressNotification } from '../../../../src/io/netlink/address-notification.ts';
import { cacheTables } from '../../../../src/io/netlink/cached-tables.ts';
import { encodeAddress, messageType } from '../../../../src/io/netlink/messages.ts';
import { createNetworkTools } from '../../../../src/io/netlink/network-tools.ts';
import { openRouteSocket } from '../../../../src/io/netlink/route-socket.ts';
import { libc } from '../../../../src/io/system/libc.ts';
import { needs } from '../../../support/needs.ts';
import { ownNetwork } from '../../../support/own-network.ts';

const change = fc.record({
  add: fc.boolean(),
  device: fc.constantFrom('eth0', 'eth1'),
  /** The addresses are few and share subnets, so that changes often affect each other. */
  address: fc.oneof(
    fc.tuple(fc.nat(1), fc.integer({ min: 1, max: 4 })).map(([net, host]) => `10.0.${net}.${host}/24`),
    fc.integer({ min: 1, max: 3 }).map((host) => `10.0.0.${host}/32`),
    fc.integer({ min: 5, max: 6 }).map((host) => `10.0.2.${host}/24 scope link`),
    fc.integer({ min: 1, max: 3 }).map((host) => `fd00::${host}/64`),
  ),
});

it('the cached address list equals the list of the kernel after any change', async () => {
  needs(...ownNetwork);
  for (const name of ['eth0', 'eth1']) execFileSync('ip', ['link', 'add', name, 'up', 'type', 'bridge']);
  const system = libc()!;
  const kernel = openRouteSocket(system);
  if (!kernel.ok) throw new Error(kernel.problem.code);
  let reads = 0;
  const counted = {
    ...kernel.value,
    addresses() {
      reads++;
      return kernel.value.addresses();
    },
  };
  const tables = cacheTables(system, counted);
  let asked = 0;
  const agrees = (): void => {
    asked++;
    expect(tables.addresses()).toEqual(kernel.value.addresses());
  };
  await fc.assert(
    fc.property(fc.array(change, { minLength: 1, maxLength: 12 }), (changes) => {
      for (const device of ['eth0', 'eth1']) execFileSync('ip', ['address', 'flush', 'dev', device]);
      agrees();
      for (const { add, device, address } of changes) {
        const args = ['address', add ? 'add' : 'delete', ...address.split(' '), 'dev', device];
        try {
          execFileSync('ip', args, { stdio: 'ignore' });
        } catch {
          // The address already exists, or is already gone.
        }
        agrees();
      }
    }),
    { numRuns: 25 },
  );
  expect(reads).toBeLessThan(asked);
});

const one = (last: number, more: Partial<NetworkAddress> = {}): NetworkAddress => ({
  ...{ index: 2, family: 'ipv4', address: Uint8Array.of(10, 0, 0, last), prefixLength: 24, secondary: false },
  ...more,
});

it('a notification that may have had side effects causes the list to be read again', () => {
  const held = [one(1), one(2, { secondary: true })];
  const { newAddress, deleteAddress } = messageType;
  expect(applyAddressNotification(held, deleteAddress, encodeAddress(one(1)))).toBeUndefined();
  expect(applyAddressNotification(held, deleteAddress, encodeAddress(one(9)))).toBeUndefined();
  expect(applyAddressNotification(held, newAddress, encodeAddress(one(2)))).toBeUndefined();
  expect(applyAddressNotification([], newAddress, encodeAddress(one(2)))).toBeUndefined();
  expect(applyAddressNotification(held, messageType.newRoute, encodeAddress(one(1)))).toBeUndefined();
});

it('lists an added IPv6 address before the kernel announces it, so that a stop finds it', async () => {
  needs(...ownNetwork);
  execFileSync('ip', ['link', 'add', 'eth6', 'index', '66', 'up', 'type', 'bridge']);
  const net = createNetworkTools({ cached: true });
  for (let host = 1; host <= 100; host++) {
    const address = Uint8Array.of(0xfd, 6, ...new Uint8Array(13), host);
    await net.addresses();
    await net.addAddress({ index: 66, family: 'ipv6', address, prefixLength: 64, secondary: false });
    const listed = await net.addresses();
    expect(listed.ok && listed.value.filter((held) => held.index === 66 && held.address[0] === 0xfd).length).toBe(host);
  }
});
