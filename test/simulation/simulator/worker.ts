/** The worker process of the simulator's pool. It runs seeds one after the other and returns each result. */
import { nodeHashes as realHashes } from '../../../src/io/system/hashes.ts';
import { type ManagerName, type ModeRuns, runsWithUpgrades } from './modes.ts';
import type { RunOptions } from './run-seed.ts';
import { brokenRun, type Result } from './totals.ts';

export interface Job {
  readonly seed: number;
  readonly manager: ManagerName;
  readonly realMac: boolean;
  readonly repeatEvery: number;
}

export interface Done {
  readonly seed: number;
  readonly result: Result;
  /** The CPU time that this process has used, in seconds. */
  readonly processorS: number;
}

process.on('message', ({ seed, manager, realMac, repeatEvery }: Job) => {
  const options = { skipsDigests: seed % repeatEvery !== 0, ...(realMac && { hashes: realHashes }) };
  const result = resultOf(seed, runsWithUpgrades(manager), options);
  const { user, system } = process.cpuUsage();
  const done: Done = { seed, result, processorS: (user + system) / 1e6 };
  process.send!(done, (error: Error | null) => {
    // The parent process has exited.
    if (error !== null) process.exit();
  });
});

/** Runs a seed. An exception in the simulator counts as a violation. */
function resultOf(seed: number, { plan, run }: ModeRuns, options: RunOptions): Result {
  try {
    const { sometimes, ending: _, ...rest } = run(plan(seed), options);
    return { ...rest, sometimes: Object.fromEntries(sometimes.counts) };
  } catch (error) {
    return brokenRun(seed, 'simulator', error instanceof Error ? (error.stack ?? error.message) : String(error));
  }
}

// Exit with the parent process.
process.on('disconnect', () => process.exit());
