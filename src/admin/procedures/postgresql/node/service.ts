/** Starts and stops a server that the pair does not manage, in the way of its distribution. */

import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { syncFileSystemOf } from '../../../../durable/programs.ts';
import type { User } from '../../../../io/system/users.ts';
import { describe } from '../../../../messages/catalogue.ts';
import { ServerError } from '../../../../postgresql/server/outcome.ts';
import { findPostmaster } from '../../../../postgresql/server/processes.ts';
import { lastLines, runProgram } from '../../../../postgresql/server/programs.ts';
import { ensureWorkDirectory } from '../../../../postgresql/server/root-directories.ts';
import type { Installation } from '../../../../postgresql/server/types.ts';
import type { Argv } from '../../../firewall.ts';
import { runProgram as runAsRoot } from '../../init/systemd.ts';

export const hasSystemd = (): boolean => existsSync('/run/systemd/system');

export async function mustRun(argv: Argv): Promise<string> {
  const ran = await runAsRoot(argv);
  if (!ran.ok) throw new ServerError('system-error', describe(ran.problem).what);
  return ran.value.trim();
}

/** As root, these tools would change the owner of, or delete, a directory to which the user's links and settings lead. */
export async function runClusterTool(
  user: User,
  name: 'pg_createcluster' | 'pg_dropcluster',
  args: readonly string[],
): Promise<void> {
  const { isOk, stderr } = await runProgram({ user, bindir: '/usr/bin', pgdata: '' }, name, args, {
    timeoutMs: 280_000,
  });
  if (!isOk) throw new ServerError('system-error', lastLines(stderr));
  await mustRun(syncFileSystemOf('/etc/postgresql'));
  if (hasSystemd()) await mustRun(['systemctl', 'daemon-reload']);
}

/** Syncs the file system of a data directory that a program has created or removed. */
export const syncDataVolume = (path: string): Promise<string> =>
  existsSync(path) ? mustRun(syncFileSystemOf(path)) : syncDataVolume(dirname(path));

export async function unitOf(installation: Installation): Promise<string | undefined> {
  const { version, debianCluster, pgdata } = installation;
  if (!hasSystemd()) return undefined;
  if (debianCluster !== undefined) return `postgresql@${version}-${debianCluster}.service`;
  const pid = findPostmaster(installation)?.pid;
  const running = pid === undefined ? [] : (/[^/]+\.service$/m.exec(readFileSync(`/proc/${pid}/cgroup`, 'utf8')) ?? []);
  for (const unit of [...running, 'postgresql.service', `postgresql-${version}.service`]) {
    const words = (await mustRun(['systemctl', 'show', '--property=Environment,MainPID', '--', unit])).split(
      /\s|Environment=/,
    );
    if ([`PGDATA=${pgdata}`, `PGDATA=${pgdata}/`, `MainPID=${pid}`].some((word) => words.includes(word))) return unit;
  }
  return undefined;
}

async function control(installation: Installation, args: readonly string[]): Promise<void> {
  const { isOk, stderr } = await runProgram(installation, 'pg_ctl', ['--timeout=280', ...args]);
  if (!isOk) throw new ServerError('system-error', lastLines(stderr));
}

export async function startService(installation: Installation, unit: string | undefined): Promise<void> {
  const { config, logFile, version, debianCluster } = installation;
  if (findPostmaster(installation) !== undefined) return;
  if (unit !== undefined) await mustRun(['systemctl', 'start', '--', unit]);
  else if (debianCluster !== undefined) await mustRun(['pg_ctlcluster', String(version), debianCluster, 'start']);
  else {
    ensureWorkDirectory({ installation });
    // Without `pgdata`, the server is not marked as one of the agent's tools.
    await control({ ...installation, pgdata: '' }, ['-D', dirname(config), '-l', logFile, 'start']);
  }
}

export async function stopService(installation: Installation, unit: string | undefined): Promise<void> {
  if (unit !== undefined) await mustRun(['systemctl', 'stop', '--', unit]);
  if (findPostmaster(installation) !== undefined)
    await control(installation, ['-D', installation.pgdata, '-m', 'fast', 'stop']);
}
