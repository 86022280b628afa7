/**
 * Starting an agent host, reaching a living one, and ending one that hangs. The host gets a session of its own, no
 * terminal and no pipe to the daemon, so that it survives the daemon. `--single-threaded`: V8's helper threads have
 * normal priority, and a real-time thread must not wait for them.
 */
import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { appendingFlags, readPlainFile } from '../files/plain-file.ts';
import { isStillRunning, type ProcessIdentity, signal } from '../process/process-identity.ts';
import { credentialsOf } from '../system/peer-credentials.ts';
import { productFile } from '../system/product-files.ts';
import { raiseStartPriority } from '../system/start-priority.ts';
import { type HostFiles, hostFiles } from './host-files.ts';

/** As the daemon's (replace-process.ts), with a heap that is kept as small as can be: its size is the price of every fork. */
const nodeFlags = [
  '--single-threaded',
  '--no-opt',
  '--max-semi-space-size=1',
  '--no-flush-bytecode',
  '--optimize-for-size',
  '--compact-on-every-full-gc',
  '--initial-old-space-size=8',
  '--max-old-space-size=128',
  '--v8-pool-size=1',
  '--no-memory-reducer',
  '--expose-gc',
  '--no-warnings',
];

/** The built file, also when this runs from source (tests): Node 20 cannot start a child from TypeScript. */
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
      env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C' },
      detached: true,
      stdio: ['ignore', log ?? 'ignore', log ?? 'ignore'],
    });
    child.once('error', (error) => ended(error.message));
    child.once('exit', (code, signalName) => ended(`it ended with ${signalName ?? `exit code ${code}`}`));
    if (child.pid !== undefined) raiseStartPriority(child.pid);
    child.unref();
    return child.pid;
  } finally {
    if (log !== undefined) closeSync(log);
  }
}

/** A host without a log file of its own is better than none; what it has to say reaches the daemon all the same. */
function openLog(path: string): number | undefined {
  try {
    return openSync(path, appendingFlags, 0o600);
  } catch {
    return undefined;
  }
}

/** Undefined when nobody listens. */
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

/** Agents run as whoever answers here: only root, or the user of this daemon, may. Unknown where the kernel does not say. */
function isTrustedPeer(socket: Socket): boolean {
  const peer = credentialsOf(socket);
  return peer === undefined || peer.uid === 0 || peer.uid === process.geteuid?.();
}

export function recordedHost(files: HostFiles): ProcessIdentity | undefined {
  try {
    const value = JSON.parse(readPlainFile(files.identity, 4096)?.toString() ?? '') as Partial<ProcessIdentity>;
    if (!Number.isInteger(value.pid) || !Number.isFinite(value.startTime)) return undefined;
    return { pid: value.pid as number, startTime: value.startTime as number };
  } catch {
    return undefined;
  }
}

/** One of an earlier daemon, which may hold something; nothing is said to it. */
export function isHostRunning(runDir: string): boolean {
  const host = recordedHost(hostFiles(runDir));
  return host !== undefined && isStillRunning(host);
}

/** Only the very process that was recorded: a reused process id is left alone. */
export function killHost(identity: ProcessIdentity | undefined): boolean {
  return identity !== undefined && isStillRunning(identity) && signal(identity.pid, 'SIGKILL');
}
