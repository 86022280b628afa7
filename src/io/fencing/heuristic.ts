/**
 * The fence adapter for a fencing level with heuristics. A heuristic, such as `fence_heuristics_ping`, switches nothing:
 * its `off` action succeeds if this node is fit to survive, for example because it still reaches the router. So it can
 * only forbid a fencing. The proof that the target is off always comes from the level's real devices.
 */
import type { FenceDevice } from '../../core/config/fencing/fence-device.ts';
import { askFenceAgent } from './fence-agent.ts';
import { describeResult, exitCodeOf, type FenceAdapter } from './fence-report.ts';
import type { FenceRun } from './fence-run.ts';

export interface Heuristic {
  readonly device: FenceDevice;
  /** The path of its agent. */
  readonly file: string;
}

/** Returns `adapter`, which drives the real devices, with a fencing that needs the consent of all heuristics. */
export function withHeuristics(adapter: FenceAdapter, heuristics: readonly Heuristic[]): FenceAdapter {
  /** Returns a description of the first heuristic whose action fails, or undefined if all succeed. */
  async function firstFailure(run: FenceRun, action: 'off' | 'monitor', target: string): Promise<string | undefined> {
    for (const { device, file } of heuristics) {
      const end = await askFenceAgent(device, file, run, action, target);
      if (exitCodeOf(end) !== 0) return `${device.name}: ${describeResult(device, action, end)}`;
    }
    return undefined;
  }

  // Querying the power and switching it on are left to the real devices.
  return {
    ...adapter,
    async fence(run, action, target) {
      // The heuristics go first wherever the level lists them, because an objection after the power-off is too late.
      const detail = await firstFailure(run, 'off', target);
      return detail === undefined ? adapter.fence(run, action, target) : { outcome: 'failed', verified: false, detail };
    },
    async probe(run, target) {
      const detail = await firstFailure(run, 'monitor', target);
      return detail === undefined ? adapter.probe(run, target) : { ok: false, detail };
    },
  };
}
