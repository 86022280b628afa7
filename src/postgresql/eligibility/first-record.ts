/** The records that begin a history: the choice of the first primary, and an administrator's forced promotion. */
import type { CopyRecord } from './rules.ts';

/** A data directory. Positions are decimal numbers of bytes. */
export type Copy =
  | { readonly kind: 'empty' | 'unusable' }
  | {
      readonly kind: 'primary' | 'standby';
      readonly systemId: string;
      readonly timeline: number;
      readonly checkpoint: string;
      /** The end of a standby's WAL, once it has stopped changing. */
      readonly end?: string | undefined;
    };

export interface Candidate {
  readonly node: string;
  readonly copy: Copy;
  readonly record?: CopyRecord | undefined;
}

export const areDifferentDatabases = (one: Copy, other: Copy): boolean =>
  'systemId' in one && 'systemId' in other && one.systemId !== other.systemId;

/**
 * Returns the first record of a node, if it is clear which copy is current. The other copy yields first, durably and
 * with the term 0, so that outdated messages cannot make both nodes choose themselves.
 */
export function firstRecord(own: Candidate, peer: Candidate): CopyRecord | undefined {
  if (own.record !== undefined || areDifferentDatabases(own.copy, peer.copy)) return undefined;
  if (peer.record === undefined) return isContainedIn(own, peer) ? { term: 0, standing: 'replica' } : undefined;
  return peer.record.term === 0 && 'systemId' in own.copy ? { term: 1, standing: 'alone' } : undefined;
}

function isContainedIn({ node, copy }: Candidate, { node: peer, copy: other }: Candidate): boolean {
  if (!('systemId' in other)) return false;
  if (copy.kind !== 'standby') return copy.kind === 'empty';
  if (other.kind === 'primary')
    return copy.timeline <= other.timeline && BigInt(copy.checkpoint) <= BigInt(other.checkpoint);
  if (copy.timeline !== other.timeline || copy.end === undefined || other.end === undefined) return false;
  return copy.end === other.end ? node > peer : BigInt(copy.end) < BigInt(other.end);
}

/**
 * An absent peer is at most one term ahead, unless this node has lost its record or the peer was forced too. The time
 * covers those cases.
 */
export const forcedRecord = (knownTerms: readonly number[], nowSeconds: number): CopyRecord => ({
  term: Math.max(nowSeconds, ...knownTerms.map((term) => term + 2)),
  standing: 'alone',
});
