/** Finds the processes of a data directory by their working directory. The ID in postmaster.pid may have been reused. */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { ownerOfProcess } from '../../io/process/process-identity.ts';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { errorCode } from './outcome.ts';
import { toolVariable } from './programs.ts';
import type { Installation } from './types.ts';
import { readText } from './user-files.ts';

export type DataDirectory = Pick<Installation, 'pgdata' | 'user'>;

export interface Postmaster {
  readonly pid: number;
  readonly port: number;
  /** The first socket directory. It is empty until the server listens, and if it has no Unix socket. */
  readonly socketDirectory: string;
  /** `starting`, `ready`, `standby` or `stopping`. */
  readonly status: string;
}

/** Returns an empty text if the process is gone. */
function readProcess(
  { user }: DataDirectory,
  pid: number,
  name: 'cwd' | 'ns/pid' | 'comm' | 'cmdline' | 'environ',
): string {
  const path = `/proc/${pid}/${name}`;
  const read = (): string => (name === 'cwd' || name === 'ns/pid' ? readlinkSync(path) : readFileSync(path, 'utf8'));
  // Root in a container lacks the capability to inspect another user's processes.
  for (const action of [read, (): string => withRightsOf(user, read)]) {
    try {
      return action();
    } catch (error) {
      if (errorCode(error) !== 'EACCES') break;
    }
  }
  return '';
}

const allPids = (): number[] => readdirSync('/proc').map(Number).filter(Number.isInteger);

/** In a container or in another user's mount namespace, the same path names another directory. */
const isOwn = (directory: DataDirectory, pid: number): boolean =>
  ownerOfProcess(pid) === directory.user.uid &&
  readProcess(directory, pid, 'ns/pid') === readlinkSync('/proc/self/ns/pid');

export function isServerProcess(directory: DataDirectory, pid: number): boolean {
  if (!/^post(gres|master)\n$/.test(readProcess(directory, pid, 'comm')) || !isOwn(directory, pid)) return false;
  if ([directory.pgdata, `${directory.pgdata} (deleted)`].includes(readProcess(directory, pid, 'cwd'))) return true;
  // A starting postmaster changes to its program directory for a moment.
  return readProcess(directory, pid, 'cmdline').split('\0').includes(`data_directory=${directory.pgdata}`);
}

export function serverProcesses(directory: DataDirectory): number[] {
  return allPids().filter((pid) => isServerProcess(directory, pid));
}

export function toolProcesses(directory: DataDirectory): number[] {
  return allPids()
    .filter((pid) => /^(pg_rewind|pg_basebackup|cp|rm)\n$/.test(readProcess(directory, pid, 'comm')))
    .filter((pid) => isOwn(directory, pid))
    .filter((pid) =>
      readProcess(directory, pid, 'environ').split('\0').includes(`${toolVariable}=${directory.pgdata}`),
    );
}

/** Returns the process that replays WAL. Its title is `postgres: `, the cluster's name if it has one, and `startup`. */
export function startupProcess(directory: DataDirectory): number | undefined {
  const title = /^postgres: (.*: )?startup( recovering| waiting| *\0| *$)/;
  return serverProcesses(directory).find((pid) => title.test(readProcess(directory, pid, 'cmdline')));
}

export function findPostmaster(directory: DataDirectory): Postmaster | undefined {
  const lines = readText(directory.user, join(directory.pgdata, 'postmaster.pid'))?.split('\n') ?? [];
  const pid = Number(lines[0]);
  if (!isServerProcess(directory, pid)) return undefined;
  return { pid, port: Number(lines[3]), socketDirectory: lines[4] ?? '', status: lines[7]?.trim() || 'starting' };
}
