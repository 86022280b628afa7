/**
 * Prepares the run directory and creates the Unix sockets through which commands reach the daemon and the planner. A
 * socket must never have wider permissions than intended, not even for an instant (CVE-2022-2735). So the umask is set
 * before the bind, and the group is added only afterwards. This file also removes the socket of a dead daemon, and
 * looks up the ID of a socket's group.
 */
import { chmodSync, chownSync, lstatSync, mkdirSync, readdirSync, readFileSync, unlinkSync } from 'node:fs';
import { createConnection, type Server } from 'node:net';
import { join } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';

export interface SocketRights {
  readonly mode: number;
  /** Members of this group may connect too, if the group exists. */
  readonly group?: string;
}

/**
 * Ensures that the directory exists, belongs to this user, and has mode 0755. Root takes over another user's directory;
 * any other user gets an error.
 */
export function prepareRunDirectory(runDir: string): Result<void> {
  const self = process.geteuid?.() ?? 0;
  try {
    mkdirSync(runDir, { recursive: true, mode: 0o755 });
    const found = lstatSync(runDir);
    if (!found.isDirectory()) return failure('run-directory-unsafe', { directory: runDir, reason: 'not a directory' });
    if (found.uid !== self) {
      if (self !== 0)
        return failure('run-directory-unsafe', { directory: runDir, reason: `owned by uid ${found.uid}` });
      chownSync(runDir, 0, 0);
    }
    chmodSync(runDir, 0o755);
    removeForeign(runDir, self);
    return success(undefined);
  } catch (error) {
    return failure('run-directory-unusable', { directory: runDir, error: codeOf(error) });
  }
}

/**
 * Removes the files of other users. A previous owner could have left a socket that poses as the agent host, or a file
 * that names one. Directories stay, because the Heartbeat package has some there.
 */
function removeForeign(runDir: string, self: number): void {
  for (const entry of readdirSync(runDir, { withFileTypes: true })) {
    const path = join(runDir, entry.name);
    if (!entry.isDirectory() && lstatSync(path).uid !== self) unlinkSync(path);
  }
}

/** Removes the socket of a dead daemon. Fails with `already-running` if a process still listens on it. */
export async function clearStaleSocket(path: string): Promise<Result<void>> {
  try {
    if (!lstatSync(path).isSocket()) return failure('socket-path-taken', { path });
  } catch (error) {
    return codeOf(error) === 'ENOENT' ? success(undefined) : failure('socket-unusable', { path, error: codeOf(error) });
  }
  if (await answers(path)) return failure('already-running', { path });
  try {
    unlinkSync(path);
    return success(undefined);
  } catch (error) {
    return failure('socket-unusable', { path, error: codeOf(error) });
  }
}

/**
 * `groupId` is the ID of `socket.group`, which the caller has looked up. It is undefined if the group does not exist,
 * and the socket then keeps the group of this process.
 */
export async function listenAt(
  server: Server,
  path: string,
  socket: SocketRights,
  groupId?: number,
): Promise<Result<void>> {
  const outcome = new Promise<Result<void>>((resolve) => {
    server.once('listening', () => resolve(success(undefined)));
    server.once('error', (error) => resolve(failure('socket-unusable', { path, error: codeOf(error) })));
  });
  const umask = process.umask(~socket.mode & 0o777);
  // libuv binds inside this call, so the umask applies to exactly the creation of the socket.
  server.listen({ path, backlog: 64 });
  process.umask(umask);
  const listening = await outcome;
  if (!listening.ok || socket.group === undefined || groupId === undefined) return listening;
  try {
    chownSync(path, process.geteuid?.() ?? 0, groupId);
  } catch (error) {
    // This process is not root, or its user namespace does not map the group (EINVAL). The socket then stays accessible
    // to its owner only, which is safe.
    if (!['EPERM', 'EINVAL'].includes(codeOf(error))) return failure('socket-unusable', { path, error: codeOf(error) });
  }
  return listening;
}

/** Looks a group up in /etc/group. Returns undefined if it does not exist. */
export function groupIdOf(name: string): number | undefined {
  try {
    const line = readFileSync('/etc/group', 'utf8')
      .split('\n')
      .find((entry) => entry.startsWith(`${name}:`));
    const id = Number.parseInt(line?.split(':')[2] ?? '', 10);
    return Number.isInteger(id) ? id : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns whether a process listens on the socket. A stalled daemon counts too: the kernel accepts the connection, or
 * reports EAGAIN if its queue is full.
 */
function answers(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const probe = createConnection({ path });
    probe.once('connect', () => {
      probe.destroy();
      resolve(true);
    });
    // Only these two errors prove that nobody listens. After any other, it would be unsafe to remove the socket.
    probe.once('error', (error) => resolve(codeOf(error) !== 'ECONNREFUSED' && codeOf(error) !== 'ENOENT'));
  });
}

function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException).code ?? String(error);
}
