/** Podman on the test hosts, with a base image from their own debootstrap root. No registry is used. */
import { join } from 'node:path';
import { must } from './commands.ts';
import { baseImage } from './image.ts';
import type { Site } from './site.ts';

export const podmanPackages: readonly string[] = ['podman', 'crun', 'podman-compose'];
export const containerBase: string = 'localhost/debian';

/** The image is as bare as Debian's slim one: without Node.js, `ip`, `ps`, systemctl and nftables. */
const leftOut: readonly string[] = [
  '*/libnftables*',
  ...['./usr/share/*', './var/cache/*', './var/lib/apt', './dev/*', './usr/lib/systemd', '*/libnode*', '*/libicu*'],
  ...['node', 'nodejs', 'ip', 'ps', 'systemctl', 'nft'].map((name) => `./usr/*bin/${name}`),
];

/** Configures podman on both hosts, and imports `containerBase`. node2 can run every image of node1. */
export async function preparePodman(site: Site): Promise<void> {
  const excludes = leftOut.map((pattern) => `--exclude=${pattern}`);
  await must(['tar', '-cf', join(site.shared, 'base.tar'), '-C', baseImage('debian13'), ...excludes, '.']);
  const [node1] = site.hosts;
  await site.both((host) => {
    const shared = host === node1 ? '' : '[storage.options]\nadditionalimagestores=["/mnt/shared/storage-node1"]\n';
    // A host may not raise its limits, and its own disk is an overlay, which cannot carry another.
    host.write(
      '/etc/containers/containers.conf',
      '[containers]\ndefault_ulimits=["nofile=1024:1024","nproc=4096:4096"]\npids_limit=0\n',
    );
    host.write(
      '/etc/containers/storage.conf',
      `[storage]\ndriver="overlay"\nrunroot="/run/containers/storage"\ngraphroot="/mnt/shared/storage-${host.name}"\n${shared}`,
    );
  });
  await node1.must(['podman', 'import', '/mnt/shared/base.tar', containerBase]);
}
