/**
 * The seeded random numbers of a simulation. Each part of the simulated world has its own stream, derived from the seed
 * and a name, so that removing one fault from a run does not change the other draws. Changing the name of a stream
 * changes the run of every seed.
 */
import { createRandom, nextUint32, type RandomState } from '../../core/base/random.ts';

export class Draw {
  readonly #state: RandomState;
  /** Fixed values that are returned before the stream is used. */
  #given: readonly number[] = [];

  constructor(seed: number, stream: string) {
    // Hash the name into the seed, with the FNV-1a prime.
    let mixed = seed | 0;
    for (let index = 0; index < stream.length; index++) mixed = Math.imul(mixed ^ stream.charCodeAt(index), 0x01000193);
    this.#state = createRandom(mixed);
  }

  /**
   * Creates a source that returns these 32-bit values first, and then a fixed stream. With it, a plan can dictate the
   * exact order in which a suspended machine handles its backlog.
   */
  static ofValues(values: readonly number[]): Draw {
    const draw = new Draw(1, 'given');
    draw.#given = values;
    return draw;
  }

  /** Returns a number in [0, 1). */
  fraction(): number {
    return this.uint32() / 4294967296;
  }

  chance(probability: number): boolean {
    return probability > 0 && this.fraction() < probability;
  }

  /** Returns an integer in [low, high]. */
  between(low: number, high: number): number {
    return low + Math.floor(this.fraction() * (high - low + 1));
  }

  /** Returns a number between `low` and `high` such that every order of magnitude is equally likely. */
  logUniform(low: number, high: number): number {
    return low * (high / low) ** this.fraction();
  }

  /** Returns the waiting time of a Poisson process with this mean. */
  exponential(mean: number): number {
    return -Math.log(1 - this.fraction()) * mean;
  }

  pick<Item>(items: readonly Item[]): Item {
    return items[Math.floor(this.fraction() * items.length)]!;
  }

  shuffled<Item>(items: readonly Item[]): Item[] {
    const result = [...items];
    for (let last = result.length - 1; last > 0; last--) {
      const other = this.between(0, last);
      [result[last], result[other]] = [result[other]!, result[last]!];
    }
    return result;
  }

  uint32(): number {
    const [first, ...rest] = this.#given;
    if (first === undefined) return nextUint32(this.#state);
    this.#given = rest;
    return first;
  }
}
