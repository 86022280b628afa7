/**
 * Tests address lifetimes on the real kernel, through netlink and through `ip`, in a network namespace of this process.
 * The limiter's clock stands still and the leases are long, so that a busy machine changes nothing.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { AddressLimiter } from '../../../../src/agent-host/lease/address-limiter.ts';
import { createHeldAddresses } from '../../../../src/agent-host/lease/held-addresses.ts';
import { failure } from '../../../../src/core/base/result.ts';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { HostLease } from '../../../../src/core/lease/host-lease.ts';
import { createBuiltInRunner } from '../../../../src/io/agents/built-in/runner.ts';
import { initialHostSettings } from '../../../../src/io/agents/host-settings.ts';
import { promoteSecondaries } from '../../../../src/io/netlink/address-lifetimes.ts';
import { createCommandTools } from '../../../../src/io/netlink/command-tools.ts';
import { createNetworkTools } from '../../../../src/io/netlink/network-tools.ts';
import type { InventoryEntry } from '../../../../src/ports/agents.ts';
import { needs } from '../../../support/needs.ts';
import { ownNetwork } from '../../../support/own-network.ts';
import { addDevice, addressResource, forever, ip, shown } from './kernel-addresses.ts';

const leaseOf = (seconds: number, more: Partial<HostLease> = {}): HostLease => ({
  untilUs: seconds * 1e6,
  limitsAddresses: true,
  exemptGroups: [],
  ...more,
});
/** Returns the lifetime in hundreds of seconds, of which a few may have passed. */
const hundreds = (address: string): number => Math.ceil((shown(address)?.valid_life_time ?? 0) / 100);

