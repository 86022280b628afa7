/**
 * `npm run bench -- checks [--rounds N] [--package FILE] [--previous FILE]`: compares the failover of nginx on `init`'s pair with that
 * of the previous release on the same whole hosts, and with one in the middle of a rehearsal.
 */
import { get } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArguments } from '../support/arguments.ts';
import { waitUntil } from '../system/hosts/commands.ts';
import { earlierPackage, enterHosts } from '../system/hosts/enter.ts';
import type { Host } from '../system/hosts/host.ts';
import type { Site } from '../system/hosts/site.ts';
import { basePackages } from '../system/tasks/pair.ts';
import { canFailOver, pairbeat, prepare, removePair } from '../system/units/pair.ts';
import { nowMs } from './databases/contender.ts';
import { detectedAtMs } from './databases/pairbeat.ts';
import { summarize } from './statistics.ts';

const { values } = parseArguments({
  options: {
    rounds: { type: 'string', default: '6' },
    package: { type: 'string' },
    previous: { type: 'string' },
  },
});
const rounds = Number(values.rounds);
if (!(rounds > 0)) throw new Error('--rounds needs a positive number.');
const previous = earlierPackage(values.previous);
const address = '192.168.122.120';
const busyTest = '#!/bin/sh\nexec timeout 28 sha256sum /dev/zero\n';

const isServed = (): Promise<boolean> =>
  new Promise((resolve) => {
    get({ host: address, agent: false, signal: AbortSignal.timeout(15) }, (answer) =>
      resolve(answer.resume().statusCode === 200),
    ).on('error', () => resolve(false));
  });

async function failOver(site: Site, active: Host): Promise<number> {
  await active.powerOff();
  await waitUntil('the page is served', 60_000, isServed, 2);
  const servedMs = nowMs();
  await active.powerOn();
  await site.both(canFailOver);
  await delay(5000);
  return servedMs - detectedAtMs(site.peerOf(active))!;
}

/** The survivor's sandbox uses a whole core when the power is cut. */
async function failOverInRehearsal(site: Site, active: Host): Promise<number> {
  const survivor = site.peerOf(active);
  active.write('/etc/ha.d/rehearsal.d/busy', '#!/bin/sh\n', 0o755);
  survivor.write('/etc/ha.d/rehearsal.d/busy', busyTest, 0o755);
  const command = survivor.run(['pairbeat', 'rehearse'], { timeoutMs: 600_000 });
  const isBusy = async (): Promise<boolean> => (await survivor.run(['pgrep', '-x', 'sha256sum'])).code === 0;
  await waitUntil('the client test runs', 300_000, isBusy, 300);
  const ms = await failOver(site, active);
  await command;
  return ms;
}

async function series(site: Site, title: string, cut: typeof failOver): Promise<void> {
  const times: number[] = [];
  while (times.length < rounds) times.push(await cut(site, site.hosts.find((host) => host.hasAddress(address))!));
  console.log(`${title}, ms from the detection of a crash to the first page:`, summarize(times));
}

async function initPair(site: Site, packageFile: string): Promise<void> {
  const [node1] = site.hosts;
  await site.install(packageFile);
  await site.both((host) => host.must(['rm', '-f', '/etc/ha.d/authkeys']));
  await pairbeat(node1, 'init', 'node2', '--address', address, '--service', 'nginx', '--no-drill', '--yes');
  await site.both((host) => host.disk.sync());
}

await enterHosts(import.meta.url, { packages: basePackages, packageFile: values.package }, async (site) => {
  await prepare(site);
  await initPair(site, previous);
  await series(site, 'Previous release', failOver);
  await removePair(site);
  await site.both((host) => host.must(['dpkg', '--purge', 'pairbeat-crm', 'pairbeat']));
  await initPair(site, site.packageFile);
  await pairbeat(site.hosts[0], 'rehearse', '--automatic', 'off');
  await series(site, 'This release', failOver);
  await series(site, 'This release during a rehearsal', failOverInRehearsal);
  return 0;
});
