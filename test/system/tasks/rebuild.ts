/** The steps of "Rebuild both nodes" in docs/operate/backup-and-restore.md, for any story. */
import { boot } from '../first-pair/hosts.ts';
import type { Host } from '../hosts/host.ts';
import type { Site } from '../hosts/site.ts';
import { pairbeat, systemctl } from '../units/pair.ts';

export const backupFile: string = '/mnt/shared/pairbeat.backup';
const key: string = '/root/.ssh/id_ed25519';

/** Saves the disks of both hosts as those of newly installed ones. */
export async function saveInstalledHosts(site: Site): Promise<void> {
  await site.both(async (host) => {
    await host.disk.sync();
    await host.powerOff();
    await host.disk.saveSnapshot('installed');
    await boot(host);
  });
}

/** Both hosts lose power together, so that neither fences the other. Afterwards root on node1 can log in on node2. */
export async function wipeBoth(site: Site): Promise<void> {
  const [node1, node2] = site.hosts;
  await site.both((host) => host.powerOff());
  await site.both(async (host) => {
    await host.disk.restoreSnapshot('installed');
    await boot(host);
  });
  if (node1.read(key) === '') await node1.must(['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', key]);
  node1.write('/root/.ssh/known_hosts', `* ${node2.read('/etc/ssh/ssh_host_ed25519_key.pub')}`);
  node2.write('/root/.ssh/authorized_keys', node1.read(`${key}.pub`));
  await systemctl(node2, 'start', 'ssh');
}

export interface Rebuild {
  /** The copied paths, which the administrator saves and restores with tar. */
  readonly paths?: readonly string[];
  /** The host whose database is dumped, and loaded on node1. Stop its clients first, or their later writes are lost. */
  readonly primary?: Host;
  /** Runs on the wiped hosts, before `pairbeat restore`. */
  prepare?(): Promise<unknown>;
  /** Runs before the data is restored. */
  inspect?(): Promise<unknown>;
}

/** Needs `saveInstalledHosts`. It backs the pair up, wipes both hosts, restores it, and runs the printed commands. */
export async function rebuildFromBackup(site: Site, { paths = [], primary, prepare, inspect }: Rebuild): Promise<void> {
  const [node1, node2] = site.hosts;
  const [files, dump] = ['/mnt/shared/files.tar', '/mnt/shared/database.sql'];
  await pairbeat(node1, 'backup', backupFile);
  if (paths.length > 0) await node1.must(['tar', '-cPf', files, ...paths]);
  await primary?.must(['sh', '-c', `runuser -u postgres -- pg_dumpall > ${dump}`]);
  await wipeBoth(site);
  if (paths.length > 0) await site.both((host) => host.must(['tar', '-xPf', files]));
  await prepare?.();
  const restored = await node1.must(['pairbeat', 'restore', backupFile, '--yes'], { timeoutMs: 480_000 });
  console.log(restored);
  await systemctl(node2, 'stop', 'ssh');
  await inspect?.();
  if (primary !== undefined) await node1.must(['sh', '-c', `runuser -u postgres -- psql -qX < ${dump}`]);
  for (const [, line = ''] of restored.matchAll(/^ {2}((?:pairbeat|crm|cibadmin) .*)$/gm))
    await node1.must([...line.split(' '), ...(line.startsWith('pairbeat add') ? ['--yes'] : [])]);
}
