/** The pair of `pairbeat init` with nginx, and its clients. */
import { get } from 'node:http';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { clusterOn, Database, until } from '../postgresql/database.ts';
import { addFenceDevice, addPostgresql, packages as basePackages, install } from '../power-cuts/pair.ts';

export const packages: readonly string[] = [...basePackages, 'nginx-light'];
export const webAddress: string = '192.168.122.120';

export async function installHosts(site: Site): Promise<void> {
  await site.both((host) => host.write('/var/www/html/index.html', host.name));
  await install(site);
}

export async function initWithDatabase(site: Site): Promise<Database> {
  const [node1] = site.hosts;
  const service = ['--address', webAddress, '--service', 'nginx'];
  await node1.must(['pairbeat', 'init', 'node2', ...service, '--deadtime', '5', '--no-drill', '--yes']);
  await addFenceDevice(site);
  await node1.must(addPostgresql);
  const database = new Database(site, undefined);
  await database.redundant();
  return database;
}

/** Returns the name of the host that serves the page, or something else. */
export function page(): Promise<string> {
  return new Promise((resolve) => {
    get(`http://${webAddress}/`, { agent: false, signal: AbortSignal.timeout(1000) }, (response) =>
      response.on('data', (chunk) => resolve(String(chunk))).on('close', () => resolve('')),
    ).on('error', () => resolve(''));
  });
}

export const reasonsOn = async (host: Host): Promise<string[]> =>
  (await clusterOn(host))?.verdict.reasons.map(({ text }) => text) ?? ['The daemon does not answer.'];

/** The test's witness has certificates for only 30 days. */
export const isExpected = (reason: string): boolean => reason.includes('reaches the witness expires');

export async function untilHealthy({ hosts }: Site): Promise<void> {
  for (const host of hosts)
    await until(`${host.name} is healthy`, async () => (await reasonsOn(host)).every(isExpected)).catch(async () => {
      throw new Error(`${host.name} reports: ${await reasonsOn(host)}`);
    });
}
