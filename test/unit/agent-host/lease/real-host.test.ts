/** Tests the real agent host process under a lease order, on the real kernel, in a network namespace of this process. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { groupKey } from '../../../../src/core/base/types.ts';
import type { ResourceConfiguration } from '../../../../src/core/config/configuration.ts';
import { type HostEnforcement, leaseEndedReason } from '../../../../src/core/lease/host-lease.ts';
import { createNetworkWatch } from '../../../../src/io/netlink/network-watch.ts';
import type { AgentAction, HostHello, OperationResult } from '../../../../src/ports/agents.ts';
import { script } from '../../../compatibility/contract/agent-host-contract.ts';
import { needs } from '../../../support/needs.ts';
import { ownNetwork } from '../../../support/own-network.ts';
import { until } from '../../../support/soon.ts';
import { isAlive, openRealHarness, type RealHarness } from '../../io/agent-host/real-harness.ts';
import { addDevice, addressResource, forever, ip, shown } from './kernel-addresses.ts';

const addresses = ['10.3.0.5', 'fd00::5'];
const lifetimes = () => addresses.map((address) => shown(address)?.valid_life_time);

describe('an agent host under a lease order', () => {
  needs(...ownNetwork);
  let harness: RealHarness;
  beforeEach(async () => {
    addDevice();
    harness = await openRealHarness();
  });
  afterEach(async () => {
    await harness.close();
    ip('link delete eth0');
  });

  async function connect(overrides: Parameters<RealHarness['createHost']>[0] = {}, limitsAddresses = false) {
    const host = harness.createHost(overrides);
    const results = new Map<number, OperationResult>();
    const reports: HostEnforcement[] = [];
    const successors: HostHello[] = [];
    const hello = await host.connect(
      { deadtimeMs: 600_000, marginMs: 100, realtime: false, realtimePriority: 1, limitsAddresses },
      {
        result: (result) => void results.set(result.id, result),
        enforcement: (enforcement) => void reports.push(enforcement),
        ready: (again) => void successors.push(again),
        lost: () => undefined,
        guardianActed: () => undefined,
      },
    );
    let ids = 0;
    const run = async (action: AgentAction, resource: ResourceConfiguration): Promise<OperationResult> => {
      const id = ++ids;
      host.run({ id, group: groupKey('g'), index: 0, resource, action, timeoutMs: 60_000 });
      await until(() => results.has(id));
      return results.get(id)!;
    };
    const order = (seconds: number): number => {
      const untilUs = harness.nowUs() + seconds * 1e6;
      host.setLease({ untilUs, limitsAddresses: true, exemptGroups: [] });
      return untilUs;
    };
    return { host, hello, reports, successors, run, order };
  }

  async function serve() {
    const daemon = await connect();
    daemon.order(900);
    for (const text of ['10.3.0.5/24/eth0', 'fd00::5/64/eth0']) await daemon.run('start', addressResource(text));
    return daemon;
  }

  it.each(['SIGSTOP', 'SIGKILL'] as const)(
    'the kernel ends its addresses after %s, and nothing else',
    async (signal) => {
      writeFileSync('/proc/sys/net/ipv4/conf/eth0/promote_secondaries', '0');
      const { host, hello, reports, order, run } = await serve();
      ip('address add 10.3.0.9/24 dev eth0');
      const untilUs = order(3.5);
      await run('status', addressResource('10.3.0.5/24/eth0'));
      host.dismiss(true);
      process.kill(hello.hostPid, signal);
      const atUs = harness.nowUs();
      // The kernel's own count shows that the addresses end in time, however late this process runs.
      for (const seconds of lifetimes())
        expect(atUs + ((seconds ?? 0) - 1) * 1e6).toBeLessThan(Math.max(atUs, untilUs + 120_000));
      await until(() => lifetimes().every((seconds) => seconds === undefined));
      expect(shown('10.3.0.9')?.valid_life_time).toBe(forever);
      expect(ip('-6 route show fd00::/64')).toMatch(/^fd00::\/64 dev eth0 (?!.*expires)/);
      expect(reports).toEqual([{ limitsAddresses: true }]);
    },
  );

  it.each([true, false])(
    'without an order, addresses end within the deadtime only in a container: %s',
    async (isLimited) => {
      const { host, run } = await connect({}, isLimited);
      host.keepaliveSent(harness.nowUs());
      for (const text of ['10.3.0.5/24/eth0', 'fd00::5/64/eth0']) await run('start', addressResource(text));
      expect(lifetimes().map((seconds) => Number(seconds) < 600)).toEqual([isLimited, isLimited]);
      if (!isLimited) return;
      ip('address change 10.3.0.5/24 dev eth0 valid_lft forever preferred_lft forever');
      await until(() => {
        host.keepaliveSent(harness.nowUs());
        return Number(lifetimes()[0]) < 600;
      });
    },
  );

  it('gives a successor the order at once, and a new daemon changes nothing before its own', async () => {
    const first = await serve();
    harness.killHost(first.hello.hostPid);
    await until(() => first.successors.length > 0 && first.reports.length > 1);
    expect(first.reports).toEqual([{ limitsAddresses: true }, { limitsAddresses: true }]);
    const { lease, hostPid } = first.successors[0]!;
    first.host.dismiss(true);
    const second = await connect();
    expect([second.hello.lease, lease?.limitsAddresses]).toEqual([lease, true]);

    second.host.dismiss(true);
    harness.killHost(hostPid);
    await until(() => !isAlive(hostPid));
    const device = join(harness.directory, 'watchdog');
    writeFileSync(device, '');
    const third = await connect({ watchdog: { device, timeoutSeconds: 2, keepaliveMs: 100 } });
    third.host.keepaliveSent(harness.nowUs());
    expect(await third.run('start', script('web'))).toMatchObject({ reason: leaseEndedReason });
    expect([third.hello.lease?.untilUs, readFileSync(device).length, third.reports]).toEqual([0, 0, []]);
    for (const seconds of lifetimes()) expect(seconds).toBeLessThanOrEqual(900);
    third.host.setLease(undefined);
    await until(() => third.reports.length > 0);
    expect(lifetimes()).toEqual([forever, forever]);
  });

  it('refuses a start that was queued while the lease was valid', async () => {
    const [gate, started] = ['gate', 'started'].map((name) => join(harness.directory, name)) as [string, string];
    const text = `#!/bin/sh\n[ $1 = start ] && : > ${started}\nuntil [ -e ${gate} ]; do sleep 0.05; done\necho stopped\n`;
    harness.install('slow', text);
    const { run, order } = await connect();
    order(900);
    const stop = run('stop', script('slow'));
    const start = run('start', script('slow'));
    order(0);
    await run('status', script('web'));
    writeFileSync(gate, '');
    await stop;
    expect(await start).toMatchObject({ outcome: 'unknown', reason: leaseEndedReason });
    expect(existsSync(started)).toBe(false);
  });

  it("renewals are no change for the daemon's network watch", async () => {
    const { order, run } = await serve();
    await until(() => !ip('address show').includes('tentative'));
    const seen: string[][] = [];
    const watch = createNetworkWatch();
    watch.open((view) => void seen.push(view.addresses.map(({ address }) => address)));
    for (const seconds of [910, 920, 930]) {
      order(seconds);
      await run('status', script('web'));
    }
    ip('address add 10.0.0.77/24 dev eth0');
    await until(() => seen.length > 0);
    watch.close();
    expect(seen[0]).toContain('10.0.0.77');
  });
});
