/** Decides which copy of a volume may be promoted, and when a node may connect (docs/reference/volume.md). */
import { type DrbdState, isConnected, isDiskless, isPrimary } from './drbd-state.ts';

/** The scheduler reads `outdated` as -INFINITY. The peer's agent reads it as the end of this copy's claim. */
export const scores = { primary: 2000, replica: 1000, disklessPrimary: 1, outdated: -1_000_000 } as const;

/** drbdadm kills a handler after ten minutes, and DRBD starts one only when a connection ends. */
export const handlerRepeatMs: number = 60_000;

/** The peer's copy cannot be promoted, and DRBD's metadata says so even after a power cut. */
export const isAlone = ({ disk, peerDisk }: DrbdState): boolean =>
  disk === 'UpToDate' && (peerDisk === 'Outdated' || peerDisk === 'Inconsistent');

export const holdsWrites = (state: DrbdState): boolean =>
  isPrimary(state) && state.disk === 'UpToDate' && state.peerDisk === 'DUnknown';

export const isGrantDue = (state: DrbdState): boolean => state.disk === 'UpToDate' && isConnected(state);

/**
 * A primary continues without its peer only after it has outdated that copy, or after the peer's instance or incarnation
 * has ended. Both end a grant, so a copy with a grant has every acknowledged write.
 */
export const hasEveryWrite = (state: DrbdState, hasGrant: boolean): boolean =>
  isAlone(state) || isGrantDue(state) || (state.disk === 'UpToDate' && hasGrant);

export const canBeForced = ({ disk }: DrbdState): boolean => ['UpToDate', 'Consistent', 'Outdated'].includes(disk);

export function promotionScore(state: DrbdState, mayBePromoted: boolean): string {
  if (isPrimary(state) && state.disk === 'UpToDate') return String(scores.primary);
  // It serves from the peer's disk until the peer takes over.
  if (isPrimary(state) && isConnected(state)) return String(scores.disklessPrimary);
  if (mayBePromoted) return String(scores.replica);
  return state.disk === 'Outdated' ? String(scores.outdated) : '-INFINITY';
}

/** `peerScore` is the promotion score of a peer that is online. */
export function repairFor(state: DrbdState, peerScore: number): 'connect' | 'disconnect' | 'outdate' | undefined {
  // The peer was forced, or this node was. This copy must not replace the one that serves.
  if (!isPrimary(state) && !isConnected(state) && isAlone(state) && peerScore === scores.primary) return 'outdate';
  // DRBD declares even an outdated copy current when it connects to a peer that has no better one.
  const mayConnect = canBeForced(state) || (state.disk === 'Inconsistent' && peerScore >= scores.replica);
  if (state.connection === 'StandAlone') return mayConnect ? 'connect' : undefined;
  // The disconnection of a diskless secondary lets the primary record that it is alone.
  if (isConnected(state)) return isDiskless(state.disk) && !isPrimary(state) ? 'disconnect' : undefined;
  return mayConnect || state.connection !== 'WFConnection' ? undefined : 'disconnect';
}
