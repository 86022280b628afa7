/** A test of the links, as plain data (link-test.ts). */
import type { LinkId, Microseconds } from '../../base/types.ts';

export interface LinkTest {
  readonly id: string;
  readonly beganUs: Microseconds;
  /** The last probe leaves before this. */
  readonly untilUs: Microseconds;
  /** The peer's last number when the test began: what comes after it should come on every link. */
  readonly sequenceAtStart: number;
  readonly peerGeneration: number;
  readonly links: ReadonlyMap<LinkId, ProbedLink>;
}

export interface ProbedLink {
  nextProbeUs: Microseconds;
  /** When each probe left; its number is the place. */
  readonly sentUs: Microseconds[];
  readonly roundTripsUs: number[];
  /** Numbers answered, so that a repeated answer counts once. */
  readonly answered: Set<number>;
  /** How many arrived at the peer, as it said last. */
  reached: number | undefined;
  heard: number;
  readonly sizes: SizeProbes;
}

export interface SizeProbes {
  /** The size of each padded probe; its number is the place. */
  readonly sent: number[];
  largestAnswered: number;
}

/** What has arrived of the peer's present test. */
export interface ProbeCount {
  readonly id: string;
  /** By the peer's names of the links: how many, and the highest number. */
  readonly links: Map<string, { got: number; last: number }>;
}
