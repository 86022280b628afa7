/**
 * What the lease machine (step.ts) tells the node machine, which decides on fencing and resources. The view has no
 * timestamps, so it changes only when a decision may change. Journals record it, so its names must stay.
 */
import type { Enforcement } from '../config/runtime/lease-timing.ts';

export const takeoverAbilities = [
  ...['watchdog', 'lifetime', 'none'],
  ...['unbound', 'ceded', 'unasked', 'unreachable', 'outvoted', 'unrecorded', 'weakened', 'unconfirmed'],
] as const;

/**
 * Whether a node could take over if its peer failed now. If it could, this names the peer's enforcement. Otherwise:
 * - `unbound`: the nodes have not agreed on a witness.
 * - `ceded`: the node has ceded its vote to the peer.
 * - `unasked`, `unreachable`: the witness has not answered yet, or does not answer.
 * - `outvoted`: the peer has the vote.
 * - `unrecorded`: the witness has no record of the pair.
 * - `weakened`: the node does not ask for the vote, because it lacks the watchdog on which the peer may rely.
 * - `unconfirmed`: the server that answers is not known to be the one that the peer uses.
 */
export type TakeoverAbility = (typeof takeoverAbilities)[number];

/** Why a node would start nothing even with the vote. src/messages/witness.ts explains each reason. */
export type ObstacleReason =
  'membership' | 'configuration' | 'carrier' | 'enforcement' | 'maintenance' | 'placement' | 'failures';

/** The node machine has no view while the node is not bound to a lease. */
export interface LeaseView {
  /** Without a valid lease, the node starts nothing. When the lease ends, it releases everything. */
  readonly isValid: boolean;
  /** This node has the witness's vote, or the peer's. It may fence the peer, and the peer may not fence it. */
  readonly hasVote: boolean;
  /** Set once the peer's lease has ended and this enforcement has had its time. The peer cannot get another lease. */
  readonly peerEndedBy?: Enforcement['kind'];
  /** If this node left now, the peer would depend on the witness. A leaving node waits a moment while this is set. */
  readonly canCede: boolean;
  /**
   * Set while the peer could take over as soon as the address lifetimes have ended, so that no service may start here.
   * It is `overdue` if a configured service has waited for longer than a lease.
   */
  readonly onlyAddresses?: 'promised' | 'overdue';
  /** Set while this node leaves the vote to its peer (abstention.ts). */
  readonly abstains?: ObstacleReason;
  readonly ability: TakeoverAbility;
  readonly peerAbility: TakeoverAbility;
}

/**
 * How far the pair has fallen back on its fence devices (fallback.ts).
 * - `pending`: it will, unless the witness returns within seconds.
 * - `changing`: one node may be bound while the other is free.
 * - `active`: this node is free, and so is a peer that it hears.
 * - `deferring`: it is free and alone, and the witness names the peer as the last survivor or has not been asked yet.
 */
export type FallbackStage = 'pending' | 'changing' | 'active' | 'deferring';

export const reliesOnDevices = (stage: FallbackStage | undefined): boolean =>
  stage === 'active' || stage === 'deferring';
