/** Load, and a stall of both disks, must move, restart and fence nothing. */
import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Site } from '../hosts/site.ts';
import { queryWhenAdmitted } from '../postgresql/database.ts';
import { serviceAddress } from '../postgresql/pair.ts';
import { isServed } from '../tasks/pair.ts';
import { reasonsOn, untilHealthy, webAddress } from '../tasks/web-pair.ts';
import { useServers } from './stateless.ts';

const load: string = `for n in 1 2; do
  while :; do :; done &
  while :; do dd if=/dev/zero of=/srv/load$n bs=1M count=64 conv=notrunc,fsync status=none; done &
done
wait
`;

/** Any move, restart or fencing changes this. */
const placement = async (site: Site): Promise<unknown> => ({
  fencings: [...site.strip.orders],
  hosts: await site.both(async (host) => ({
    addresses: [webAddress, serviceAddress].filter((address) => host.hasAddress(address)),
    nginx: await host.must(['systemctl', 'show', '--property=InvocationID,ActiveState', 'nginx']),
    database: await queryWhenAdmitted(host, 'select pg_postmaster_start_time()::text || pg_is_in_recovery()'),
  })),
});

export async function underLoad(site: Site, minutes: number): Promise<string> {
  const before = await placement(site);
  // The disks are in memory, so only a limit makes the writes queue up.
  const limits = await site.both((host) => host.disk.throttle(32 << 20));
  await site.both((host) => host.write('/srv/load', load));
  await site.both((host) => host.must(['systemd-run', '--unit=load', 'sh', '/srv/load']));
  const [seen, endMs] = [new Set<string>(), performance.now() + minutes * 60_000];
  async function watch(): Promise<void> {
    for (; performance.now() < endMs; await sleep(5000)) {
      for (const reason of await reasonsOn(site.hosts[0])) seen.add(reason);
      assert.deepEqual(site.strip.orders, []);
    }
  }
  const [requests] = await Promise.all([useServers(site, endMs), watch()]);
  await site.both((host) => host.must(['systemctl', 'stop', 'load']));
  for (const end of limits) end?.();
  assert.deepEqual(await placement(site), before);
  assert.doesNotMatch([...seen].join(), /disk of .* does not answer|systemd does not answer|no memory/);
  return `${requests} on ${limits[0] ? 'throttled' : 'unthrottled'} disks; reasons in the status: ${[...seen].join(' ') || 'none'}`;
}

/** The primary's disk stalls first and returns last, so its peer looks better at both ends. */
export async function inStall(site: Site): Promise<string> {
  await untilHealthy(site);
  const before = await placement(site);
  const primary = site.hosts.find((host) => host.hasAddress(serviceAddress))!;
  const replica = site.peerOf(primary);
  await primary.disk.hang();
  await sleep(5000);
  await replica.disk.hang();
  await sleep(60_000);
  const reasons = await site.both(reasonsOn);
  replica.disk.unhang();
  await sleep(10_000);
  primary.disk.unhang();
  for (const texts of reasons) assert.match(texts.join(), /On node1 and node2, the disk of \S+ does not answer/);
  await isServed();
  // A host acts again when it has been well for 45 s.
  await sleep(55_000);
  assert.deepEqual(await placement(site), before);
  await untilHealthy(site);
  return `reasons in the status: ${reasons[0]?.join(' ')}`;
}
