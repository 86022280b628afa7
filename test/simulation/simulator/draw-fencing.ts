/**
 * Draws whether a simulated pair has fence devices, and their settings. It uses its own random stream, so that the rest
 * of the pair is the same with and without them.
 */
import type { Draw } from '../../../src/simulator/world/draw.ts';
import { nodeNames, type Setup } from '../../../src/simulator/world/setup.ts';

export function withFencing(setup: Setup, draw: Draw): Setup {
  if (!draw.chance(0.5)) return setup;
  const { deadtimeMs } = setup;
  const slowestMs = draw.between(Math.round(0.3 * deadtimeMs), 4 * deadtimeMs);
  const timeoutMs = slowestMs + draw.between(deadtimeMs, 4 * deadtimeMs);
  return {
    ...setup,
    fencing: {
      devices: draw.pick([1, 1, 2, 3]),
      shared: draw.chance(0.3),
      action: draw.pick(['reset', 'reset', 'off']),
      timeoutMs,
      // The delay is long enough to prevent a fence race, too short, or zero.
      delayMs: draw.pick([timeoutMs + deadtimeMs, Math.round(slowestMs / 2), 0]),
      waitForAll: draw.chance(0.6),
      probeIntervalMs: draw.chance(0.5) ? 10_000 : 0,
      latencyUs: [draw.between(1000, slowestMs * 500), slowestMs * 1000],
      bootUs: [deadtimeMs * 500, deadtimeMs * draw.between(1000, 20_000)],
      ...(draw.chance(0.1) ? { onlyOn: draw.pick(nodeNames) } : {}),
    },
  };
}
