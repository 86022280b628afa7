/**
 * `npm test -- deb [PACKAGE [EARLIER-PACKAGE]]`: installs the earlier package on both hosts, upgrades it, and removes it
 * from one. A client sends requests all the time and records which host answers. Lost requests do not fail the test,
 * because a busy machine also loses requests.
 */
import { existsSync } from 'node:fs';
import { exitCode, reportCheck } from '../../support/results.ts';
import { addressChangesDuring, startClient } from './address-watch.ts';
import { within } from './commands.ts';
import { earlierPackage, enterHosts } from './enter.ts';
import type { Site } from './site.ts';

const address: string = '192.168.122.100';
const timeoutMs: number = 120_000;
const earlier: string = earlierPackage(process.argv[3]);

async function checkInstallation(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  site.configure(['keepalive 200ms', 'warntime 1', 'deadtime 3', 'initdead 8', 'auto_failback off']);
  await site.both((host) => host.write('/etc/ha.d/haresources', `node1 ${address}/24/eth0\n`));
  // The installation starts the daemon. Without failback, the node that starts first would keep the address.
  for (const host of site.hosts) await site.install(earlier, [host]);
  reportCheck('after the installation node1 has the address', await within(timeoutMs, () => node1.hasAddress(address)));
  const isPeerActive = async (): Promise<boolean> =>
    (await node2.run(['cl_status', 'nodestatus', 'node1'])).stdout === 'active\n';
  reportCheck('the nodes hear each other', await within(timeoutMs, isPeerActive, 300));
}

async function checkUpgrade(site: Site): Promise<void> {
  const [node1] = site.hosts;
  const answerers = await startClient(address);
  const changes = await addressChangesDuring(node1, async () => {
    for (const host of site.hosts) await site.upgradeRunning(host, timeoutMs);
  });
  reportCheck('an upgrade of both moves nothing', node1.hasAddress(address));
  reportCheck('the address was there all the time', !changes.includes(address), changes);
  reportCheck('and nobody else answered for it', answerers.size === 1, [...answerers].join(' '));
}

async function checkRemoval({ hosts: [node1, node2] }: Site): Promise<void> {
  await node1.must(['dpkg', '--purge', 'pairbeat-crm', 'pairbeat']);
  reportCheck('a removal hands the address over', node2.hasAddress(address));
  reportCheck('and leaves none behind', !node1.hasAddress(address));
  const processes = await node1.run(['pgrep', '--list-full', '--full', 'pairbeat|heartbeat']);
  reportCheck('nor a process', processes.code === 1, processes.stdout);
  reportCheck(
    'nor state, but the files of the administrator',
    !existsSync(node1.path('/var/lib/heartbeat')) && node1.read('/etc/ha.d/ha.cf') !== '',
  );
}

await enterHosts(import.meta.url, { packageFile: process.argv[2] }, async (site: Site): Promise<number> => {
  await checkInstallation(site);
  await checkUpgrade(site);
  await checkRemoval(site);
  if (exitCode() !== 0) for (const host of site.hosts) console.log(host.read('/var/log/ha-log'));
  return exitCode();
});
