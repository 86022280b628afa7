/** Debian 13 for hosts that run Debian 12. They reach no mirror, so the packages of their upgrade are downloaded once. */
import { cpSync, existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { cache } from './cache.ts';
import { script } from './commands.ts';
import { build, ensureImage } from './image.ts';
import type { Site } from './site.ts';

/** Returns the repository for the image with these packages. The first call needs the machine's network. */
export function ensureNextRelease(packages: readonly string[]): string {
  const layers = ensureImage(packages, 'debian12');
  const target = join(cache, `trixie-for-${basename(dirname(layers[0]!))}`);
  if (!existsSync(target))
    build(target, 'the upgrade to Debian 13', (folder) => [
      script('download-upgrade.sh'),
      layers.join(':'),
      folder,
      'trixie',
    ]);
  return target;
}

/** Gives the hosts a source without updates for `bookworm`, whose counterpart for `trixie` has the upgrade. */
export async function offerNextRelease(site: Site, repository: string): Promise<void> {
  cpSync(repository, join(site.shared, 'trixie'), { recursive: true });
  mkdirSync(join(site.shared, 'bookworm'));
  writeFileSync(join(site.shared, 'bookworm/Packages'), '');
  await site.both((host) => {
    host.write('/etc/apt/sources.list', 'deb [trusted=yes] file:/mnt/shared/bookworm ./\n');
    host.write('/etc/dpkg/dpkg.cfg.d/unsafe-io', 'force-unsafe-io\n');
  });
}
