/**
 * The types of the fencing report, which each node sends in its keepalives (`pbprot`): whether it requires fencing, and
 * whether its devices work. pair-rule.ts encodes and decodes it, and the status uses it to judge the protection of the
 * pair.
 */
import type { Microseconds } from '../../base/types.ts';

/**
 * `unconfigured`: there are no fence devices. `none`: there are, but none with which this node can fence its peer.
 * `unasked`: not probed yet. `lied`: disabled, because it has reported the running peer as off.
 */
export const abilities = ['works', 'unasked', 'failing', 'lied', 'none', 'unconfigured'] as const;

export type FencingAbility = (typeof abilities)[number];

/** A node's report on its own fencing. */
export interface FencingReport {
  /** If true, the node takes nothing over without a confirmation that its peer is off. */
  readonly needsProof: boolean;
  readonly ability: FencingAbility;
  /** The device that `ability` refers to, or empty. */
  readonly device: string;
  /** When that device last replied, or 0. */
  readonly repliedUs: Microseconds;
}

/** The peer's report. `untold`: the peer runs Heartbeat 3 or a release that sends none. */
export type PeerFencingReport = FencingReport | { readonly ability: 'untold' };

/**
 * The content of fencing-rule.json. It keeps the requirement to fence (`needsProof`) across a reboot, so that removing
 * the devices while the peer is silent does not permit a takeover.
 */
export interface FencingRule {
  readonly needsProof: boolean;
  /** The devices that are disabled after a false confirmation, until a cleanup. */
  readonly liars: readonly string[];
  /** The devices that are not used until they report the peer as on. */
  readonly doubted?: readonly string[];
  /** With a witness: the end of a lease that nothing enforces is no proof. */
  readonly needsEnforcement?: boolean;
}
