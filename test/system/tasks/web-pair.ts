import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { clusterOn, until } from '../postgresql/database.ts';
import { packages as basePackages, install } from './database-pair.ts';

export const packages: readonly string[] = [...basePackages, 'nginx-light'];
export const webAddress: string = '192.168.122.120';

export async function installHosts(site: Site): Promise<void> {
  await site.both((host) => host.write('/var/www/html/index.html', host.name));
  await install(site);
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
