/**
 * Starts the agent host process, opens a socket to a running one, and kills one that hangs (for `host-connect.ts` and
 * the client). The host must outlive the daemon, so it is started with `node:child_process` in its own session, without
 * a terminal and without a pipe to the daemon.
 *
 * The agent host runs the resource agents, and stops the resources if the daemon dies or hangs.
 */

import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { jsonParser } from '../../core/base/json.ts';
import { appendingFlags, readPlainFile } from '../files/plain-file.ts';
import { isStillRunning, type ProcessIdentity, signal } from '../process/process-identity.ts';
import { credentialsOf } from '../system/peer-credentials.ts';
import { childEnvironment } from '../system/process-environment.ts';
import { productFile } from '../system/product-files.ts';
import { raiseStartPriority } from '../system/start-priority.ts';
import { type HostFiles, hostFiles } from './host-files.ts';

/**
 * The host's V8 flags. As in the daemon (`replace-process.ts`), V8 uses no helper threads, because the main thread
 * must not wait for them. The heap is kept as small as possible, because its size determines the cost of every fork.
 */
const nodeFlags = [
  '--single-threaded',
  '--no-opt',
  '--no-maglev',
  '--max-semi-space-size=1',
  '--no-flush-bytecode',
  '--optimize-for-size',
  '--compact-on-every-full-gc',
  '--initial-old-space-size=8',
  '--max-old-space-size=128',
  '--v8-pool-size=1',
  '--no-memory-reducer',
  // Lets the host collect garbage while it is idle, so that a collection does not delay an operation.
  '--expose-gc',
  '--no-warnings',
];

/** The built program is used even when the daemon runs from source, as in tests, because it starts faster. */
export const builtHostEntry = productFile('dist/bin/agent-host.js');

/** Returns the process ID. `ended` is called when the process cannot be started or has ended. */
export function launchHost(
  entry: string,
  runDir: string,
  files: HostFiles,
  ended: (reason: string) => void,
): number | undefined {
  const log = openLog(files.log);
  try {
    const child = spawn(process.execPath, [...nodeFlags, entry, runDir], {
      cwd: '/',
      env: childEnvironment,
      detached: true,
      stdio: ['ignore', log ?? 'ignore', log ?? 'ignore'],
    });
    child.once('error', (error) => ended(error.message));
    child.once('exit', (code, signalName) => ended(`it ended with ${signalName ?? `exit code ${code}`}`));
    // The host gets nice -20, so that it starts quickly on a busy machine.
    if (child.pid !== undefined) raiseStartPriority(child.pid);
    child.unref();
    return child.pid;
  } finally {
    if (log !== undefined) closeSync(log);
  }
}

/**
 * Returns undefined if the log cannot be opened. The host is started anyway, and its messages still reach the daemon.
 */
function openLog(path: string): number | undefined {
  try {
    // The flags append to the file, follow no symbolic link, and do not block on a FIFO.
    return openSync(path, appendingFlags, 0o600);
  } catch {
    return undefined;
  }
}

/** Connects to the host's socket. Resolves to undefined if no trusted process listens there. */
export function reachHost(files: HostFiles): Promise<Socket | undefined> {
  return new Promise((resolve) => {
    const socket = connect(files.socket);
    socket.once('connect', () => {
      if (isTrustedPeer(socket)) return resolve(socket);
      socket.destroy();
      resolve(undefined);
    });
    socket.once('error', () => resolve(undefined));
  });
}

/**
 * Returns whether the listener is root or this daemon's user, since agents run with its rights. It is also trusted if
 * the kernel does not report credentials.
 */
function isTrustedPeer(socket: Socket): boolean {
  const peer = credentialsOf(socket);
  return peer === undefined || peer.uid === 0 || peer.uid === process.geteuid?.();
}

const parseIdentity = jsonParser({
  type: 'object',
  properties: { pid: { type: 'integer' }, startTime: { type: 'number' }, build: { type: 'string' } },
  required: ['pid', 'startTime'],
});

/**
 * Returns the process that the identity file names, or undefined if the file is missing or invalid. Each host writes
 * its process ID and start time to that file, so that a later daemon can find it.
 */
export function recordedHost(files: HostFiles): (ProcessIdentity & { readonly build?: string }) | undefined {
  try {
    const identity = parseIdentity(readPlainFile(files.identity, 4096)?.toString() ?? '');
    return identity.ok ? identity.value : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns whether an agent host is running, without contacting it. One that an earlier daemon started may still hold
 * resources.
 */
export function isHostRunning(runDir: string): boolean {
  const host = recordedHost(hostFiles(runDir));
  return host !== undefined && isStillRunning(host);
}

/** Kills exactly the recorded process. Another process that has reused its ID is not touched. */
export function killHost(identity: ProcessIdentity | undefined): boolean {
  return identity !== undefined && isStillRunning(identity) && signal(identity.pid, 'SIGKILL');
}
