/** A process that runs seeds for the pool, one after the other, and says what came of each. */
import { nodeHashes as realHashes } from '../../src/io/system/hashes.ts';
import { type Lives, lives, type ManagerName } from './lives.ts';
import { brokenRun, type Result } from './totals.ts';

export interface Job {
  readonly seed: number;
  readonly manager: ManagerName;
  readonly realMac: boolean;
}

export interface Done {
  readonly seed: number;
  readonly result: Result;
  /** Of this process so far. */
  readonly processorS: number;
}

process.on('message', ({ seed, manager, realMac }: Job) => {
  const result = resultOf(seed, lives[manager], realMac);
  const { user, system } = process.cpuUsage();
  const done: Done = { seed, result, processorS: (user + system) / 1e6 };
  process.send!(done, (error: Error | null) => {
    // Whoever has asked is gone.
    if (error !== null) process.exit();
  });
});

/** A mistake of the simulator itself counts as much as one of the nodes. */
function resultOf(seed: number, { plan, run }: Lives, realMac: boolean): Result {
  try {
    const { sometimes, ending: _, ...rest } = run(plan(seed), realMac ? { hashes: realHashes } : {});
    return { ...rest, sometimes: Object.fromEntries(sometimes.counts) };
  } catch (error) {
    return brokenRun(seed, 'simulator', error instanceof Error ? (error.stack ?? error.message) : String(error));
  }
}

// Whoever has started it is gone.
process.on('disconnect', () => process.exit());
