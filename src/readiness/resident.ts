/**
 * The process that stays after a run of the checks and performs the later ones, because the start of Node.js costs five times as
 * much as the checks. It also watches the checked files, and the units' writes. It serves one connection, and ends with it.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { listenAt } from '../io/system/listen.ts';
import type { CheckOutcomes, FromResident } from '../protocol/readiness.ts';
import { ClosedFiles } from './data/closed-files.ts';
import { FileEvents } from './file-events.ts';
import { parseCheckRequest, runChecks } from './run-checks.ts';

export const residentOption: string = '--resident';
const connectTimeoutMs = 60_000;
const nodeFlags = [
  '--single-threaded',
  '--no-opt',
  '--no-flush-bytecode',
  '--max-semi-space-size=1',
  '--initial-old-space-size=8',
  '--heap-growing-percent=25',
];

/** A check that has timed out may still be waiting. Without a service, the memory is worth more than the time. */
export function shouldStay(outcomes: CheckOutcomes): boolean {
  const results = Object.values(outcomes).flatMap((outcome) => ('error' in outcome ? [] : [outcome]));
  const hasService = results.some(({ checked }) => checked.some(({ resource }) => resource !== undefined));
  return hasService && results.length === Object.keys(outcomes).length;
}

/** Returns the pid once the process listens on the socket, or undefined if it has failed. */
export async function startResident(program: string, socketPath: string): Promise<number | undefined> {
  const args = [...nodeFlags, program, residentOption, socketPath];
  const child = spawn(process.execPath, args, { detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
  const listens = once(child.stdout, 'data').then(() => child.pid);
  return Promise.race([listens, once(child, 'exit').then(() => undefined)]).catch(() => undefined);
}

export async function serveChecks(socketPath: string): Promise<void> {
  const server = createServer();
  const timer = setTimeout(() => server.close(), connectTimeoutMs);
  server.once('connection', (daemon) => {
    clearTimeout(timer);
    server.close();
    serve(daemon);
  });
  if (!(await listenAt(server, socketPath, { mode: 0o600 })).ok) process.exit(1);
  process.stdout.write('\n');
}

function serve(daemon: Socket): void {
  const send = (message: FromResident): void => void daemon.write(`${JSON.stringify(message)}\n`);
  const events = new FileEvents(() => send({ type: 'changed' }));
  const observer = new ClosedFiles(() => send({ type: 'changed' }));
  const leave = (): never => process.exit(0);
  daemon.on('close', leave);
  // Nothing is watched before the first run.
  send({ type: 'changed' });
  createInterface({ input: daemon })
    .on('error', leave)
    .on('line', async (line) => {
      const request = parseCheckRequest(line);
      const outcomes = request.ok ? await runChecks(request.value, observer) : leave();
      events.watch(Object.values(outcomes).flatMap((outcome) => ('error' in outcome ? [] : (outcome.inputs ?? []))));
      send({ type: 'result', outcomes, isLast: !shouldStay(outcomes) });
    });
}
