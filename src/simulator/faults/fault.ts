/**
 * Defines the faults that the simulator injects, such as a cut link or a killed daemon.
 *
 * A fault is plain data: its time, kind, target and duration. A run gets a list of faults that is drawn from a seed or
 * written by hand, and removing one fault leaves the others unchanged, so a failing run can be reduced to the few
 * faults that cause the failure. Each kind of fault is a `FaultKind` in the table in `kinds.ts`.
 */
import type { Phase } from '../phase.ts';
import type { Draw } from '../world/draw.ts';
import { nodeNames, type Setup } from '../world/setup.ts';
import type { World } from '../world/world.ts';

export interface When {
  /** The time since the beginning of the run. */
  readonly atMs: number;
  /** If this is set, the fault waits from `atMs` until the pair is in this phase, such as a handover. */
  readonly when?: Phase;
}

export interface Fault extends When {
  readonly kind: string;
  /** The time until the fault is repaired. It is absent for an instantaneous fault. */
  readonly forMs?: number;
}

/** Repairs a fault. It must be harmless if the fault has already been repaired. */
export type Repair = () => void;

/**
 * One kind of fault. `Drawn` holds the random parameters of one fault, as plain JSON. The functions are declared as
 * methods so that one table can hold all kinds.
 */
export interface FaultKind<Drawn extends object = object> {
  /** The weight of this kind when faults are drawn. */
  readonly share: number;
  /** Returns whether the fault applies to a pair with this setup. */
  readonly applies?: (setup: Setup) => boolean;
  /** Picks the parameters of one fault. `Draw` is a seeded source of random numbers. */
  draw(draw: Draw, pair: Pair): Drawn;
  /** Injects the fault and returns its repair, or `missed` if it has no target at this moment. */
  inject(world: World, drawn: Drawn): Repair | 'missed' | undefined;
}

/** The input for drawing a fault. */
export interface Pair {
  readonly setup: Setup;
  /** The probability that a node fault hits both nodes at once. */
  readonly together: number;
}

/**
 * Draws a duration between `low` and `high` deadtimes, because the result of a fault depends on whether it outlasts the
 * deadtime.
 */
export function deadtimes(draw: Draw, { setup }: Pair, low: number, high: number): number {
  return roundMs(draw.logUniform(low, high) * setup.deadtimeMs);
}

/** Rounds to whole microseconds, the unit of simulated time. */
export function roundMs(ms: number): number {
  return Math.round(ms * 1000) / 1000;
}

export const toUs = (ms: number): number => Math.round(ms * 1000);

/** Draws one node, or sometimes both, in the order in which the fault hits them. */
export function drawNodes(draw: Draw, { together }: Pair): string[] {
  return draw.chance(together) ? draw.shuffled(nodeNames) : [draw.pick(nodeNames)];
}
