/**
 * Starts a program as another user, with that user's supplementary groups. The agent host uses it for respawn programs
 * and for programs of built-in agents. It uses `node:child_process`, because the fork must happen synchronously inside
 * this function.
 *
 * Node's `uid` and `gid` options drop all supplementary groups. So the calling thread takes the user's identity for the
 * moment of the fork, and the child inherits it. On Linux each thread has its own credentials (credentials(7)), but the
 * C library changes them for all threads, so raw system calls are used. The thread returns to root through its saved
 * user ID. In the child, exec overwrites that ID, so the child cannot regain root.
 *
 * The agent host is the process that runs resource agents. Respawn programs are those that `respawn` in ha.cf keeps
 * running.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { libc } from '../system/libc.ts';
import type { User } from '../system/users.ts';

/** The system call numbers for each architecture. */
const systemCalls: Readonly<Record<string, readonly [setgroups: number, setresuid: number, setresgid: number]>> = {
  x64: [116, 117, 119],
  arm64: [159, 147, 149],
};

export interface SpawnedAsUser {
  readonly child: ChildProcess;
  /** False if the user's supplementary groups could not be set. */
  readonly withGroups: boolean;
}

/** Throws if `spawn` throws, or if this process is not allowed to become that user. */
export function spawnAs(user: User, file: string, args: readonly string[], options: SpawnOptions): SpawnedAsUser {
  const effectiveUid = process.geteuid?.();
  if (user.uid === effectiveUid) return { child: spawn(file, args, options), withGroups: true };
  if (effectiveUid !== 0) throw new Error(`only root may start a program as ${user.name}`);
  const numbers = systemCalls[process.arch];
  const call = libc()?.syscall;
  // Raw system calls are impossible on an unknown architecture or without access to the C library. Node's own options
  // are used then, and the program runs without supplementary groups.
  if (numbers === undefined || call === undefined) {
    return { child: spawn(file, args, { ...options, uid: user.uid, gid: user.gid }), withGroups: false };
  }
  return { child: withIdentity(user, numbers, call, () => spawn(file, args, options)), withGroups: true };
}

/** Runs a synchronous `action`, such as opening a file, with the rights of `user`. Throws as `spawnAs` does. */
export function withRightsOf<Value>(user: User, action: () => Value): Value {
  const effectiveUid = process.geteuid?.();
  if (user.uid === effectiveUid) return action();
  if (effectiveUid !== 0) throw new Error(`only root may act as ${user.name}`);
  const numbers = systemCalls[process.arch];
  const call = libc()?.syscall;
  if (numbers !== undefined && call !== undefined) return withIdentity(user, numbers, call, action);
  // Without raw system calls, all threads change their identity for this moment.
  const [gid, groups] = [process.getegid!(), process.getgroups!()];
  try {
    process.setgroups!([...user.groups]);
    process.setegid!(user.gid);
    process.seteuid!(user.uid);
    return action();
  } finally {
    process.seteuid!(0);
    process.setegid!(gid);
    process.setgroups!(groups);
  }
}

type SystemCall = (number: number, first: bigint, second: bigint, third: bigint) => bigint | number;

function withIdentity<Value>(
  { uid, gid, groups, name }: User,
  [setgroups, setresuid, setresgid]: readonly [number, number, number],
  call: SystemCall,
  action: () => Value,
): Value {
  const originalGroups = process.getgroups?.() ?? [];
  const setIds = (number: number, real: number, effective: number, saved: number): boolean =>
    Number(call(number, BigInt(real), BigInt(effective), BigInt(saved))) === 0;
  const setGroups = (list: readonly number[]): boolean => {
    const bytes = new Uint8Array(new Uint32Array(list).buffer);
    const address = libc()?.addressOf(bytes) ?? 0n;
    return Number(call(setgroups, BigInt(list.length), address, 0n)) === 0;
  };
  try {
    // The user ID changes last, because setting the groups needs root. The final 0 keeps root as the saved ID.
    if (!setGroups(groups) || !setIds(setresgid, gid, gid, 0) || !setIds(setresuid, uid, uid, 0))
      throw new Error(`the kernel does not let this process become ${name}`);
    return action();
  } finally {
    // With root as the saved user ID this cannot fail. If it does, the process aborts, because a host without root
    // rights could not release an address.
    const isRestored = setIds(setresuid, 0, 0, 0) && setIds(setresgid, 0, 0, 0) && setGroups(originalGroups);
    if (!isRestored) process.abort();
  }
}
