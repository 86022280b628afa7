/**
 * Opens the CIB of this node's cluster for a command. The CIB is served by the planner, the process that stores it and
 * runs the scheduler. While the cluster runs, requests go to the planner's socket (`liveCib`). Otherwise each request
 * starts a planner process that works on the versions stored on this node's disk (`storedCib`).
 */
// The planner is a co-process that is talked to over pipes, not awaited, so execa is not used.
import { spawn } from 'node:child_process';
import { createConnection } from 'node:net';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { failure, type Result, success } from '../core/base/result.ts';
import { cibSocket } from '../protocol/cib-messages.ts';
import { type PlannerConnection, plannerCibSource } from './cib-request.ts';
import type { CibSource } from './cib-source.ts';
import { checkRunDirectory, connectProblem } from './connection.ts';

/** If the planner exits, the daemon starts a new one within this time. */
const restartMs = 5000;
const pollMs = 100;

/** Returns the CIB of the running cluster, or `undefined` if no planner runs on this node. */
export async function liveCib(runDir: string): Promise<Result<CibSource | undefined>> {
  const connection = await connectWithin(runDir, restartMs);
  if (!connection.ok) return connection.problem.code === 'daemon-not-running' ? success(undefined) : connection;
  // The connection that was opened as a test serves the first request.
  let first: PlannerConnection | undefined = connection.value;
  return success(
    // `true` marks the source as live: it is the running cluster.
    plannerCibSource('the cluster', true, async () => {
      const open = first;
      first = undefined;
      return open === undefined ? connectWithin(runDir, restartMs) : success(open);
    }),
  );
}

/**
 * Retries while the socket exists but refuses connections. That means that the planner, or the daemon, has just exited.
 */
async function connectWithin(runDir: string, timeoutMs: number): Promise<Result<PlannerConnection>> {
  for (let waitedMs = 0; ; waitedMs += pollMs) {
    const { connection, isRefused } = await connectOnce(runDir);
    if (connection.ok || !isRefused || waitedMs >= timeoutMs) return connection;
    await delay(pollMs);
  }
}

async function connectOnce(
  runDir: string,
): Promise<{ readonly connection: Result<PlannerConnection>; readonly isRefused: boolean }> {
  const path = join(runDir, cibSocket.name);
  // Only root or this user may be able to create a socket in the directory, or another user could pose as the planner.
  // `operate` is the class of rights that this socket needs (root or the group haclient). It selects the error message.
  const trusted = checkRunDirectory(runDir, path, 'operate');
  if (!trusted.ok) return { connection: trusted, isRefused: false };
  const socket = createConnection({ path });
  return new Promise((resolve) => {
    socket.once('connect', () => {
      socket.removeAllListeners('error');
      // An idle connection must not keep the command from exiting. During a request, its timeout keeps the process
      // alive.
      socket.unref();
      resolve({
        connection: success({ input: socket, output: socket, close: () => socket.destroy() }),
        isRefused: false,
      });
    });
    socket.once('error', (error: NodeJS.ErrnoException) =>
      resolve({ connection: connectProblem(error, runDir, path, 'operate'), isRefused: error.code === 'ECONNREFUSED' }),
    );
  });
}

/** The build puts all programs and their shared chunks into `dist/bin`, so the planner is next to this code. */
const plannerProgram = fileURLToPath(new URL('./planner.js', import.meta.url));

/** Returns the CIB on this node's disk. Each request starts a planner, and talks to it over its stdin and stdout. */
export function storedCib(stateDir: string, program = plannerProgram): CibSource {
  const directory = join(stateDir, 'crm');
  // `false` marks the source as not live: no running cluster acts on a commit.
  const source = plannerCibSource(`the configuration stored in ${directory}`, false, async () => {
    const child = spawn(process.execPath, ['--no-warnings', program, '--stored', directory], {
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    const started = await new Promise<boolean>((resolve) => {
      child.once('spawn', () => resolve(true));
      child.once('error', () => resolve(false));
    });
    if (!started) return failure('planner-gone');
    return success({ input: child.stdout, output: child.stdin, close: () => void child.stdin.end() });
  });
  return { ...source, isStored: true };
}
