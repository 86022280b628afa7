/**
 * The part of the lease machine's state that survives the daemon, in `lease.json`. A node announces a promise only
 * after it is on disk, so that a restart cannot break it.
 */
import type { Microseconds } from '../base/types.ts';
import type { Reliance } from './host-lease.ts';
import type { SourceChoice } from './source-statement.ts';
import type { LeaseTerms } from './terms.ts';

export const leaseFile = 'lease.json';

export interface LeaseRecord {
  /**
   * Present while this node is bound: it runs resources only under a lease, because the peer may rely on that. The
   * values are those that the peer is known to have stored. `witness` is empty if that is in doubt. Release 1.0.0
   * wrote no `reliedOn`.
   */
  readonly bound?: { readonly witness: string; readonly deadtimeMs: number; readonly reliedOn?: Reliance };
  /** The terms that the peer last announced. Without them, no vote permits a takeover. */
  readonly peerTerms?: LeaseTerms;
  /** The longest that a lease which this node has granted, and its enforcement, can still last. */
  readonly promiseMs: number;
  /** This node has ceded its vote. It neither asks the witness nor takes over until the peer has returned the vote. */
  readonly hasCeded: boolean;
  /** The peer has ceded its vote to this node. A new daemon uses it only after a quick restart. */
  readonly holdsCession: boolean;
  /** The generation of the peer that has ceded it. A new daemon that knows a later one does not use the vote. */
  readonly cededBy?: number | undefined;
  /** Since when the daemon that wrote this has been the survivor (survivor.ts). It applies to one boot only. */
  readonly survivorSinceUs?: Microseconds;
  /** A request that takes the witness's vote from the peer may be on its way, so a ceded vote must not be returned. */
  readonly isSeizing?: boolean;
  /** The unmanaged groups that may outlive the lease. They keep running while no daemon and no agent host does. */
  readonly exemptGroups?: readonly string[];
  /** The source of this node's votes (source.ts). Absent if the peer's release compares none, and then any counts. */
  readonly source?: SourceChoice;
  /** The ID of the witness, while this node announces no terms because the pair relies on its devices (fallback.ts). */
  readonly awayWitness?: string;
}

export const emptyRecord: LeaseRecord = { promiseMs: 0, hasCeded: false, holdsCession: false };

export function isSameRecord(left: LeaseRecord, right: LeaseRecord): boolean {
  return left === right || recordText(left) === recordText(right);
}

export function recordText({
  bound,
  peerTerms,
  promiseMs,
  hasCeded,
  holdsCession,
  cededBy,
  exemptGroups,
  source,
  survivorSinceUs,
  isSeizing,
  awayWitness,
}: LeaseRecord): string {
  return JSON.stringify({
    bound,
    peerTerms,
    promiseMs,
    hasCeded,
    holdsCession,
    cededBy,
    exemptGroups,
    source,
    survivorSinceUs,
    isSeizing,
    awayWitness,
  });
}
