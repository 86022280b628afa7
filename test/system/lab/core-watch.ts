/**
 * Detects stalls of the test machine itself. A hypervisor can stop a core for 100 ms at a time. No address answers and
 * no keepalive is sent during such a stall, whatever the product does, so timing tests must know about it.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { cpus } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { sleep } from '../../../src/demo/lab/machine.ts';
import { punctualNodeFlags } from '../../../src/demo/lab/measuring-child.ts';

export interface CoreWatch {
  /** Returns the longest stall of any core since `sinceUs`, in milliseconds. It is 0 without the right to watch. */
  longestSince(sinceUs: number): Promise<number>;
  stop(): void;
}

const script = join(import.meta.dirname, 'core-watch-main.js');
/** The time that a report of a stall may need to arrive. */
const deliveryMs = 50;

export function watchCores(): CoreWatch {
  const pauses: { readonly endedUs: number; readonly ms: number }[] = [];
  const watchers = cpus().map((_, core): ChildProcess => {
    const watcher = spawn(process.execPath, [...punctualNodeFlags, script, String(core)], {
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    createInterface(watcher.stdout).on('line', (line) => {
      const [endedUs = 0, ms = 0] = line.split(' ').map(Number);
      pauses.push({ endedUs, ms });
    });
    return watcher;
  });
  return {
    async longestSince(sinceUs) {
      await sleep(deliveryMs);
      return Math.max(0, ...pauses.filter(({ endedUs }) => endedUs > sinceUs).map(({ ms }) => ms));
    },
    stop: () => {
      for (const watcher of watchers) watcher.kill('SIGKILL');
    },
  };
}
