/**
 * Simulation plans in which a partition without fencing ends while one daemon stalls for a few keepalives. Independent
 * random faults almost never coincide in that second, so these plans place them there.
 */
import { createSplitBrainChecker } from '../../../src/simulator/checkers/split-brain.ts';
import type { Fault } from '../../../src/simulator/faults/fault.ts';
import { pathsOver } from '../../../src/simulator/faults/network.ts';
import type { Plan } from '../../../src/simulator/plan.ts';
import { Draw } from '../../../src/simulator/world/draw.ts';
import { nodeNames } from '../../../src/simulator/world/setup.ts';
import type { ModeRuns } from './modes.ts';
import type { Outcome } from './run-seed.ts';

const keepaliveMs = 500;
const deadtimeMs = 5000;
const splitMs = 15_000;
const everyMs = 40_000;
const splits = 4;

export function runHeals(lives: ModeRuns, seed: number): Outcome {
  return lives.run(healsPlan(lives.plan(seed)), { moreCheckers: [createSplitBrainChecker(true)] });
}

function healsPlan({ theme: _, ...drawn }: Plan): Plan {
  const setup = {
    ...drawn.setup,
    ...{ keepaliveMs, deadtimeMs, warntimeMs: 2 * keepaliveMs, initdeadMs: 2 * deadtimeMs, guardianMarginMs: 750 },
    deadpingMs: deadtimeMs,
    fencing: undefined,
    versions: ['present', 'present'] as const,
  };
  const draw = new Draw(drawn.seed, 'heals');
  const links = [...setup.links.keys()];
  const faults = Array.from({ length: splits }, (_, at) => drawSplit(draw, links, (at + 1) * everyMs)).flat();
  return { ...drawn, setup, boot: { ...drawn.boot, secondMs: 0 }, faults, faultsForMs: (splits + 1) * everyMs };
}

/** One direction returns up to a keepalive and a half before the other. */
function drawSplit(draw: Draw, links: readonly number[], atMs: number): Fault[] {
  const [first, second] = draw.shuffled(nodeNames);
  const laterMs = draw.between(0, 1.5 * keepaliveMs);
  const stallsAtMs = atMs + splitMs + draw.between(-keepaliveMs, 2 * keepaliveMs);
  const stall = { nodes: [draw.pick(nodeNames)], forMs: draw.between(2, 6) * keepaliveMs, order: draw.uint32() };
  const cut = (from: string | undefined, forMs: number) => ({ paths: pathsOver(links, [from ?? '']), forMs });
  return [
    { kind: 'oneWay', atMs, ...cut(first, splitMs) },
    { kind: 'oneWay', atMs, ...cut(second, splitMs + laterMs) },
    { kind: 'daemonStop', atMs: stallsAtMs, ...stall },
  ];
}
