/**
 * The configuration of the cluster itself: through the planner that runs here, or, where nothing runs, the versions that this node
 * keeps on its disk.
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

/** A planner that has ended is started again within this. */
const restartMs = 5000;
const pollMs = 100;

/** `undefined`: no planner runs here. */
export async function liveCib(runDir: string): Promise<Result<CibSource | undefined>> {
  const connection = await connectWithin(runDir, restartMs);
  if (!connection.ok) return connection.problem.code === 'daemon-not-running' ? success(undefined) : connection;
  // The first line is as good as any other.
  let first: PlannerConnection | undefined = connection.value;
  return success(
    plannerCibSource('the cluster', true, async () => {
      const open = first;
      first = undefined;
      return open === undefined ? connectWithin(runDir, restartMs) : success(open);
    }),
  );
}

/** Its socket without anybody behind it: it has just ended, or the daemon has. */
async function connectWithin(runDir: string, timeoutMs: number): Promise<Result<PlannerConnection>> {
  for (let waitedMs = 0; ; waitedMs += pollMs) {
    const { line: connection, isRefused } = await connectOnce(runDir);
    if (connection.ok || !isRefused || waitedMs >= timeoutMs) return connection;
    await delay(pollMs);
  }
}

async function connectOnce(
  runDir: string,
): Promise<{ readonly line: Result<PlannerConnection>; readonly isRefused: boolean }> {
  const path = join(runDir, cibSocket.name);
  const trusted = checkRunDirectory(runDir, path, 'operate');
  if (!trusted.ok) return { line: trusted, isRefused: false };
  const socket = createConnection({ path });
  return new Promise((resolve) => {
    socket.once('connect', () => {
      socket.removeAllListeners('error');
      // A tool that asks nothing may end. One that asks is kept by the time limit of its question.
      socket.unref();
      resolve({ line: success({ input: socket, output: socket, close: () => socket.destroy() }), isRefused: false });
    });
    socket.once('error', (error: NodeJS.ErrnoException) =>
      resolve({ line: connectProblem(error, runDir, path, 'operate'), isRefused: error.code === 'ECONNREFUSED' }),
    );
  });
}

/** In `dist/bin`, where every program and what they share lies. */
const plannerProgram = fileURLToPath(new URL('./planner.js', import.meta.url));

export function storedCib(stateDir: string, program = plannerProgram): CibSource {
  const directory = join(stateDir, 'crm');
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
