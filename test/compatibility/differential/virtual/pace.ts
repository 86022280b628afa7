/** How long agents and planners take on the virtual pair. Other timings make other sides win the races of a story. */
import { createRandom, randomBetween } from '../../../../src/core/base/random.ts';

/** Returns the time that something takes in this run, given its usual time. */
export type Vary = (usualMs: number) => number;

/** Seed 0 keeps the usual times. Any other draws each of them, up to five times as long. */
export function paceOf(seed: number): Vary {
  const random = createRandom(seed);
  return (usualMs) => (seed === 0 ? usualMs : randomBetween(random, 1, 5 * usualMs));
}
