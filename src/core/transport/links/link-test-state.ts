/**
 * The state of `pairbeat link-test` on both nodes: the probes that this node has sent on each link with their replies,
 * and the probes that it has received from the peer. link-test.ts updates it and computes loss and round-trip times
 * from it.
 */
import type { LinkId, Microseconds } from '../../base/types.ts';

export interface LinkTest {
  readonly id: string;
  readonly beganUs: Microseconds;
  /** No probe is sent at or after this time. */
  readonly untilUs: Microseconds;
  /** The peer's last sequence number when the test began. Every later message should arrive on every link. */
  readonly sequenceAtStart: number;
  /** The number of the peer daemon's run when the test began. If it restarts, `sequenceAtStart` no longer applies. */
  readonly peerGeneration: number;
  readonly links: ReadonlyMap<LinkId, ProbedLink>;
}

export interface ProbedLink {
  nextProbeUs: Microseconds;
  /** The send time of each probe, indexed by its number. */
  readonly sentUs: Microseconds[];
  readonly roundTripsUs: number[];
  /** The numbers of the answered probes, so that a duplicate reply counts once. */
  readonly answered: Set<number>;
  /** The number of probes that the peer reports as received. */
  reached: number | undefined;
  /** The number of the peer's ordinary messages, such as keepalives, that arrived on this link during the test. */
  heard: number;
  readonly sizes: SizeProbes;
}

/** Probes that are padded to various sizes, to find the largest packet that the link carries. */
export interface SizeProbes {
  /** The size of each padded probe, indexed by its number. */
  readonly sent: number[];
  /** The largest size that got a reply, in bytes. */
  largestAnswered: number;
}

/** The probes received in the peer's current test. */
export interface ProbeCount {
  readonly id: string;
  /** The count and the highest probe number, by the peer's name of each link. */
  readonly links: Map<string, { got: number; last: number }>;
}
