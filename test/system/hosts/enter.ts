/**
 * The entry of every program that uses whole hosts. The program starts itself again as pid 1 of the lab's namespaces
 * (src/demo/lab/enter.ts), where it is the client. However it ends, the kernel removes the hosts, their networks and their
 * disks, which are in memory. Only empty control groups remain, and the outer process removes those.
 */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { currentLabMode, enterLab, findCommand, labAvailability } from '../../../src/demo/lab/enter.ts';
import { projectRoot, script } from './commands.ts';
import { ensureImage, hasBaseImage } from './image.ts';
import { Site, type SitePlan } from './site.ts';

export interface HostsOptions {
  /** Debian packages that the hosts need in addition to systemd and Node.js. Their services are not enabled. */
  readonly packages?: readonly string[];
  /** The package `pairbeat` for `site.install()`, with `pairbeat-crm` beside it. Default: `npm run deb` builds both. */
  readonly packageFile?: string | undefined;
}

const planVariable = 'PAIRBEAT_HOSTS_PLAN';

/** Returns the reason why this machine cannot have whole hosts, if there is one. */
export function whyNoHosts(): string | undefined {
  if (process.getuid?.() !== 0) return 'hosts with systemd need root, for control groups and overlay mounts';
  const lab = labAvailability();
  if (!lab.available) return lab.reason;
  if (lab.mode !== 'root') return 'hosts with systemd do not run in a user namespace';
  if (!hasBaseImage() && findCommand('debootstrap') === undefined)
    return 'debootstrap is missing (apt-get install debootstrap)';
  return removeCgroups() ? undefined : 'the kernel refuses to mount cgroup2 here';
}

/**
 * Boots node1 and node2, runs `main`, and exits with its result. Call it at the top of a program with `import.meta.url`.
 * Where hosts are impossible it prints the reason and counts one skipped test, or a failed one under `LAB=required`.
 */
export async function enterHosts(
  moduleUrl: string,
  options: HostsOptions,
  main: (site: Site) => Promise<number>,
): Promise<never> {
  if (currentLabMode() === undefined) {
    const reason = whyNoHosts();
    if (reason !== undefined) skip(reason);
    const plan: SitePlan = {
      image: ensureImage(options.packages ?? []),
      packageFile: options.packageFile === undefined ? buildPackage() : existing(options.packageFile),
      cgroup: `pairbeat-hosts-${process.pid}`,
    };
    process.env[planVariable] = JSON.stringify(plan);
    process.on('exit', removeCgroups);
  }
  return enterLab(moduleUrl, async () => main(await Site.up(JSON.parse(process.env[planVariable]!) as SitePlan)));
}

function skip(reason: string): never {
  const isRequired = process.env['LAB'] === 'required';
  console.log(`The test hosts cannot run here: ${reason}.`);
  console.log(isRequired ? '0 passed, 1 failed' : '0 passed, 0 failed, 1 skipped');
  process.exit(isRequired ? 1 : 0);
}

function removeCgroups(): boolean {
  return spawnSync('unshare', ['--mount', script('remove-cgroups.sh'), String(process.pid)]).status === 0;
}

function existing(file: string): string {
  if (existsSync(file)) return resolve(file);
  process.stderr.write(`The package ${file} does not exist.\n`);
  process.exit(2);
}

function buildPackage(): string {
  process.stderr.write('Building the Debian package (npm run deb).\n');
  const { stdout, stderr } = spawnSync('npm', ['run', '--silent', 'deb'], { cwd: projectRoot, encoding: 'utf8' });
  const name = /^npm run deb: (\S+\.deb)$/m.exec(stdout)?.[1];
  if (name === undefined) throw new Error(`npm run deb failed:\n${stdout}${stderr}`);
  return join(projectRoot, name);
}
