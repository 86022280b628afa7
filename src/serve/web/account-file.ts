/** Reads the accounts whenever their file has changed, so that `pairbeat web-user` needs no restart of the server. */
import { readFileSync, statSync } from 'node:fs';
import { failure, type Result, success } from '../../core/base/result.ts';
import { type Account, parseAccounts } from '../../protocol/web-accounts.ts';

/** The value is undefined if there is no file. Problem codes: web-users-unreadable, web-users-malformed. */
export type AccountsReading = Result<readonly Account[] | undefined>;

const fileBytesMax = 1024 * 1024;

export function accountReader(path: string | undefined): () => AccountsReading {
  let last: { readonly stamp: string; readonly reading: AccountsReading } | undefined;
  return () => {
    if (path === undefined) return success(undefined);
    try {
      const file = statSync(path, { throwIfNoEntry: false });
      if (file === undefined) return success(undefined);
      if (!file.isFile() || file.size > fileBytesMax)
        return failure('web-users-unreadable', { path, error: 'not a file of accounts' });
      const stamp = `${file.ino} ${file.ctimeMs} ${file.size}`;
      if (last?.stamp !== stamp) last = { stamp, reading: parseAccounts(readFileSync(path, 'utf8'), path) };
      return last.reading;
    } catch (error) {
      return failure('web-users-unreadable', { path, error: (error as NodeJS.ErrnoException).code ?? String(error) });
    }
  };
}
