/**
 * Interrupts one commit at each of its disk steps in turn, with a power failure or the death of the process.
 *
 * The node then restarts, and the checker examines the result. Only the outcome of a power failure is random.
 */
import { commitOn, endFaults, type RoundResult, startBoth } from './round.ts';
import { World } from './world.ts';

export interface StepPlan {
  readonly seed: number;
  /** The indexes, 0 or 1, of the node that requests the commit, the one that is interrupted, and the coordinator. */
  readonly asked: number;
  readonly cut: number;
  readonly coordinator: number;
  /** The point of interruption, counted from the commit. Each step has one point before it and one in its middle. */
  readonly steps: number;
  readonly how: (typeof hows)[number];
}

export interface StepResult extends RoundResult {
  /** Whether that point was reached. */
  readonly wasCut: boolean;
}

const secondUs = 1_000_000;

export function cutAtStep({ seed, asked, cut, coordinator, steps, how }: StepPlan): StepResult {
  const world = new World(seed);
  world.coordinator = coordinator;
  startBoth(world);
  world.runUntil(3 * secondUs);
  commitOn(world, world.nodes[coordinator]!, 'token-first', world.draw);
  world.runUntil(6 * secondUs);
  const victim = world.nodes[cut]!;
  victim.cut = { steps, how: how === 'power' ? 'power' : 'kill' };
  commitOn(world, world.nodes[asked]!, 'token-second', world.draw);
  for (let at = 0; at < 100 && victim.cut !== undefined; at++) world.runUntil(world.nowUs + 10_000);
  const wasCut = victim.cut === undefined;
  // A start first syncs the existing files, and then repairs them.
  victim.cut =
    wasCut && how === 'kill, then power at the next start' ? { steps: 1 + (seed % 4), how: 'power' } : undefined;
  world.runUntil(world.nowUs + 6 * secondUs);
  victim.cut = undefined;
  if (wasCut && how === 'kill, then power') {
    victim.losePower();
    victim.powerOn();
    world.runUntil(world.nowUs + 6 * secondUs);
  }
  endFaults(world);
  world.runUntil(world.nowUs + 100 * secondUs);
  if (world.checker.objections.length === 0) world.checker.ended();
  return { seed, objections: world.checker.objections, counts: world.counts, wasCut };
}

export const hows = ['power', 'kill', 'kill, then power', 'kill, then power at the next start'] as const;

/**
 * Runs every step on both nodes, for a commit on either node, with `seeds` power-failure outcomes each. It stops when
 * the callback returns true.
 */
export function everyStep(seeds: number, onResult: (result: StepResult, plan: StepPlan) => boolean): void {
  for (const [asked, cut] of [
    [0, 0],
    [0, 1],
    [1, 0],
    [1, 1],
  ] as const) {
    for (const how of hows) {
      for (let steps = 1, isReached = true; isReached; steps++) {
        isReached = false;
        for (let seed = 1; seed <= seeds; seed++) {
          const plan = { seed, asked, cut, coordinator: 0, steps, how };
          const result = cutAtStep(plan);
          if (onResult(result, plan)) return;
          isReached ||= result.wasCut;
        }
      }
    }
  }
}
