/** What the two nodes tell each other of their fencing, and the rule that follows for both (pair-rule.ts). */
import type { Microseconds } from '../../base/types.ts';

/** `unconfigured`: ha.cf names no fence device at all; `none`: it does, but none with which this node reaches its peer. */
export const abilities = ['works', 'unasked', 'failing', 'lied', 'none', 'unconfigured'] as const;

export type FencingAbility = (typeof abilities)[number];

/** What a node says of its own fencing. */
export interface FencingReport {
  /** Silence alone permits it nothing. */
  readonly needsProof: boolean;
  readonly ability: FencingAbility;
  /** The device that `ability` is about; empty where there is none. */
  readonly device: string;
  /** When that last answered; 0: never. */
  readonly saidUs: Microseconds;
}

/** The peer's, or that it is of a version (or a real Heartbeat) that does not tell. */
export type PeerFencingReport = FencingReport | { readonly ability: 'untold' };

/** What outlives the daemon, and a reboot. */
export interface FencingRule {
  readonly needsProof: boolean;
  /** Devices that have confirmed what was not true, until somebody has mended them. */
  readonly liars: readonly string[];
}
