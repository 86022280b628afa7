/**
 * Resolves a path from the configuration so that another user cannot redirect it. The built-in agents run as root, but
 * their logs and state files often lie in a directory of a service's user, who could replace any part of the path with
 * a symbolic link to a file of root.
 *
 * The path is walked one name at a time, and each directory is held open, so nothing can be exchanged between the check
 * and the use. A link of root is followed. A link of another user is followed only into a directory of that user.
 */
import { closeSync, constants, fstatSync, lstatSync, mkdirSync, openSync, readlinkSync, type Stats } from 'node:fs';
import { resolve } from 'node:path';
import { O_PATH } from './plain-file.ts';

export interface TrustedPath {
  /** A path to the file through its open directory. It is valid only during the call of `use`. */
  readonly path: string;
  /** The directories that were passed. The last one contains the file. */
  readonly directories: readonly Stats[];
}

/** The kernel's own limit for the links in one path. */
const linksMax = 40;
/** O_PATH opens a directory without the right to list it. */
const directoryFlags = O_PATH | constants.O_DIRECTORY | constants.O_NOFOLLOW;
/** The kernel's links to open files have no target that could be walked, and no user can change them. */
const kernelPath = /^\/(?:proc\/|dev\/(?:stdout|stderr|fd\/\d+)$)/;

export const isKernelPath = (path: string): boolean => kernelPath.test(resolve(path));

/**
 * Calls `use` with the resolved path, whose last name `use` must not follow if it has become a link meanwhile. Throws
 * the errors of the file system, or one without a code that names the refused link.
 */
export function withTrustedPath<Value>(
  path: string,
  use: (trusted: TrustedPath) => Value,
  { createsDirectories = false } = {},
): Value {
  const names = namesOf(path.startsWith('/') ? path : `${process.cwd()}/${path}`);
  const directories: Stats[] = [];
  const linkOwners: number[] = [];
  let directory = openSync('/', directoryFlags);
  const enter = (next: string): void => {
    const opened = openSync(next, directoryFlags);
    closeSync(directory);
    directory = opened;
    directories.push(fstatSync(opened));
  };
  const checkLinks = (): void => {
    const { uid } = fstatSync(directory);
    const foreign = linkOwners.find((owner) => owner !== 0 && owner !== process.geteuid?.() && owner !== uid);
    if (foreign !== undefined)
      throw new Error(`${path} leads through a symbolic link of uid ${foreign} to a directory of another user`);
  };
  try {
    enter('/');
    for (;;) {
      const entry = `/proc/self/fd/${directory}/${names.shift() ?? '.'}`;
      const found = lstatSync(entry, { throwIfNoEntry: false });
      if (found?.isSymbolicLink() === true) {
        if (linkOwners.push(found.uid) > linksMax) throw new Error(`${path} leads through too many symbolic links`);
        const target = readlinkSync(entry);
        names.unshift(...namesOf(target));
        if (target.startsWith('/')) enter('/');
        continue;
      }
      if (names.length === 0) {
        checkLinks();
        return use({ path: entry, directories });
      }
      if (found === undefined && createsDirectories) {
        checkLinks();
        mkdirSync(entry);
      }
      enter(entry);
    }
  } finally {
    closeSync(directory);
  }
}

const namesOf = (path: string): string[] => path.split('/').filter((name) => name !== '');
