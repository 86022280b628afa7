/**
 * The messages that the configuration stores of the two nodes exchange.
 *
 * Each message is self-contained, so any of them may be lost, repeated or reordered. Nodes compare their histories with
 * `head`, transfer version files with `offer`, `part`, `ask` and `want`, and report results with `accepted`, `refused`
 * and `outcome`. wire.ts encodes the messages for the cluster links.
 *
 * A digest is a hash. `digest` identifies a version, whereas `file` is the hash of all the bytes of one transferred
 * file. Normally one node, the coordinator, creates the versions, and the other sends its commits to it as proposals.
 */

import type { Version } from './version.ts';
import type { Digest, PrecedenceFacts } from './version-file.ts';

/**
 * One version that a node knows. If the node committed it without its peer, `alone` has its precedence facts (fencing,
 * quorum, running resources), which decide the winner if both nodes committed during a partition.
 */
export interface ChainLink {
  readonly digest: Digest;
  readonly alone?: PrecedenceFacts;
}

/** A summary of a node's version history. */
export interface Head {
  /** The current version, or undefined if the node has no valid configuration. */
  readonly current: { readonly version: Version; readonly digest: Digest } | undefined;
  /** The current version and its known ancestors, newest first. */
  readonly chain: readonly ChainLink[];
  /**
   * The node's precedence facts since it was last in sync with its peer. They are always sent, in case the histories
   * turn out to have diverged.
   */
  readonly apart: PrecedenceFacts;
}

/**
 * The reason for sending a file: it is a new `version`, a `proposal` that the receiver should commit, or a `copy` that
 * the receiver asked for.
 */
export type Purpose = 'version' | 'proposal' | 'copy';

export type StoreMessage =
  // With `wantsAnswer`, the receiver replies with its own head.
  | { readonly kind: 'head'; readonly head: Head; readonly wantsAnswer: boolean }
  /**
   * Announces a file by digest and size. It includes the first part, which is the whole file for most configurations.
   */
  | {
      readonly kind: 'offer';
      readonly purpose: Purpose;
      readonly file: Digest;
      readonly bytes: number;
      /** The digest of the version in the file. */
      readonly digest: Digest;
      /** The receiver's current version, as far as the sender knows. */
      readonly base: Digest;
      /** The checksum of `data`, which is the first part. */
      readonly sum: string;
      readonly data: Uint8Array;
    }
  | {
      readonly kind: 'part';
      readonly file: Digest;
      readonly number: number;
      readonly sum: string;
      readonly data: Uint8Array;
    }
  /** Requests the parts `from` to `to` of an offered file, counted from 1. */
  | { readonly kind: 'ask'; readonly file: Digest; readonly from: number; readonly to: number }
  /** Asks the peer to offer the file of this version. */
  | { readonly kind: 'want'; readonly digest: Digest }
  /** The sender has this version on disk. */
  | { readonly kind: 'accepted'; readonly digest: Digest }
  /** The sender could not store this version. `code` is the problem code, and `reason` the file concerned, if any. */
  | { readonly kind: 'refused'; readonly digest: Digest; readonly code: string; readonly reason: string }
  /** The result of a proposed commit. `request` is the `file` digest under which the proposal was offered. */
  | { readonly kind: 'outcome'; readonly request: Digest; readonly outcome: Outcome };

export type Outcome =
  | { readonly ok: true; readonly version: Version; readonly digest: Digest }
  | { readonly ok: false; readonly code: string; readonly fields: Readonly<Record<string, string>> };
