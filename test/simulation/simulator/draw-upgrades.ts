/**
 * Adds rolling upgrades from the previous release to a finished plan of any mode. They have their own random stream, so
 * the pair and its other faults stay the same.
 */
import { deadtimes, type Fault } from '../../../src/simulator/faults/fault.ts';
import { phases } from '../../../src/simulator/phase.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { nodeNames } from '../../../src/simulator/world/setup.ts';
import type { Version } from '../../../src/simulator/world/versions.ts';

const upgradedShare = 0.3;

export function usesEarlierRelease({ setup, faults }: Plan): boolean {
  return setup.versions.some((version) => version !== 'present') || faults.some(({ kind }) => kind === 'upgrade');
}

export function withOneRelease(plan: Plan): Plan {
  const faults = plan.faults.filter(({ kind }) => kind !== 'upgrade');
  return { ...plan, setup: { ...plan.setup, versions: ['present', 'present'] }, faults };
}

/**
 * In some plans, both nodes begin with the previous release. One is upgraded early, because two old nodes test no
 * present code. The second follows later, and may be downgraded and upgraded again, so half of the pairs end mixed.
 */
export function withRollingUpgrades(plan: Plan): Plan {
  const draw = new Draw(plan.seed, 'rolling upgrades');
  if (usesEarlierRelease(plan) || !draw.chance(upgradedShare)) return plan;
  const [first, second] = draw.shuffled(nodeNames);
  const earlyMs = Math.round(plan.faultsForMs / 4);
  const laterMs = Array.from({ length: draw.between(1, 4) }, () => draw.between(earlyMs, plan.faultsForMs));
  const upgrades = [
    drawUpgrade(draw, plan, first!, 'present', draw.between(0, earlyMs)),
    ...laterMs
      .sort((left, right) => left - right)
      .map((atMs, at) => drawUpgrade(draw, plan, second!, at % 2 === 0 ? 'present' : 'previous', atMs)),
  ];
  return {
    ...plan,
    setup: { ...plan.setup, versions: ['previous', 'previous'] },
    faults: [...plan.faults, ...upgrades],
  };
}

function drawUpgrade(draw: Draw, { setup }: Plan, node: string, to: Version, atMs: number): Fault {
  const pair = { setup, together: 0 };
  const how = draw.chance(0.6)
    ? { inPlace: true, isPrepared: draw.chance(0.7), offMs: deadtimes(draw, pair, 0.02, 0.5) }
    : { inPlace: false, offMs: deadtimes(draw, pair, 0.5, 10) };
  return { kind: 'upgrade', atMs, ...(draw.chance(0.3) ? { when: draw.pick(phases) } : {}), ...{ node, to }, ...how };
}
