/** Draws the witness of a simulated pair, and what enforces its lease. Only the seeds of one range have a witness. */
import type { Draw } from '../../../src/simulator/world/draw.ts';
import { makeGroup, type Setup } from '../../../src/simulator/world/setup.ts';

/** `--witness` adds this number to every seed below it. */
export const witnessSeedsFrom = 100_000_000;

export function withWitness(setup: Setup, draw: Draw): Setup {
  const hasOnlyAddresses = draw.chance(0.35);
  const groups = setup.groups.map(({ key, owner, index, resources }) =>
    makeGroup(
      key,
      owner,
      resources.map(() => 'address'),
      index,
    ),
  );
  return {
    ...setup,
    ...(hasOnlyAddresses ? { groups } : {}),
    witness: {
      kind: draw.pick(['etcd', 'qnetd'] as const),
      hasWatchdog: draw.chance(hasOnlyAddresses ? 0.2 : 0.65),
      latencyUs: [200, Math.round(draw.logUniform(500, 40_000))],
      bootUs: [1_000_000, 15_000_000],
    },
  };
}
