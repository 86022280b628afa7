/**
 * Owns the temporary directory of the demo without namespaces. This process creates the directory and prints its name.
 * When its input closes, which also happens after `kill -9` of the demo, it ends the nodes' processes and removes it.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { allProcesses, isStillRunning, type ProcessRecord, signal } from '../../io/process/process-identity.ts';

export async function runCleaner(): Promise<void> {
  // A signal to all of the user's processes, as at logout, must not come before the cleaning.
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(name, () => undefined);
  const root = mkdtempSync(resolve(tmpdir(), 'pairbeat-demo-'));
  process.stdout.on('error', () => undefined).write(root);
  await new Promise((closed) => process.stdin.on('error', closed).on('close', closed).resume());
  for (const node of readdirSync(root)) killNode(join(root, node));
  remove(root);
}

const searchesMax = 1000;
const pausesMax = 1000;
const pause = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 10);

/** A thread of a killed process can still finish creating a file. The retries of `rmSync` would not see that file. */
function remove(root: string, attempts = 100): void {
  try {
    rmSync(root, { recursive: true, force: true });
  } catch (error) {
    if (attempts === 1) throw error;
    pause();
    remove(root, attempts - 1);
  }
}

/**
 * Kills the daemon of the node in `directory`, its planner, its agent host and all their descendants, and waits for
 * their end. An agent or a readiness check that survived could write to the directory during or after its removal.
 */
export function killNode(directory: string): void {
  const found = stopProcessesOf(directory);
  for (const { pid } of found) signal(pid, 'SIGKILL');
  for (let round = 0; round < pausesMax && found.some(isStillRunning); round += 1) pause();
}

/** A stopped process starts no further children, and remains the parent by which its children are recognized. */
function stopProcessesOf(directory: string): ProcessRecord[] {
  const stopped = new Map<number, ProcessRecord>();
  for (let round = 0; round < searchesMax; round += 1) {
    const further = allProcesses().filter(
      ({ pid, parent }) => !stopped.has(pid) && (stopped.has(parent) || belongsTo(pid, directory)),
    );
    if (further.length === 0) break;
    for (const one of further) {
      signal(one.pid, 'SIGSTOP');
      stopped.set(one.pid, one);
    }
  }
  return [...stopped.values()];
}

/** The agent host and the planner do not inherit the daemon's environment, so their first argument identifies them. */
function belongsTo(pid: number, directory: string): boolean {
  const words = (file: string): string[] => readFileSync(`/proc/${pid}/${file}`, 'utf8').split('\0').slice(0, -1);
  try {
    const argv = words('cmdline');
    const helper = argv.findIndex((word) => /\/(agent-host|planner)\.js$/.test(word));
    if (helper !== -1) return argv[helper + 1]?.startsWith(`${directory}/`) === true;
    return words('environ').includes(`${nodeMarker}=${directory}`);
  } catch {
    return false;
  }
}

/** The variable that marks a node's daemon and the processes that inherit its environment. */
export const nodeMarker = 'PAIRBEAT_DEMO_NODE';
