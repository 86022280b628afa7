/**
 * The monotonic clock of one simulated machine. It starts at an arbitrary value at each boot and may run fast or slow
 * relative to the simulation's own time ("world time"). It counts whole microseconds and never goes back.
 */

interface Segment {
  /** The world time at which this rate began. */
  readonly fromUs: number;
  /** The reading of this clock at `fromUs`. */
  readonly readUs: number;
  /** The microseconds of this clock per microsecond of world time. */
  readonly rate: number;
}

/** The number of past rate changes that are kept, so that earlier readings can be computed. */
const segmentsMax = 16;

export class MachineClock {
  /** The periods of constant rate, newest first. */
  #segments: readonly Segment[] = [{ fromUs: 0, readUs: 0, rate: 1 }];

  /** Restarts the clock at a boot. */
  begin(worldUs: number, offsetUs: number): void {
    this.#segments = [{ fromUs: worldUs, readUs: worldUs + offsetUs, rate: this.#segments[0]!.rate }];
  }

  /** Sets the drift from now on, in parts per million. A positive value makes the clock fast. */
  drift(worldUs: number, ppm: number): void {
    const now: Segment = { fromUs: worldUs, readUs: this.read(worldUs), rate: 1 + ppm / 1e6 };
    this.#segments = [now, ...this.#segments.slice(0, segmentsMax - 1)];
  }

  read(worldUs: number): number {
    const { fromUs, readUs, rate } =
      this.#segments.find((segment) => segment.fromUs <= worldUs) ?? this.#segments.at(-1)!;
    return readUs + (rate === 1 ? worldUs - fromUs : Math.floor((worldUs - fromUs) * rate));
  }

  /** Returns the world time that passes while this clock advances by `us`. */
  worldUsFor(us: number): number {
    const { rate } = this.#segments[0]!;
    return rate === 1 ? us : Math.ceil(us / rate);
  }
}
