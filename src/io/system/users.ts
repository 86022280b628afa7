/**
 * Looks up users and groups, for example to run a respawn program as its configured user. It reads /etc/passwd and
 * /etc/group first. `findUser` then falls back to the `id` command, which consults a directory service such as LDAP and
 * is given a timeout.
 *
 * A respawn program is one that `respawn` in ha.cf keeps running. It is started by the agent host, the process that
 * also runs resource agents.
 */
import { readFileSync } from 'node:fs';

export interface User {
  readonly name: string;
  readonly uid: number;
  readonly gid: number;
  /** All groups of the user, including the primary one. */
  readonly groups: readonly number[];
  /** Absent for a user who comes from the directory service. */
  readonly home?: string;
}

const directoryTimeoutMs = 5000;

export async function findUser(name: string): Promise<User | undefined> {
  return findLocalUser(name) ?? (await findDirectoryUser(name));
}

/** Only tests pass `files`. */
export function findLocalUser(
  name: string,
  files: { readonly passwd: string; readonly group: string } = { passwd: '/etc/passwd', group: '/etc/group' },
): User | undefined {
  const fields = linesOf(files.passwd).find((entry) => entry[0] === name && entry.length >= 6);
  if (fields === undefined) return undefined;
  const [uid, gid] = [Number(fields[2]), Number(fields[3])];
  if (!isId(uid) || !isId(gid)) return undefined;
  const groups = linesOf(files.group)
    .filter((entry) => entry[3]?.split(',').includes(name))
    .map((entry) => Number(entry[2]))
    .filter(isId);
  return { name, uid, gid, groups: [...new Set([gid, ...groups])], home: fields[5] || '/' };
}

/** Returns the ID of a local group, given by name or as a number. */
export function findGroupId(name: string, file = '/etc/group'): number | undefined {
  if (/^\d{1,10}$/.test(name)) return Number(name);
  const gid = Number(linesOf(file).find((entry) => entry[0] === name)?.[2]);
  return isId(gid) ? gid : undefined;
}

/** Returns the ID of a local user, given by name or as a number. */
export function findUserId(name: string): number | undefined {
  return /^\d{1,10}$/.test(name) ? Number(name) : findLocalUser(name)?.uid;
}

/** Returns the name of a local user. */
export function findUserName(uid: number, file = '/etc/passwd'): string | undefined {
  return linesOf(file).find((entry) => entry[2] === String(uid))?.[0];
}

async function findDirectoryUser(name: string): Promise<User | undefined> {
  const [uid, gid, groups] = await Promise.all(['-u', '-g', '-G'].map((option) => id(option, name)));
  if (uid?.length !== 1 || gid?.length !== 1 || groups === undefined) return undefined;
  return { name, uid: uid[0]!, gid: gid[0]!, groups };
}

/** Runs `id` and returns the numbers that it prints, or undefined if it fails. */
async function id(option: string, name: string): Promise<number[] | undefined> {
  try {
    // The import is inside the `try`, because the agent host may outlive the package that it would load execa from.
    const { execa } = await import('execa');
    // `cleanup: false` keeps execa from installing signal handlers in the agent host.
    const options = {
      timeout: directoryTimeoutMs,
      env: {},
      extendEnv: false,
      stdin: 'ignore',
      cleanup: false,
    } as const;
    // `--` keeps the name from being read as an option.
    const { stdout } = await execa('/usr/bin/id', [option, '--', name], options);
    const numbers = stdout.trim().split(/\s+/).map(Number);
    return numbers.every(isId) ? numbers : undefined;
  } catch {
    return undefined;
  }
}

/** 0xffffffff is excluded because it is -1 to the kernel, which means "leave this ID unchanged". */
const isId = (value: number): boolean => Number.isInteger(value) && value >= 0 && value < 0xffffffff;

export function linesOf(file: string): string[][] {
  try {
    return readFileSync(file, 'utf8')
      .split('\n')
      .filter((line) => line !== '' && !line.startsWith('#'))
      .map((line) => line.split(':'));
  } catch {
    return [];
  }
}
