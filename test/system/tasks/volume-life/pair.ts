/** The states of the pair for which the stories wait. */
import { waitUntil } from '../../hosts/commands.ts';
import type { KernelHost } from '../../hosts/kernels/host.ts';
import type { KernelSite } from '../../hosts/kernels/site.ts';
import { serviceAddress } from '../pair.ts';

export const until = (what: string, holds: () => Promise<boolean>): Promise<void> =>
  waitUntil(what, 240_000, holds, 2000);

export const shell = (host: KernelHost, script: string): Promise<string> => host.must(['bash', '-ec', script]);

/** Waits until the pair can fail over, and returns the active host and the passive one. */
export async function settled(site: KernelSite): Promise<readonly [KernelHost, KernelHost]> {
  await site.powerOn();
  const [node1, node2] = site.hosts;
  await until('the pair serves, and can fail over', async () => {
    const cluster = (await node1.status())?.cluster;
    return cluster?.verdict.canFailOver === true && cluster.resources.every(({ servingOn }) => servingOn.length > 0);
  });
  return (await node1.hasAddress(serviceAddress)) ? [node1, node2] : [node2, node1];
}
