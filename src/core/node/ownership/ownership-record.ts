/**
 * The ownership record of a resource group on this node: its state, its owner, and the report versions that the peer
 * must acknowledge. The ownership gate, the report and split-brain resolution need nothing else of a group.
 * `GroupState` (groups/group-state.ts) extends the record.
 *
 * Each change of our report has a version, and the peer acknowledges versions. A field named `...AtVersion` holds the
 * version that first published a change, so the peer knows of the change once its acknowledgement reaches that number.
 *
 * Terms:
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - A report holds the group states that a node sends in every keepalive.
 * - An offer is a reported state that lets the peer start the group.
 * - The gate is the check that every start passes; it demands evidence that the peer does not run the group.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 */
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { Permit } from '../evidence.ts';
import { isMigrating, isOffered, type OwnershipState } from './ownership-state.ts';

export interface OwnershipRecord {
  readonly key: string;
  /**
   * The node that may start the group while both are in contact, according to this node. The other node needs an offer.
   */
  owner: NodeName;
  /** Whether the group may run on both nodes at once, so that there are no offers and no split brain. */
  isShared: boolean;
  /** The state that this node reports in every keepalive. Change it only with `changeOwnership`. */
  ownership: OwnershipState;
  /** The evidence on which the current start was permitted. */
  evidence: Permit | undefined;
  /**
   * Whether the group was taken over without fencing, and the peer has not yet acknowledged that start or reported the
   * group as stopped. Such a holder yields after a split brain.
   */
  takenUnfenced: boolean;
  /**
   * The report version that first showed the current start and `takenUnfenced`. Until the peer has acknowledged it, the
   * peer may not know that the group runs here.
   */
  heldAtVersion: number;
  /** The report version that first showed the current offer, or the current state of a migration to the peer. */
  offeredAtVersion: number;
  /**
   * The report version that ended the last offer or migration. Until the peer has acknowledged it, the peer may be
   * starting the group, so this node must not.
   */
  withdrawnAtVersion: number;
  /**
   * The administrator who confirmed that the group has stopped on the peer, although the peer last reported a failed
   * stop.
   */
  confirmedStoppedBy: string | undefined;
  /**
   * Whether the peer last reported a failed stop. This outlasts the peer's report, for S9 (a failed stop blocks every
   * start).
   */
  stopFailedAtPeer: boolean;
  /**
   * Whether the group was migrated to the peer, which has not reported the outcome yet. The peer's guardian may not
   * know of it. So the guardian's word that everything has stopped does not cover this group.
   */
  isSentToPeer?: boolean | undefined;
  /** The time at which a split brain over the group was found, until it is resolved. */
  disputedSinceUs: Microseconds | undefined;
}

/** The version of a change that has not been published yet. No acknowledgement can reach it. */
export const unpublished = Number.MAX_SAFE_INTEGER;

export function createOwnershipRecord(key: string, owner: NodeName): OwnershipRecord {
  return {
    key,
    owner,
    isShared: false,
    ownership: 'stopped',
    evidence: undefined,
    takenUnfenced: false,
    heldAtVersion: 0,
    offeredAtVersion: 0,
    withdrawnAtVersion: 0,
    confirmedStoppedBy: undefined,
    stopFailedAtPeer: false,
    isSentToPeer: undefined,
    disputedSinceUs: undefined,
  };
}

/**
 * Sets the ownership state. Every change goes through here, so that each offer and each withdrawal is marked
 * `unpublished`. The real version replaces that mark when the next report is sent.
 */
export function changeOwnership(record: OwnershipRecord, ownership: OwnershipState): void {
  const before = record.ownership;
  record.ownership = ownership;
  // What a probe finds is kept only after the peer has acknowledged that it may run here.
  if (ownership === 'unknown' && before === 'stopped') record.heldAtVersion = unpublished;
  if (isOffered(ownership) && !isOffered(before)) record.offeredAtVersion = unpublished;
  if (isOffered(before) && !isOffered(ownership)) record.withdrawnAtVersion = unpublished;
  // A migration begins only after the peer has acknowledged it, and the group starts here again only after the peer has
  // acknowledged its end.
  if (isMigrating(ownership) && ownership !== before) record.offeredAtVersion = unpublished;
  if (isMigrating(before) && !isMigrating(ownership)) record.withdrawnAtVersion = unpublished;
}
