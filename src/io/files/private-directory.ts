/**
 * Secures the directory of the cluster configuration (CIB) before it is used. Anyone who can write there can run
 * programs as root on both nodes, and the checksums in the files are no protection against that. So the directory gets
 * the user of this process as its owner and mode 0700, and files of other users are renamed to `NAME.foreign-UID`.
 */

import { chmodSync, chownSync, lchownSync, lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Problem, type Result, success } from '../../core/base/result.ts';
import { makeDirectoryDurably, renameDurably } from '../../durable/files.ts';
import { findUserId, findUserName } from '../system/users.ts';

/**
 * Heartbeat 2 and Pacemaker write their configuration as this user. Its files stay in use, and get the user of this
 * process as their owner.
 */
const formerOwner = 'hacluster';

/** Returns one problem for each renamed file, for the log. */
export function preparePrivateDirectory(directory: string): Result<readonly Problem[]> {
  const self = process.geteuid?.() ?? 0;
  try {
    makeDirectoryDurably(directory, 0o700);
    const found = lstatSync(directory);
    if (!found.isDirectory()) return failure('cib-directory-unusable', { directory, error: 'it is not a directory' });
    if (found.uid !== self) chownSync(directory, self, process.getegid?.() ?? 0);
    // On a read-only file system even a chmod that changes nothing fails, so the mode is checked first.
    if ((found.mode & 0o7777) !== 0o700) chmodSync(directory, 0o700);
    return success(renameForeignFiles(directory, self));
  } catch (error) {
    const reason = (error as NodeJS.ErrnoException).code ?? String(error);
    return failure('cib-directory-unusable', { directory, error: reason });
  }
}

function renameForeignFiles(directory: string, self: number): readonly Problem[] {
  const former = findUserId(formerOwner);
  return readdirSync(directory).flatMap((name) => {
    const path = join(directory, name);
    const { uid } = lstatSync(path);
    // A name with `.foreign-` has been set aside by an earlier call, and is not renamed a second time.
    if (uid === self || uid === 0 || name.includes('.foreign-')) return [];
    if (uid === former) {
      lchownSync(path, self, process.getegid?.() ?? 0);
      return [];
    }
    const aside = `${name}.foreign-${uid}`;
    renameDurably(path, join(directory, aside));
    return [{ code: 'configuration-file-of-others', fields: { file: path, user: findUserName(uid) ?? uid, aside } }];
  });
}
