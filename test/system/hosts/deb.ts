/**
 * `npm test -- deb [PACKAGE [EARLIER-PACKAGE]]`: installs the earlier package on both hosts, upgrades it, and removes it
 * from one. A client sends requests all the time and records which host answers. Lost requests do not fail the test,
 * because a busy machine also loses requests.
 */
import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { ProbeEvent } from '../../../src/demo/lab/measuring.ts';
import { projectRoot } from '../../support/project-root.ts';
import { exitCode, reportCheck } from '../../support/results.ts';
import { waitUntil, within } from './commands.ts';
import { earlierPackage, enterHosts } from './enter.ts';
import type { Host } from './host.ts';
import { switchOf } from './network.ts';
import type { Site } from './site.ts';

const address: string = '192.168.122.100';
const timeoutMs: number = 120_000;
const earlier: string = earlierPackage(process.argv[3]);

/** Starts the client, and returns the growing set of the hardware addresses that have answered it. */
async function startClient(): Promise<ReadonlySet<string>> {
  const answerers = new Set<string>();
  const probe = [join(projectRoot, 'dist/bin/lab-probe.js'), switchOf('eth0'), address, '20000'];
  const { stdout } = spawn(process.execPath, probe, { stdio: ['pipe', 'pipe', 'inherit'] });
  createInterface(stdout).on('line', (line: string) => {
    const event = JSON.parse(line) as ProbeEvent;
    if (event.event !== 'answers') return;
    answerers.add(event.mac);
    console.log(`        client: ${event.mac} answers after a gap of ${event.silentMs.toFixed(0)} ms`);
  });
  await waitUntil('the client gets an answer', timeoutMs, () => answerers.size > 0);
  return answerers;
}

/** Returns the output of `ip monitor address` during the work. */
async function addressChangesDuring(host: Host, work: () => Promise<void>): Promise<string> {
  const file = '/run/address-changes';
  await host.must(['systemd-run', `--property=StandardOutput=file:${file}`, 'ip', 'monitor', 'address']);
  // A change before and after the work proves that the monitor ran all the time.
  const mark = (marker: string): Promise<void> =>
    waitUntil(`the monitor reports ${marker}`, timeoutMs, async () => {
      await host.must(['ip', 'address', 'replace', marker, 'dev', 'lo']);
      return host.read(file).includes(marker);
    });
  await mark('127.0.0.2/32');
  await work();
  await mark('127.0.0.3/32');
  return host.read(file);
}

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
  const answerers = await startClient();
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
