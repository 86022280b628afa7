/** The disk image of the test hosts: Debian from debootstrap, and layers with more packages. Both are built once and cached. */
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { cache, createOnce } from './cache.ts';
import { script } from './commands.ts';

/** Debian 13 has its Node.js, for the tests' services and the packages of earlier releases. Debian 12 has none. */
export type System = 'debian12' | 'debian13';

const basePackages: readonly string[] = ['systemd', 'systemd-sysv', 'dbus', 'iproute2', 'procps', 'nftables'];
const systems: Readonly<Record<System, { title: string; suite: string; included: readonly string[] }>> = {
  debian12: { title: 'Debian 12', suite: 'bookworm', included: basePackages },
  debian13: { title: 'Debian 13', suite: 'trixie', included: [...basePackages, 'nodejs'] },
};

/** The folder of the base image. `PAIRBEAT_HOSTS_IMAGE` names another one for Debian 13. Nothing writes to an image that exists. */
export function baseImage(system: System): string {
  return (system === 'debian13' && process.env['PAIRBEAT_HOSTS_IMAGE']) || join(cache, system);
}

export function hasBaseImage(system: System): boolean {
  return existsSync(join(baseImage(system), 'usr/lib/systemd/systemd'));
}

/** Returns the packages that the list has gained since the base image was built. A layer adds them. */
export function missingPackages(base: string, system: System): string[] {
  const lines = readFileSync(join(base, 'var/lib/dpkg/status'), 'utf8').split('\n');
  return systems[system].included.filter((name) => !lines.includes(`Package: ${name}`));
}

/** Builds what is missing, and returns the folders of the image, the uppermost first. It needs the machine's network. */
export function ensureImage(wanted: readonly string[], system: System = 'debian13'): string[] {
  const base = baseImage(system);
  if (!hasBaseImage(system)) {
    const { title, suite, included } = systems[system];
    const include = `--include=${included.join(',')}`;
    build(base, title, (folder) => ['debootstrap', '--variant=minbase', include, suite, folder, ...mirror()]);
  }
  const packages = [...wanted, ...missingPackages(base, system).filter((name) => !wanted.includes(name))];
  if (packages.length === 0) return [base];
  const key = createHash('sha256').update([base, ...packages.toSorted()].join(' '));
  const layer = join(cache, `layer-${key.digest('hex').slice(0, 12)}`);
  if (!existsSync(layer))
    build(layer, packages.join(', '), (folder) => [script('add-packages.sh'), base, folder, ...packages]);
  return [join(layer, 'upper'), base];
}

/** The Debian mirror that this machine uses. On another distribution debootstrap takes its default. */
function mirror(): string[] {
  const query = ['indextargets', '--format', '$(REPO_URI)', 'Label: Debian'];
  const found = spawnSync('apt-get', query, { encoding: 'utf8' }).stdout?.split('\n')[0];
  return found ? [found] : [];
}

/** Runs the installation in namespaces, which take its mounts with them. */
export function build(target: string, what: string, command: (folder: string) => string[]): void {
  process.stderr.write(`Installing ${what} into ${target} for the test hosts. This is done once and takes minutes.\n`);
  createOnce(target, (folder) => {
    const argv = ['--mount', '--pid', '--fork', '--kill-child', '--mount-proc', ...command(folder)];
    const { status, stdout, stderr } = spawnSync('unshare', argv, { encoding: 'utf8', maxBuffer: 1 << 26 });
    if (status !== 0) throw new Error(`${what} could not be installed:\n${`${stdout}${stderr}`.slice(-2000)}`);
  });
}