describe.each([
  ['netlink', () => createNetworkTools()],
  ['ip', () => createCommandTools()],
])('lifetimes through %s', (_, createTools) => {
  needs(...ownNetwork);
  beforeEach(addDevice);
  afterEach(() => void ip('link delete eth0'));

  function createHost(hasServed = true) {
    const net = { ...createTools(), announce: () => ({ ok: true, value: undefined }) as const };
    const entries: InventoryEntry[] = [];
    const logged: string[] = [];
    const nothing = (): void => undefined;
    const builtIn = createBuiltInRunner({
      net: { ...net, addAddress: (address) => limiter.addAddress(address) },
      nowUs: () => 0,
      haDir: () => '',
      conflictCheck: () => false,
      log: nothing,
      conflict: nothing,
    });
    const limiter: AddressLimiter = new AddressLimiter({
      net,
      timers: { after: () => nothing, soon: nothing },
      nowUs: () => 0,
      held: createHeldAddresses(
        () => entries,
        () => initialHostSettings,
      ),
      hasServed: () => hasServed,
      exclusive: builtIn.exclusive,
      promoteSecondaries,
      log: (_level, { code }) => void logged.push(code),
      passed: nothing,
    });
    const hold = (text: string, more = {}): InventoryEntry => {
      entries.push({
        group: groupKey(text),
        index: 0,
        resource: { ...addressResource(text), ...more },
        state: 'running',
      });
      return entries.at(-1)!;
    };
    return {
      net,
      logged,
      hold,
      async start(text: string) {
        const entry = hold(text);
        const result = await builtIn.run({ ...entry, id: 1, action: 'start', timeoutMs: 60_000 });
        builtIn.cancel(entry);
        return result;
      },
      /** Resolves to whether the addresses are limited afterwards. */
      order: (lease: HostLease | undefined) =>
        new Promise((resolve) => limiter.apply(lease, () => resolve(limiter.areLimited()))),
    };
  }

  describe.each([
    ['10.0.0.5', '10.0.0.5/24/eth0', '10.0.0.5/24 dev eth0'],
    ['fd00::5', 'fd00::5/64/eth0', 'fd00::5/64 dev eth0'],
  ])('%s', (address, text, words) => {
    it('is added with its lifetime, which follows each order', async () => {
      const host = createHost();
      await host.order(leaseOf(300));
      await host.start(text);
      expect(hundreds(address)).toBe(3);
      for (const permanent of [
        undefined,
        leaseOf(300, { limitsAddresses: false }),
        leaseOf(300, { exemptGroups: [text] }),
      ]) {
        expect([await host.order(leaseOf(500)), hundreds(address)]).toEqual([true, 5]);
        expect([await host.order(leaseOf(200)), hundreds(address)]).toEqual([true, 2]);
        await host.order(permanent);
        expect(shown(address)?.valid_life_time).toBe(forever);
      }
      expect(host.logged).toEqual([]);
    });

    it('is removed, and not added, when less than a second remains', async () => {
      const host = createHost();
      await host.order(leaseOf(300));
      await host.start(text);
      expect([await host.order(leaseOf(0.5)), shown(address)]).toEqual([true, undefined]);
      expect([(await host.start(text)).outcome, shown(address)]).toEqual(['failed', undefined]);
    });

    it('is not added again if it is removed just before its renewal', async () => {
      const host = createHost();
      await host.start(text);
      const { setLifetime } = host.net;
      host.net.setLifetime = (...args) => {
        ip(`address delete ${words}`);
        return setLifetime(...args);
      };
      expect([await host.order(leaseOf(300)), shown(address)]).toEqual([true, undefined]);
    });
  });

  it.each([
    ['10.1.0.5', '10.1.0.5/24 dev eth0 broadcast 10.1.0.9 label eth0:web scope link metric 77 noprefixroute'],
    ['10.2.0.5', '10.2.0.5 peer 10.2.0.6/32 dev eth0'],
    ['fd01::5', 'fd01::5/64 dev eth0 nodad home metric 77 preferred_lft 0'],
  ])('the adopted address %s keeps its properties', async (address, words) => {
    ip(`address add ${words}`);
    const before = shown(address)!;
    const host = createHost();
    host.hold(address);
    for (const seconds of [200, 300]) await host.order(leaseOf(seconds));
    const preferred = before['preferred_life_time'] === 0 ? 0 : expect.any(Number);
    expect(shown(address)).toEqual({
      ...before,
      dynamic: true,
      valid_life_time: expect.any(Number),
      preferred_life_time: preferred,
    });
    expect(hundreds(address)).toBe(3);
    await host.order(undefined);
    expect(shown(address)).toEqual(before);
  });

  it("the route to the node's own IPv6 network gets no lifetime", async () => {
    const routes = ip('-6 route show fd00::/64');
    const host = createHost();
    await host.start('fd00::5/64/eth0');
    await host.order(leaseOf(200));
    await host.start('fd00::6/64/eth0');
    await host.order(leaseOf(300));
    expect(ip('-6 route show fd00::/64')).toBe(routes);
  });

  it('an IPv6 address in a network of its own has a route', async () => {
    const host = createHost();
    await host.order(leaseOf(200));
    await host.start('fd02::5/64/eth0');
    await host.order(leaseOf(300));
    const seconds = /dev eth0 .*expires (\d+)sec/.exec(ip('-6 route show fd02::/64'))?.[1];
    expect(Math.ceil(Number(seconds) / 100)).toBe(3);
  });

  it('the first address of a subnet will not take the others with it', async () => {
    const setting = '/proc/sys/net/ipv4/conf/eth0/promote_secondaries';
    writeFileSync(setting, '0');
    const host = createHost();
    await host.start('10.3.0.5/24/eth0');
    await host.order(leaseOf(300));
    expect(readFileSync(setting, 'latin1')).toBe('1\n');
  });

  it('addresses do not count as limited after a failed renewal, or with a script in place of the agent', async () => {
    const host = createHost();
    await host.start('10.0.0.5/24/eth0');
    const { setLifetime } = host.net;
    host.net.setLifetime = () => failure('netlink-refused', { reason: 'EPERM' });
    expect([await host.order(leaseOf(200)), await host.order(leaseOf(250))]).toEqual([false, false]);
    expect(host.logged).toEqual(['address-lifetime-failed']);
    host.net.setLifetime = setLifetime;
    expect(await host.order(leaseOf(300))).toBe(true);
    host.hold('vip', { kind: 'call', type: 'ocf:other:IPaddr2' });
    expect([await host.order(leaseOf(300)), await host.order(leaseOf(300, { exemptGroups: ['vip'] }))]).toEqual([
      false,
      true,
    ]);
  });

  it('an address that a booting node has found stays until the daemon decides, and counts as not limited', async () => {
    ip('address add 10.0.0.5/24 dev eth0');
    const host = createHost(false);
    host.hold('10.0.0.5');
    expect([await host.order(leaseOf(0)), shown('10.0.0.5')?.valid_life_time]).toEqual([false, forever]);
  });
});
