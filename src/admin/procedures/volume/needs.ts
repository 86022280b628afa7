/** Finds the software that a volume needs and this host lacks. */
import { existsSync, readFileSync } from 'node:fs';
import { release } from 'node:os';
import { procDrbd } from '../../../core/volume/drbd-state.ts';
import { textAt } from '../../../io/health/kernel-files.ts';
import { forbidsFenceHandler, selinuxObstacle } from '../../../io/health/selinux.ts';
import { runProgram } from '../init/systemd.ts';

const packages = {
  drbdadm: 'drbd-utils (on Enterprise Linux: drbd84-utils from ELRepo)',
  'mkfs.ext4': 'e2fsprogs',
  fuser: 'psmisc',
  rsync: 'rsync',
} as const;

async function moduleVersion(): Promise<string | undefined> {
  if (existsSync(procDrbd)) return /^version: (\S+)/.exec(readFileSync(procDrbd, 'utf8'))?.[1];
  const shown = await runProgram(['modinfo', '--field=version', 'drbd']);
  return shown.ok ? shown.value.trim() : undefined;
}

export async function findMissingSoftware(read: (path: string) => string = textAt): Promise<string[]> {
  const isInstalled = (program: string): boolean =>
    ['/usr/sbin', '/usr/bin', '/sbin', '/bin'].some((folder) => existsSync(`${folder}/${program}`));
  const missing = Object.entries(packages).flatMap(([program, name]) =>
    isInstalled(program) ? [] : `the package ${name}`,
  );
  if (forbidsFenceHandler(read)) missing.push(`SELinux in permissive mode (${selinuxObstacle})`);
  const version = await moduleVersion();
  if (version?.startsWith('8.4.')) return missing;
  const module = `the kernel module drbd 8.4 (${version ? `it has ${version}; ` : ''}on Ubuntu: linux-modules-extra-${release()}; on Enterprise Linux: kmod-drbd84 from ELRepo)`;
  return [...missing, module];
}
