/** Changes files with the rights of the database's user, and notes each change in the undo log. */

import { existsSync, realpathSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { removeDurably } from '../../../../durable/files.ts';
import { moveFolder } from '../../../../durable/move.ts';
import { withRightsOf } from '../../../../io/process/spawn-as-user.ts';
import { findUser, type User } from '../../../../io/system/users.ts';
import { managedFileName } from '../../../../postgresql/server/configuration.ts';
import { ServerError } from '../../../../postgresql/server/outcome.ts';
import { giveDirectory } from '../../../../postgresql/server/root-directories.ts';
import { ifPresent, listDirectory, readText, replaceFile } from '../../../../postgresql/server/user-files.ts';
import type { Location, SettingsFile } from './steps.ts';
import { noteChange } from './undo-log.ts';

const depthMax = 5;

export async function userOf({ systemUser }: Location): Promise<User> {
  const user = await findUser(systemUser);
  if (user === undefined || user.uid === 0)
    throw new ServerError('not-installed', `PostgreSQL cannot run as the user ${systemUser}.`);
  return user;
}

/** Latin-1 keeps the bytes of a file in any encoding. */
export function readFile(user: User, path: string): { text: string; mode: number } | undefined {
  const text = readText(user, path, 'latin1');
  return text === undefined ? undefined : ifPresent(user, () => ({ text, mode: statSync(path).mode & 0o777 }));
}

export const removeFile = (user: User, path: string): void => withRightsOf(user, () => removeDurably(path));

export function writeFile(user: User, path: string, text: string, mode: number): void {
  const target = ifPresent(user, () => realpathSync(path)) ?? path;
  replaceFile(user, target, Buffer.from(text, 'latin1'), { mode, flush: true });
}

/** Lists each directory before its contents. */
export function readFolder(user: User, root: string, folder = ''): SettingsFile[] {
  return listDirectory(user, join(root, folder)).flatMap((name): SettingsFile[] => {
    const path = join(folder, name);
    if (path === managedFileName || name.startsWith('.') || path.split('/').length > depthMax) return [];
    const status = ifPresent(user, () => statSync(join(root, path)));
    if (status?.isDirectory()) return [{ path, mode: status.mode & 0o777 }, ...readFolder(user, root, path)];
    const file = status?.isFile() ? readFile(user, join(root, path)) : undefined;
    if (file === undefined) return [];
    // PostgreSQL accepts a key that its group can read only if root owns it, and the copy belongs to the user.
    return [{ path, ...file, ...(file.text.includes('PRIVATE KEY-----') && { mode: 0o600 }) }];
  });
}

export class LoggedFiles {
  readonly #stateDir: string;
  readonly #user: User;

  constructor(stateDir: string, user: User) {
    this.#stateDir = stateDir;
    this.#user = user;
  }

  /** The undo returns the file to its present state, whoever changes it. */
  remember(path: string): void {
    noteChange(this.#stateDir, { kind: 'file', path, former: readFile(this.#user, path) });
  }

  write(path: string, text: string, mode: number): void {
    this.remember(path);
    writeFile(this.#user, path, text, mode);
  }

  /** A missing file is left out, because it arrives with the copy of the data. */
  edit(path: string, change: (text: string) => string): void {
    const former = readFile(this.#user, path);
    if (former !== undefined) this.write(path, change(former.text), former.mode);
  }

  makeDirectory(path: string, mode: number): void {
    if (existsSync(path)) return;
    this.makeDirectory(dirname(path), 0o755);
    noteChange(this.#stateDir, { kind: 'directory', path });
    giveDirectory(this.#user, path, mode);
  }

  move(path: string, to: string): void {
    this.makeDirectory(dirname(to), 0o755);
    noteChange(this.#stateDir, { kind: 'moved', path, to });
    withRightsOf(this.#user, () => moveFolder(path, to));
  }
}
