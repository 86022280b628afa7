/** Moves, removes and measures directories as the system user. Each operation can be repeated after an interruption. */
import { accessSync, constants, renameSync, statfsSync } from 'node:fs';
import { join } from 'node:path';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import { errorCode, ServerError } from '../server/outcome.ts';
import { runUtility, syncFiles } from '../server/programs.ts';
import type { Installation } from '../server/types.ts';
import { exists } from '../server/user-files.ts';
import type { RejoinContext } from './context.ts';

export const megabyte = 1024 * 1024;

/** The time in UTC, for names that sort by age. */
export const timestamp = (): string => new Date().toISOString().replace(/[-:]/g, '');

export async function removeTree({ installation, signal }: RejoinContext, path: string): Promise<void> {
  if (exists(installation.user, path)) await runUtility(installation, 'rm', ['-rf', '--', path], signal);
}

export async function flush({ installation, signal }: RejoinContext, paths: readonly string[]): Promise<void> {
  await syncFiles(installation, paths, signal);
}

export async function moveEntries(
  context: RejoinContext,
  names: readonly string[],
  from: string,
  to: string,
): Promise<void> {
  const { installation, signal } = context;
  if (names.length === 0) return;
  try {
    for (const name of names) withRightsOf(installation.user, () => renameSync(join(from, name), join(to, name)));
  } catch (error) {
    if (errorCode(error) !== 'EXDEV') throw error;
    const paths = names.map((name) => join(from, name));
    await runUtility(installation, 'cp', ['-af', '-t', to, '--', ...paths], signal);
    await runUtility(installation, 'sync', ['-f', to], signal);
    await runUtility(installation, 'rm', ['-rf', '--', ...paths], signal);
  }
  await flush(context, [to, from]);
}

export async function treeBytes({ installation, signal }: RejoinContext, paths: readonly string[]): Promise<number> {
  if (paths.length === 0) return 0;
  const sizes = await runUtility(installation, 'du', ['-skxc', '--exclude=lost+found', '--', ...paths], signal);
  return Number(/(\d+)\s+total\s*$/.exec(sizes)?.[1]) * 1024;
}

export function isWritable({ user }: Installation, directory: string): boolean {
  try {
    withRightsOf(user, () => accessSync(directory, constants.W_OK | constants.X_OK));
    return true;
  } catch {
    return false;
  }
}

export function freeBytes({ user }: Installation, directory: string): number {
  const { bavail, bsize } = withRightsOf(user, () => statfsSync(directory));
  return bavail * bsize;
}

export function requireSpace({ installation }: RejoinContext, directory: string, bytes: number, purpose: string): void {
  const free = freeBytes(installation, directory);
  if (free >= bytes) return;
  throw new ServerError(
    'no-space',
    `${purpose} needs ${Math.ceil(bytes / megabyte)} MB in ${directory}, but only ${Math.floor(free / megabyte)} MB are free. Free some space, and the rejoin continues.`,
  );
}
