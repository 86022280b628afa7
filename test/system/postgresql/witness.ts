/** Protects the pair with a real etcd and simulated watchdogs, because the hosts have no such device. */
import { constants, openSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { Socket } from 'node:net';
import { join } from 'node:path';
import { projectRoot } from '../../support/project-root.ts';
import { must } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import type { SiteWitness } from '../hosts/witness.ts';
import { startSiteWitness } from '../hosts/witness.ts';
import { startPair } from './pair.ts';

const device: string = '/var/lib/watchdog';
let timeoutSeconds: number;

/** Cuts the host's power when the FIFO is no longer fed, unless the last byte was the V that disarms a watchdog. */
async function attachWatchdog(host: Host): Promise<void> {
  host.remove(device);
  await host.must(['mkfifo', device]);
  await host.must(['cp', '/mnt/shared/watchdog.so', '/usr/lib/']);
  host.write('/etc/ld.so.preload', '/usr/lib/watchdog.so\n');
  await host.syncSetUp();
  listenToWatchdog(host);
  // A power cut mounts the disk again, which makes the FIFO another one.
  host.off('up', listenAfterBoot).on('up', listenAfterBoot);
}

/** The watchdog of a guest pauses with it. This one rests until it is fed again. */
export async function pauseWatchdog(host: Host): Promise<void> {
  await writeFile(host.path(device), 'V');
}

function listenAfterBoot(this: Host): void {
  listenToWatchdog(this);
}

function listenToWatchdog(host: Host): void {
  let timer: NodeJS.Timeout | undefined;
  const fd = openSync(host.path(device), constants.O_RDWR | constants.O_NONBLOCK);
  const fifo = new Socket({ fd, writable: false }).on('data', (bytes: Buffer) => {
    clearTimeout(timer);
    if (host.isUp && !bytes.toString().endsWith('V')) timer = setTimeout(() => host.powerOff(), timeoutSeconds * 1000);
  });
  host.once('down', () => {
    clearTimeout(timer);
    fifo.destroy();
  });
}

/** Gives both hosts a watchdog, and returns its line for ha.cf. */
export async function attachWatchdogs(site: Site, seconds: number = 4): Promise<string> {
  timeoutSeconds = seconds;
  const source = join(projectRoot, 'test/system/postgresql/watchdog.c');
  const library = join(site.shared, 'watchdog.so');
  await must(['gcc', '-shared', '-fPIC', `-DTIMEOUT_SECONDS=${timeoutSeconds}`, '-o', library, source]);
  await site.both(attachWatchdog);
  return `watchdog ${device}`;
}

/** Adds a line to ha.cf on a running pair. `witness add --watchdog` would refuse the FIFO. */
export async function addToHaCf({ hosts }: Site, line: string): Promise<void> {
  for (const host of hosts) {
    host.write('/etc/ha.d/ha.cf', `${host.read('/etc/ha.d/ha.cf')}${line}\n`);
    await host.must(['heartbeat', '-R']);
  }
}

/** The server and the FIFOs end with the lab. */
export async function startPairWithWitness(site: Site): Promise<SiteWitness> {
  const watchdog = await attachWatchdogs(site);
  const witness = await startSiteWitness(site, 'etcd');
  const { argv, input = '' } = witness.add;
  await startPair(site, 'property stonith-enabled=false\n', [watchdog]);
  for (const host of site.hosts) await host.must(argv, { input });
  return witness;
}
