/**
 * What the lease machine asks of a witness, and what the witness answers. Both back ends (etcd and qnetd) implement
 * these five requests. The machine sends a request only after the previous one has been answered or has timed out.
 */
import type { Problem } from '../base/result.ts';

/**
 * - `check` finds out whether the witness works, and takes no vote. It is sent by a node that must not compete.
 * - `claim` takes the vote unless the peer has it. A node that has the vote repeats this request to confirm it.
 * - `release` gives up this node's vote, and never the peer's. It is sent while the nodes are together, and by a node
 *   that abstains.
 * - `create` does the same, and first creates the pair's record if the witness keeps state and has none. It is sent only
 *   when the peer is known not to use a vote of the lost record.
 * - `seize` takes the vote even from the peer, where the witness allows that. An operator has confirmed that the peer
 *   is off, or the peer has ceded its vote.
 */
export type WitnessRequest = 'check' | 'claim' | 'release' | 'create' | 'seize';

/** Returns whether the request asks for the vote. All others only poll the witness, or give the vote up. */
export const asksForVote = (request: WitnessRequest): boolean => request === 'claim' || request === 'seize';

export const trialVotes = ['won', 'lost', 'open'] as const;
/** The outcome of a vote that permits nothing, and for which both nodes compete all the time. `open`: none yet. */
export type TrialVote = (typeof trialVotes)[number];

/** Identifies the record in etcd, or the qnetd server, from which an answer comes. Each source has a vote of its own. */
export interface VoteSource {
  readonly id: string;
  /** The ID that the same record had before. */
  readonly formerId?: string;
  /** Absent if the witness has no trial vote. */
  readonly trial?: TrialVote;
}

/**
 * `holder` is the node that has the vote after the request. `self` promises that the peer did not have the vote at some
 * moment between the request and the answer. A witness that keeps state promises more: the peer cannot claim it until
 * this node sends `release`, and no earlier request that is still on its way can change that. `unrecorded` means that
 * such a witness has no record of the pair, so nobody gets the vote.
 *
 * A witness without state sets `isUnbroken` with `self` if the previous answer was `self` too, and the peer cannot have
 * had the vote in between. After a new connection, it cannot know that.
 */
export type WitnessAnswer =
  | {
      readonly ok: true;
      readonly holder: 'self' | 'peer' | 'nobody' | 'unrecorded';
      readonly isUnbroken?: boolean;
      readonly source?: VoteSource;
      /** A client without credentials could take the vote. Only the status uses this. */
      readonly isOpen?: boolean;
    }
  | { readonly ok: false; readonly problem: Problem };
