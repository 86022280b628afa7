/**
 * Owns the temporary directory of the demo without namespaces. This process creates the directory and prints its name.
 * When its input closes, which also happens after `kill -9` of the demo, it ends the nodes' processes and removes it.
 */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

export async function runCleaner(): Promise<void> {
  // A signal to all of the user's processes, as at logout, must not come before the cleaning.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, () => undefined);
  const root = mkdtempSync(resolve(tmpdir(), 'pairbeat-demo-'));
  process.stdout.on('error', () => undefined).write(root);
  await new Promise((closed) => process.stdin.on('error', closed).on('close', closed).resume());
  for (const node of readdirSync(root)) killNode(join(root, node));
  rmSync(root, { recursive: true, force: true, maxRetries: 5 });
}

/**
 * Kills the daemon of the node in `directory`, its planner and its agent host. The agent host detaches itself, so they
 * are recognized by that directory: in the daemon's environment, and in the first argument of the other two.
 */
export function killNode(directory: string): void {
  // A further round finds a process that was being started during the last one.
  for (let round = 0; round < 100; round += 1) {
    const found = readdirSync('/proc').filter((pid) => /^\d+$/.test(pid) && belongsTo(pid, directory));
    if (found.length === 0) return;
    for (const pid of found) {
      try {
        process.kill(Number(pid), 'SIGKILL');
      } catch {
        // The process has just exited.
      }
    }
  }
}

function belongsTo(pid: string, directory: string): boolean {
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
