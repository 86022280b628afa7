/** Reads and changes the file of the web page's accounts, for `pairbeat web-user`. */

import { inputBytesMax, readBounded, reasonOf } from '../client/bounded-input.ts';
import { failure, type Result, success } from '../core/base/result.ts';
import { type Account, accountsText, parseAccounts } from '../protocol/web-accounts.ts';
import { replaceFile } from './replace-file.ts';

/** A missing file has no accounts. Problem codes: web-users-unreadable, web-users-malformed. */
export function readAccounts(path: string): Result<readonly Account[]> {
  try {
    return parseAccounts(readBounded(path, inputBytesMax.settings).toString(), path);
  } catch (error) {
    const code = reasonOf(error);
    return code === 'ENOENT' ? success([]) : failure('web-users-unreadable', { path, error: code });
  }
}

/**
 * Writes the file with the mode 0640 for the group `gid`, in which the server runs. A user who may not give it to that
 * group keeps it private, for a server of their own. Returns whether the group can read it.
 */
export function writeAccounts(path: string, accounts: readonly Account[], gid: number | undefined): Result<boolean> {
  const isRoot = process.geteuid?.() === 0;
  const isShared = gid !== undefined && (isRoot || process.getgroups?.().includes(gid) === true);
  const written = replaceFile(path, accountsText(accounts), isShared ? 0o640 : 0o600, isShared ? gid : undefined);
  return written.ok ? success(isShared) : written;
}
