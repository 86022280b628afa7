/**
 * Starts a program as another user, with that user's supplementary groups. The agent host uses it for respawn programs
 * and for programs of built-in agents. It uses `node:child_process`, because the fork must happen synchronously inside
 * this function.
 *
 * Node's `uid` option drops all supplementary groups if the child has the right to. So the calling thread takes the user's
 * groups and effective ID for the moment of the fork, and keeps only the capability to set the user ID, which the child
 * then uses. On Linux each thread has its own credentials (credentials(7)), but the C library changes them for all
 * threads, so raw system calls are used. The real user ID stays root's, because the user could otherwise signal this process.
 *
 * The agent host is the process that runs resource agents. Respawn programs are those that `respawn` in ha.cf keeps
 * running.
 */
import { type ChildProcess, type SpawnOptions, spawn } from 'node:child_process';
import { libc } from '../system/libc.ts';
import type { User } from '../system/users.ts';

type Numbers = readonly [setgroups: number, setresuid: number, setresgid: number, capget: number, capset: number];

/** The system call numbers for each architecture. */
const systemCalls: Readonly<Record<string, Numbers>> = {
  x64: [116, 117, 119, 125, 126],
  arm64: [159, 147, 149, 90, 91],
};
/** The header of capget(2), which is its version and the thread, and then its data, which begins with the effective set. */
const capabilities = new Uint32Array([0x2008_0522, 0, 0, 0, 0, 0, 0, 0]);
const CAP_SETUID = 7;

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
  const child = withIdentity(user, 0, numbers, call, () => {
    enableSetuid(numbers, call);
    return spawn(file, args, { ...options, uid: user.uid });
  });
  return { child, withGroups: true };
}

/** The kernel has cleared the effective capabilities with the change of user, and restores them with the return to root. */
function enableSetuid([, , , capget, capset]: Numbers, call: SystemCall): void {
  const address = libc()?.addressOf(new Uint8Array(capabilities.buffer)) ?? 0n;
  const isRead = Number(call(capget, address, address + 8n, 0n)) === 0;
  capabilities[2] = 1 << CAP_SETUID;
  if (!isRead || Number(call(capset, address, address + 8n, 0n)) !== 0)
    throw new Error('the kernel does not let this process change its capabilities');
}

/** Runs a synchronous `action`, such as opening a file, with the rights of `user`. Throws as `spawnAs` does. */
export const withRightsOf = <Value>(user: User, action: () => Value): Value => actAs(user, user.uid, action);

/** For the agent host: the user cannot signal it meanwhile, but access(2) and `existsSync` still answer for root. */
export const withEffectiveRightsOf = <Value>(user: User, action: () => Value): Value => actAs(user, 0, action);

function actAs<Value>(user: User, realUid: number, action: () => Value): Value {
  const effectiveUid = process.geteuid?.();
  if (user.uid === effectiveUid) return action();
  if (effectiveUid !== 0) throw new Error(`only root may act as ${user.name}`);
  const numbers = systemCalls[process.arch];
  const call = libc()?.syscall;
  if (numbers !== undefined && call !== undefined) return withIdentity(user, realUid, numbers, call, action);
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
  realUid: number,
  [setgroups, setresuid, setresgid]: Numbers,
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
    if (!setGroups(groups) || !setIds(setresgid, gid, gid, 0) || !setIds(setresuid, realUid, uid, 0))
      throw new Error(`the kernel does not let this process become ${name}`);
    return action();
  } finally {
    // With root as the saved user ID this cannot fail. If it does, the process aborts, because a host without root
    // rights could not release an address.
    const isRestored = setIds(setresuid, 0, 0, 0) && setIds(setresgid, 0, 0, 0) && setGroups(originalGroups);
    if (!isRestored) process.abort();
  }
}
