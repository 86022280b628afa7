/** Two ways to see whether an address has moved: from a client, and in the kernel of a host. */
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { ProbeEvent } from '../../../src/demo/lab/measuring.ts';
import { projectRoot } from '../../support/project-root.ts';
import { waitUntil } from './commands.ts';
import type { Host } from './host.ts';
import { switchOf } from './network.ts';

const timeoutMs: number = 120_000;

/** Starts the client, and returns the growing set of the hardware addresses that have answered it. */
export async function startClient(address: string): Promise<ReadonlySet<string>> {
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
export async function addressChangesDuring(host: Host, work: () => Promise<void>): Promise<string> {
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
