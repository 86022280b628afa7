/**
 * Opens the file that receives the output of a program which a built-in agent starts (`log` of the `process` agent).
 * The program keeps the descriptor, so the file is opened with the rights of the program's user. Otherwise that user
 * could put a link in its place, and append to any file of root.
 *
 * Root opens the file only if the program runs as root, or if the user has no influence on the path, as with
 * /var/log/shop.log.
 */
import { closeSync, constants, fstatSync, lstatSync, openSync, renameSync, type Stats } from 'node:fs';
import { isKernelPath, withTrustedPath } from '../../files/trusted-path.ts';
import { withEffectiveRightsOf } from '../../process/spawn-as-user.ts';
import type { User } from '../../system/users.ts';

/** Without O_NONBLOCK, a FIFO at the path would block the agent host. */
const flags = constants.O_WRONLY | constants.O_APPEND | constants.O_CREAT | constants.O_NOCTTY | constants.O_NONBLOCK;
const mode = 0o640;

/** Returns the descriptor. Throws an error whose message names the file and the cause. */
export function openProgramLog(path: string, user: User | undefined): number {
  try {
    return user === undefined || user.uid === 0 ? openAsRoot(path, () => true) : openForUser(path, user);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    throw new Error(`its log ${path} cannot be opened as ${user?.name ?? 'root'} (${code ?? message})`);
  }
}

function openForUser(path: string, user: User): number {
  const open = (): number => openSync(path, flags, mode);
  try {
    return withEffectiveRightsOf(user, open);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EACCES') throw error;
  }
  if (withEffectiveRightsOf(user, () => setAsideLogOfRoot(path))) return withEffectiveRightsOf(user, open);
  return openAsRoot(path, (directories) => directories.every((directory) => isOutOfReach(directory, user)));
}

/**
 * Renames a log that an earlier release created as root in the user's directory, so that the program still starts after
 * an upgrade. It runs with the user's rights. Returns whether the name is free now.
 */
function setAsideLogOfRoot(path: string): boolean {
  try {
    const found = lstatSync(path);
    if (!found.isFile() || found.uid !== 0 || found.nlink !== 1) return false;
    renameSync(path, `${path}.until-${Math.floor(Date.now() / 1000)}`);
    return true;
  } catch {
    return false;
  }
}

/** Returns whether `user` cannot replace what root has put into the directory. The sticky bit ensures that in /tmp. */
function isOutOfReach({ uid, gid, mode: bits }: Stats, user: User): boolean {
  const isWritable = (bits & 0o002) !== 0 || ((bits & 0o020) !== 0 && user.groups.includes(gid));
  return uid !== user.uid && (!isWritable || (bits & 0o1000) !== 0);
}

function openAsRoot(path: string, isPermitted: (directories: readonly Stats[]) => boolean): number {
  if (isKernelPath(path)) return openSync(path, flags, mode);
  return withTrustedPath(path, (trusted) => {
    if (!isPermitted(trusted.directories)) throw new Error('EACCES');
    const descriptor = openSync(trusted.path, flags | constants.O_NOFOLLOW, mode);
    const directory = trusted.directories.at(-1)!;
    // A hard link redirects the output just as a symbolic one does, if another user can have made it.
    const isShared = directory.uid !== process.geteuid?.() || (directory.mode & 0o022) !== 0;
    if (!isShared || fstatSync(descriptor).nlink <= 1) return descriptor;
    closeSync(descriptor);
    throw new Error('it has a second hard link');
  });
}
