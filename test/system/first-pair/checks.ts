/** Runs `pairbeat init` on node1, and judges the result by the state of the hosts and by what a client sees. */
import assert from 'node:assert/strict';
import { type Outcome, within } from '../hosts/commands.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { firstAnswerOf, serviceAddress, servingHost } from './client.ts';
import { differences, factsOf, timeoutMs } from './hosts.ts';

export type Case = readonly [name: string, run: (site: Site) => Promise<void>];

export const stateFolders: readonly string[] = ['/etc', '/var/lib/heartbeat'];

export function initCommand(peer: string = 'node2', address: string = serviceAddress): string[] {
  return ['pairbeat', 'init', peer, '--address', address, '--service', 'nginx', '--yes'];
}

/** Runs a user's command. `MANUAL_TRANSCRIPT=1` prints its output. */
export async function type(host: Host, argv: readonly string[], input: string = ''): Promise<Outcome> {
  const outcome = await host.run(argv, { input });
  if (process.env['MANUAL_TRANSCRIPT'] === '1')
    console.log(`${host.name}# ${argv.join(' ')}\n${outcome.stdout}${outcome.stderr}(exit code ${outcome.code})`);
  return outcome;
}

/** Returns the output of a command that must succeed on node1. */
export async function succeeds(site: Site, argv: readonly string[]): Promise<string> {
  const { code, stdout, stderr } = await type(site.hosts[0], argv);
  assert.equal(code, 0, `${argv.join(' ')} exited with ${code}:\n${stdout}${stderr}`);
  return stdout;
}

export async function changesNothing(
  site: Site,
  work: () => Promise<unknown>,
  folders: readonly string[] = stateFolders,
): Promise<void> {
  const before = await factsOf(site, folders);
  await work();
  assert.deepEqual(differences(before, await factsOf(site, folders)), []);
}

/** The command must fail, name the cause, and leave both hosts as they were. Returns the message. */
export async function isRefused(site: Site, argv: readonly string[], cause: RegExp): Promise<string> {
  let message = '';
  await changesNothing(site, async () => {
    const { code, stdout, stderr } = await type(site.hosts[0], argv);
    assert.notEqual(code, 0, `The command succeeded:\n${stdout}`);
    message = stderr.replace(/\s+/g, ' ');
    assert.match(message, cause);
  });
  return message;
}

export async function statusShows(host: Host, expected: RegExp): Promise<void> {
  let status = '';
  const matches = async (): Promise<boolean> => {
    status = (await host.run(['pairbeat', 'status'])).stdout;
    return expected.test(status);
  };
  assert.ok(await within(timeoutMs, matches, 1000), `The status of ${host.name} lacks ${expected}:\n${status}`);
}

/** Waits until both nodes are ready for a failover, and only one has the address and nginx. Returns that one. */
export async function settledOwner(site: Site, address: string = serviceAddress): Promise<Host> {
  await site.both((host) => statusShows(host, /^(UN)?PROTECTED/m));
  const owner = await servingHost(site.hosts, address);
  const standby = site.peerOf(owner);
  const addresses = await standby.must(['ip', '-brief', 'address']);
  assert.ok(!addresses.includes(` ${address}/`), 'Both hosts have the address.');
  assert.deepEqual(standby.processesOf('nginx.service'), [], 'Both hosts run nginx.');
  return owner;
}

/** Cuts the power of the host that serves, waits until its peer serves, and returns the host without power. */
export async function survivesPowerCut(site: Site, address: string = serviceAddress): Promise<Host> {
  const owner = await settledOwner(site, address);
  await owner.powerOff();
  await firstAnswerOf(site.peerOf(owner), address);
  return owner;
}
