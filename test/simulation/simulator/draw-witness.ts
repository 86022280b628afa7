/** Draws the witness of a simulated pair, and what enforces its lease. Only the seeds of one range have a witness. */
import { Draw } from '../../../src/simulator/world/draw.ts';
import { makeGroup, type Setup } from '../../../src/simulator/world/setup.ts';

/** `--witness` adds this number to every seed below it. */
export const witnessSeedsFrom = 100_000_000;

const drawOf = (seed: number): Draw => new Draw(seed, 'witness setup');
const onlyAddressesChance = 0.35;

/** Repeats the first draw of `withWitness`, because crm mode replaces the groups. */
export const isAddressOnlySeed = (seed: number): boolean =>
  seed >= witnessSeedsFrom && drawOf(seed).chance(onlyAddressesChance);

export function withWitness(setup: Setup, seed: number): Setup {
  const draw = drawOf(seed);
  const hasOnlyAddresses = draw.chance(onlyAddressesChance);
  const groups = setup.groups.map(({ key, owner, index, resources }) =>
    makeGroup(
      key,
      owner,
      resources.map(() => 'address'),
      index,
    ),
  );
  const hosts = new Draw(seed, 'physical hosts');
  return {
    ...setup,
    ...(setup.fencing === undefined ? {} : { physical: [hosts.chance(0.3), hosts.chance(0.3)] as const }),
    ...(hasOnlyAddresses ? { groups } : {}),
    witness: {
      kind: draw.pick(['etcd', 'qnetd'] as const),
      hasWatchdog: draw.chance(hasOnlyAddresses ? 0.2 : 0.65),
      latencyUs: [200, Math.round(draw.logUniform(500, 40_000))],
      bootUs: [1_000_000, 15_000_000],
    },
  };
}
