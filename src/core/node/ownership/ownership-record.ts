/**
 * What may run on one node at a time, whoever manages it: a group of haresources, a thing that crm mode starts on one node
 * only. Ownership asks for nothing else of it: the gate, offers, marks, splits and the report work on holdings.
 */
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { StartEvidence } from '../evidence.ts';
import { isMigrating, isOffered, type OwnershipState } from './ownership-state.ts';

export interface OwnershipRecord {
  readonly key: string;
  /** Who may start it while both nodes are in contact, by what this node goes by; the other one needs an offer. */
  owner: NodeName;
  /** It may run on both nodes at once: the peer needs no offer, and there is nothing to settle between the two. */
  isShared: boolean;
  /** What this node says of it, with every keepalive. */
  ownership: OwnershipState;
  /** What the present start rests on. */
  evidence: StartEvidence | undefined;
  /** Taken on the peer's silence, and not yet agreed about. */
  takenUnfenced: boolean;
  /** Report version that first told the peer of the present start and its mark. */
  heldAtVersion: number;
  offeredAtVersion: number;
  withdrawnAtVersion: number;
  /** Who has said that the peer does not run it any more, although its last word was "stop failed". */
  confirmedStoppedBy: string | undefined;
  /** The peer's last word on it was that its stop failed there: remembered when its report is forgotten (S9). */
  stopFailedAtPeer: boolean;
  /** It was sent to the peer while it ran, and the peer has not said since what became of it there: its guardian does not know. */
  isSentToPeer?: boolean | undefined;
  /** A split with the peer over it is being settled since. */
  disputedSinceUs: Microseconds | undefined;
}

/** Version of a change that has not been published yet: nothing can have acknowledged it. */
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

/** Whoever changes the letter says it here, so that an offer and its withdrawal are never missed (rule 3 of the gate). */
export function changeOwnership(record: OwnershipRecord, ownership: OwnershipState): void {
  const before = record.ownership;
  record.ownership = ownership;
  if (isOffered(ownership) && !isOffered(before)) record.offeredAtVersion = unpublished;
  if (isOffered(before) && !isOffered(ownership)) record.withdrawnAtVersion = unpublished;
  // Nothing sets out before the peer has read it, and nothing is started here again before it knows that this is over.
  if (isMigrating(ownership) && ownership !== before) record.offeredAtVersion = unpublished;
  if (isMigrating(before) && !isMigrating(ownership)) record.withdrawnAtVersion = unpublished;
}
