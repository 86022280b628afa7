/** Finds the user of a unit, and opens files and runs programs with that user's rights. */
import { accessSync } from 'node:fs';
import { withRightsOf } from '../../io/process/spawn-as-user.ts';
import type { User } from '../../io/system/users.ts';
import { runProgram } from '../program.ts';
import { propertyOf, type UnitProperties } from '../unit-properties.ts';
import { listOf, statusOf, textOf } from './unit-files.ts';

export type Account =
  { readonly kind: 'found'; readonly user: User } | { readonly kind: 'missing'; readonly what: string };

/** The user of this process, which is root outside tests. */
export const root: User = { name: 'root', uid: process.getuid!(), gid: process.getgid!(), groups: [] };
const nobody = '65534';

async function getent(database: string, key: string): Promise<string> {
  const end = await runProgram('getent', [database, '--', key], { timeout: 4000 });
  if (end.kind === 'timeout') throw new Error('the user database does not answer');
  return end.kind === 'exited' ? end.output.trim() : '';
}

async function entryOf(database: 'passwd' | 'group', key: string): Promise<string[] | undefined> {
  const entries = textOf(`/etc/${database}`)
    .split('\n')
    .map((line) => line.split(':'));
  const entry = entries.find(([name, , id]) => name === key || id === key) ?? (await getent(database, key)).split(':');
  return entry.length > 3 ? entry : undefined;
}

export async function accountOf(properties: UnitProperties): Promise<Account> {
  const isDynamic = propertyOf(properties, 'DynamicUser') === 'yes';
  const [wanted = isDynamic ? nobody : String(root.uid)] = listOf(properties, 'User', 'SocketUser');
  const entry = await entryOf('passwd', wanted);
  if (entry === undefined && !isDynamic) return { kind: 'missing', what: `user ${wanted}` };
  const [name = wanted, , uid = nobody, ownGroup = nobody, , home = '/'] = entry ?? [];
  const primary = listOf(properties, 'Group', 'SocketGroup');
  const ids = primary.length === 0 ? [ownGroup] : [];
  for (const group of [...primary, ...listOf(properties, 'SupplementaryGroups')]) {
    const id = (await entryOf('group', group))?.[2] ?? (isDynamic && group === primary[0] ? nobody : undefined);
    if (id === undefined) return { kind: 'missing', what: `group ${group}` };
    ids.push(id);
  }
  if (uid !== '0') ids.push(...((await getent('initgroups', name)).match(/(?<= )\d+\b/g) ?? []));
  return { kind: 'found', user: { name, uid: Number(uid), gid: Number(ids[0]), groups: ids.map(Number), home } };
}

const modes = { find: 0, execute: 1, enter: 1, write: 2, read: 4 } as const;
export type Access = keyof typeof modes;

/** Returns the error code. The kernel decides, so parent folders, ACLs and mount options count. */
export const accessError = (user: User, path: string, access: Access): string | undefined =>
  withRightsOf(user, () => {
    try {
      return void accessSync(path, modes[access]);
    } catch (error) {
      return (error as NodeJS.ErrnoException).code;
    }
  });

/** Returns the end of a sentence whose subject is the path. */
export function obstacleTo(user: User, path: string, access: Access): string | undefined {
  const code = accessError(user, path, access);
  if (code === undefined) return access === 'enter' && !statusOf(path)?.isDirectory() ? 'is not a folder' : undefined;
  if (code === 'ENOENT' || code === 'ENOTDIR') return 'is missing';
  const adjective = {
    find: 'accessible',
    enter: 'accessible',
    execute: 'executable',
    write: 'writable',
    read: 'readable',
  };
  return `is not ${adjective[access]} ${code === 'EACCES' ? `for the user ${user.name}` : `(${code})`}`;
}
