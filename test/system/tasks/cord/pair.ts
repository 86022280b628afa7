/** The README's pair, whose BMCs lose power with their hosts, and the two remedies for that. */
import type { AnyHost } from '../../hosts/any-host.ts';
import type { Site } from '../../hosts/site.ts';
import type { WitnessKind } from '../../lab/witness/server.ts';
import { addToHaCf, attachWatchdogs } from '../../postgresql/witness.ts';
import { pairbeat } from '../../units/pair.ts';
import { addPostgresql } from '../database-pair.ts';
import { bmcOf, giveFirmware, ipmiPassword, startBmcs } from '../fencing/devices.ts';
import { stripPackages } from '../fencing/strip.ts';
import { packages as databasePackages, installHosts, untilHealthy, webAddress } from '../web-pair.ts';
import { startWitness } from '../witness-server.ts';

export const packages: readonly string[] = [
  ...databasePackages,
  ...['fence-agents-ipmilan', 'ipmitool', 'openipmi'],
  ...stripPackages,
];

/** The test hosts are containers or guests, which could be paused. */
export const imitateServer = async (host: AnyHost): Promise<void> =>
  host.write('/usr/local/bin/systemd-detect-virt', '#!/bin/sh\necho none\nexit 1\n', 0o755);

/** These hosts have no watchdog device, so they get simulated ones. Returns their line for ha.cf. */
export async function makePair(site: Site, watchdogSeconds: number, ...initOptions: string[]): Promise<string> {
  const [node1] = site.hosts;
  await startBmcs(site, await site.bootThirdHost('bmcs'));
  await site.both((host) => giveFirmware(host).then(() => imitateServer(host)));
  await installHosts(site);
  const watchdog = await attachWatchdogs(site, watchdogSeconds);
  const service = ['--address', webAddress, '--service', 'nginx'];
  await pairbeat(node1, 'init', 'node2', ...service, '--no-drill', '--yes', ...initOptions);
  const bmcs = site.hosts.map((host) => `${host.name}=${bmcOf(host)}`);
  node1.write('/root/ipmi-password', ipmiPassword, 0o600);
  const login = ['--user', 'admin', '--password-file', '/root/ipmi-password'];
  await pairbeat(node1, 'add', 'fencing', 'ipmi', ...bmcs, ...login, '--yes');
  await node1.must(addPostgresql);
  await untilHealthy(site);
  return watchdog;
}

export async function addWitness(site: Site, watchdog: string, kind: WitnessKind): Promise<void> {
  // The removal of an earlier witness keeps the watchdog.
  if (!site.hosts[0].read('/etc/ha.d/ha.cf').includes(watchdog)) await addToHaCf(site, watchdog);
  await untilHealthy(site);
  await pairbeat(site.hosts[0], ...(await startWitness(site, kind)).words);
  await untilHealthy(site);
}

export async function removeWitness(site: Site): Promise<void> {
  for (const host of site.hosts) await pairbeat(host, 'witness', 'remove', '--local');
  await untilHealthy(site);
}
