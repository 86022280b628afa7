/**
 * Compares the version histories of the two nodes' configuration stores, and picks the winner if they have diverged.
 *
 * A node's head is the summary of its history that it sends to the peer. Its `chain` lists the versions that the node
 * knows: those in its ring (the files of the last 64 versions), their parents, and those that lost an earlier
 * divergence (`settled.lost`). If one node knows the other's current version, the other is only behind. If neither
 * does, both have committed during a partition, and divergence.ts keeps the version that `decideWinner` picks.
 *
 * The winner follows from precedence facts, which describe a node's time without its peer. `alone` has them as of a
 * commit made in that time, and a head's `apart` has them for the whole time since the nodes were last in sync.
 */

import { entriesOf, isRingFile, type StoredFiles } from './file-layout.ts';
import type { ChainLink, Head } from './messages.ts';
import type { StoreState } from './state.ts';
import type { Digest, PrecedenceFacts, Settlement, VersionEntry } from './version-file.ts';

/** The position of this node's history relative to the peer's. `apart` means that the histories have diverged. */
export type Relation = 'same' | 'ahead' | 'behind' | 'apart';

/** The maximum number of versions in a head. Each of the 64 files in the ring contributes at most three. */
export const chainMax = 192;

export function headOf(state: StoreState): Head {
  const { current } = state;
  return {
    current: current === undefined ? undefined : { version: current.entry.version, digest: current.entry.digest },
    chain: current === undefined ? [] : chainOf(state.files, current.entry),
    // Unlike the relation `apart`, this field does not mean a divergence. It carries the facts in case there is one.
    apart: state.precedenceSinceSync,
  };
}

export function relationTo(state: StoreState, head: Head): Relation {
  const own = headOf(state);
  const ownSide = own.current?.digest;
  const peerSide = head.current?.digest;
  if (ownSide === peerSide) return 'same';
  if (peerSide === undefined || hasInChain(own, peerSide)) return 'ahead';
  if (ownSide === undefined || hasInChain(head, ownSide)) return 'behind';
  return 'apart';
}

export function hasInChain(head: Head, digest: Digest): boolean {
  return head.chain.some((link) => link.digest === digest);
}

/** Lists the known versions, beginning with the current one and going back in time. */
function chainOf(files: StoredFiles, current: VersionEntry): readonly ChainLink[] {
  const links = new Map<Digest, ChainLink>();
  const add = (digest: Digest, alone?: PrecedenceFacts): void => {
    // A version may first be added as a parent, without facts, and then again with its own. It keeps its position.
    if (digest !== '' && links.get(digest)?.alone === undefined)
      links.set(digest, alone === undefined ? { digest } : { digest, alone });
  };
  const entries = [current, ...entriesOf(files, isRingFile)];
  for (const { digest, parent, alone } of entries) {
    add(digest, alone);
    add(parent);
  }
  // `precedenceSince` stops at the first version that both sides know, and the peer knows its own version that lost.
  // So losers come last. Otherwise they would hide this side's facts while the peer does not yet have the settlement.
  for (const { settled } of entries) if (settled !== undefined) add(settled.lost);
  return [...links.values()].slice(0, chainMax);
}

export interface Decision {
  readonly winner: 'own' | 'peer';
  readonly reason: Settlement['reason'];
}

/**
 * Picks the side whose configuration survives. The criteria, in order: it fenced the other node, it had quorum, it ran
 * more resources (`held`), it is the coordinator, Pacemaker's DC (`leads`). The number of commits does not count,
 * because a script on an isolated node can make any number.
 */
export function decideWinner(state: StoreState, peer: Head): Decision {
  const own = headOf(state);
  const ownSide = precedenceSince(own, peer);
  const peerSide = precedenceSince(peer, own);
  if (ownSide.fenced !== peerSide.fenced) return { winner: ownSide.fenced ? 'own' : 'peer', reason: 'fenced' };
  if (ownSide.quorum !== peerSide.quorum) return { winner: ownSide.quorum ? 'own' : 'peer', reason: 'quorum' };
  if (ownSide.held !== peerSide.held) return { winner: ownSide.held > peerSide.held ? 'own' : 'peer', reason: 'held' };
  return { winner: state.peer.isLocalCoordinator ? 'own' : 'peer', reason: 'leads' };
}

/**
 * Merges the precedence facts of one side since the last version that both sides know. Earlier facts were settled with
 * that version.
 */
function precedenceSince(side: Head, other: Head): PrecedenceFacts {
  const common = side.chain.findIndex(({ digest }) => hasInChain(other, digest));
  return side.chain
    .slice(0, common < 0 ? side.chain.length : common)
    .reduce((sum, { alone }) => (alone === undefined ? sum : mergePrecedence(sum, alone)), side.apart);
}

export function mergePrecedence(left: PrecedenceFacts, right: PrecedenceFacts): PrecedenceFacts {
  return {
    fenced: left.fenced || right.fenced,
    quorum: left.quorum || right.quorum,
    held: Math.max(left.held, right.held),
  };
}

/** Returns the settlement that a node learns of when it goes from the version `from` to this one. */
export function settlementSince({ settled, settledEarlier }: VersionEntry, from: Digest): Settlement | undefined {
  return settled ?? ([settledEarlier?.winner, settledEarlier?.lost].includes(from) ? settledEarlier : undefined);
}

/** The peer is sent only the newest version, so that must carry a settlement until the peer is known to be past it. */
export function inheritedSettlement({ current, lastAtPeer }: StoreState): Pick<VersionEntry, 'settledEarlier'> {
  const settled = current?.entry.settled ?? current?.entry.settledEarlier;
  return settled && ['', settled.winner, settled.lost].includes(lastAtPeer) ? { settledEarlier: settled } : {};
}
