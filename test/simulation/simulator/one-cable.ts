/**
 * Simulates the most common pair: one heartbeat cable and a service network. If only that cable fails, nothing may run
 * twice and nothing may be taken over.
 *
 *     node dist/test/simulation/simulator/one-cable.js [SEEDS] [FIRST]
 */
import { argv } from 'node:process';
import { pathToFileURL } from 'node:url';
import { linkId } from '../../../src/core/base/types.ts';
import { allCheckers } from '../../../src/simulator/checkers/all.ts';
import { Overlaps } from '../../../src/simulator/checkers/s1-overlaps.ts';
import { type Fault, roundMs } from '../../../src/simulator/faults/fault.ts';
import { Faults } from '../../../src/simulator/faults/injector.ts';
import { type FaultName, faultKinds } from '../../../src/simulator/faults/kinds.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { World } from '../../../src/simulator/world/world.ts';
import { totalUs } from './overlap-report.ts';
import { drawPlan } from './swarm.ts';

const ofTheCable: readonly FaultName[] = ['cut', 'cut', 'oneWay', 'flapping', 'loss', 'sizeLoss'];

export function oneCablePlan(seed: number): Plan {
  const drawn = drawPlan(seed);
  const { deadtimeMs } = drawn.setup;
  const setup = {
    ...drawn.setup,
    links: [linkId('bcast/eth1')],
    serviceNetwork: true,
    fencing: undefined,
    versions: ['present', 'present'] as const,
  };
  const draw = new Draw(seed, 'cable');
  const faultsForMs = 20 * deadtimeMs;
  // Begin after the nodes have met, because until then they do not know each other's addresses.
  const beginMs = drawn.boot.secondMs + 12 * deadtimeMs;
  const faults: Fault[] = [];
  for (let atMs = beginMs; atMs < faultsForMs + beginMs; atMs += draw.exponential(3 * deadtimeMs)) {
    const kind = draw.pick(ofTheCable);
    faults.push({ atMs: roundMs(atMs), kind, ...faultKinds[kind].draw(draw, { setup, together: 0 }) });
  }
  const { theme: _, ...plain } = drawn;
  return { ...plain, setup, mute: [], faultsForMs: faultsForMs + beginMs, faults };
}

export interface CableOutcome {
  readonly faults: number;
  /** The violation, or an empty string. */
  readonly problem: string;
}

export function runCable({ seed, setup, boot, faultsForMs, ...plan }: Plan): CableOutcome {
  const overlaps = new Overlaps();
  const world = new World({ seed, setup, checkers: allCheckers(overlaps) });
  const faults = new Faults(world);
  world.addChecker(faults.observer);
  const first = world.machines.find(({ name }) => name === boot.first)!;
  first.powerOn();
  world.schedule(boot.secondMs * 1000, () => first.other.powerOn(), 0);
  faults.begin({ seed, setup, boot, faultsForMs, ...plan });
  world.runUntil(faultsForMs * 1000);
  const us = totalUs(overlaps.all(world));
  const takeovers = world.coverage.counts.get('start: unprotected, peer seen')!;
  const problem =
    world.violation !== undefined
      ? `${world.violation.checker}: ${world.violation.text}`
      : us > 0
        ? `something ran on both nodes for ${us / 1000} ms`
        : takeovers > 0
          ? `${takeovers} starts on the silence of a node that was alive`
          : '';
  return { faults: world.faultCounts.total, problem };
}

if (import.meta.url === pathToFileURL(argv[1] ?? '').href) {
  const [seeds = 1000, first = 1] = argv.slice(2).map(Number);
  let wrong = 0;
  let faults = 0;
  for (let seed = first; seed < first + seeds; seed++) {
    const { faults: struck, problem } = runCable(oneCablePlan(seed));
    faults += struck;
    if (problem === '') continue;
    wrong++;
    console.log(`seed ${seed}: ${problem}`);
  }
  console.log(`${seeds} seeds, ${faults} faults of the only heartbeat cable, ${wrong} wrong`);
  process.exitCode = wrong === 0 ? 0 : 1;
}
