/** The pair that the recipes assume, and the steps that most of them share. */
import assert from 'node:assert/strict';
import { appendFileSync, existsSync } from 'node:fs';
import { waitUntil } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { assertNoWarning, haresourcesPage, Page, workFolder } from './page.ts';

export type Mode = 'crm' | 'haresources';

export const address: string = '192.168.122.100';
export const timeoutMs: number = Number(process.env['RECIPES_TIMEOUT_MS'] ?? 300_000);

const crmFencing: string = `primitive strip stonith:fence_strip params pcmk_host_list="node1 node2" op monitor interval=1h
property priority-fencing-delay=5s\n`;

export const until = (what: string, holds: () => boolean | Promise<boolean>): Promise<void> =>
  waitUntil(what, timeoutMs, holds, 1000);

/** Starts a pair like that of the tutorials. In haresources mode it already has a group, with another address. */
export async function startPair(site: Site, mode: Mode, hasFencing: boolean): Promise<void> {
  const ofMode = mode === 'crm' ? ['crm respawn'] : hasFencing ? ['stonith_host * fence_strip delay=0'] : [];
  site.configure(['keepalive 500ms', 'warntime 5', 'deadtime 10', 'initdead 120', 'auto_failback off', ...ofMode]);
  await site.both(async (host) => {
    if (mode === 'haresources') host.write('/etc/ha.d/haresources', 'node1 192.168.122.120/24/eth0\n');
    await host.must(['systemctl', 'enable', '--now', 'heartbeat']);
  });
  await site.both(joined);
  const input = hasFencing ? crmFencing : 'property stonith-enabled=false\n';
  if (mode === 'crm') await site.hosts[0].must(['crm', 'configure', 'load', 'update', '-'], { input });
}

export function append(host: Host, file: string, lines: string): void {
  appendFileSync(host.path(file), `${lines.trimEnd()}\n`);
}

/** Follows "Install a haresources recipe" up to the check. */
export async function checkHaresources(site: Site, page: Page): Promise<void> {
  const index = new Page(site, haresourcesPage);
  await site.both(async (host) => {
    append(host, '/etc/ha.d/haresources', page.file('haresources'));
    if (existsSync(host.path(`${workFolder}/etc`))) await host.must(['cp', '-r', `${workFolder}/etc`, '/']);
    await index.type(host, 'pairbeat check');
  });
}

export async function installHaresources(site: Site, page: Page): Promise<void> {
  await checkHaresources(site, page);
  for (const host of site.hosts) await new Page(site, haresourcesPage).type(host, 'pairbeat reload');
}

export function joined(host: Host): Promise<void> {
  const hasJoined = async (): Promise<boolean> =>
    (await host.run(['pairbeat', 'status', '--json'])).stdout.match(/"online": true/g)?.length === 2;
  return until(`${host.name} has joined`, hasJoined);
}

export function healthy(host: Host): Promise<void> {
  return until('the pair is healthy', async () => (await host.run(['pairbeat', 'status'])).code === 0);
}

/** Waits for a healthy pair. Then the status, `pairbeat check`, `crm doctor` and the daemon must find no fault in the configuration. */
export async function expectNoWarnings(site: Site, mode: Mode): Promise<void> {
  await site.both(async (host) => {
    let status = '';
    await until(`${host.name} reports a healthy, protected pair`, async () => {
      const { code, stdout } = await host.run(['pairbeat', 'status']);
      status = stdout;
      return code === 0 && /^.*\bPROTECTED\b/.test(status);
    });
    // This note is no warning, but it quotes the service's log from a sandbox without a network.
    assertNoWarning('pairbeat status', status.replace(/The rehearsal cannot judge it:.*(\n {4}.*)*/g, ''));
    const { code, stdout, stderr } = await host.run(['pairbeat', 'check']);
    assert.equal(code, 0, stdout + stderr);
    assertNoWarning('pairbeat check', stdout + stderr);
    assert.equal(host.read('/var/log/ha-log').match(/.*WARN: \S+: warning: .*/g), null);
    if (mode === 'crm') assert.equal(await host.must(['crm', 'doctor']), 'No problems found.\n');
  });
}

/** Hands everything to the peer of `from`. */
export async function handOver(from: Host): Promise<void> {
  await healthy(from);
  await from.must(['hb_standby', '--wait']);
}

/** Waits until exactly one host has the service address, and returns it. */
export async function activeHost({ hosts: [node1, node2] }: Site): Promise<Host> {
  await until('one node has the address', () => node1.hasAddress(address) !== node2.hasAddress(address));
  return node1.hasAddress(address) ? node1 : node2;
}
