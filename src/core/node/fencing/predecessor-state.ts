/**
 * The types of peer-contact.json, a record about the peer that a daemon leaves for the next daemon of the same boot.
 * predecessor.ts uses it to decide whether a restarted daemon may fence a peer that it has not heard itself.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 */
import type { Microseconds } from '../../base/types.ts';

interface PeerIncarnation {
  /** The start time of the daemon that wrote the record. It distinguishes the record from one of an earlier daemon. */
  readonly writerUs: Microseconds;
  readonly generation: number;
  readonly deadtimeMs: number;
  /** What the peer last announced of its `sbd` daemon. */
  readonly sbd?: string;
}

/** A peer that the daemon would fence. There is no such record of a peer that has left, or that was never heard. */
export type PeerContact =
  /** The peer is up, or is confirmed to be off. */
  | ({ readonly kind: 'known' } & PeerIncarnation)
  /** The peer is silent and not fenced yet. `atUs` is the time of the daemon's last fencing activity. */
  | ({ readonly kind: 'lost'; readonly atUs: Microseconds } & PeerIncarnation);

/** A peer that shut down cleanly at `atUs`, and left nothing running. The file holds this instead of a contact. */
export interface Departure extends Pick<PeerIncarnation, 'writerUs' | 'generation'> {
  readonly atUs: Microseconds;
}

/**
 * How the previous daemon ended. `restart` is `heartbeat -R`; `stop` is a graceful stop, also as part of `systemctl
 * restart`. `aliveUs` is a time at which it still ran; see `recordsAlive` in predecessor.ts.
 */
export type DaemonEnd =
  | { readonly kind: 'crash'; readonly aliveUs?: Microseconds }
  | { readonly kind: 'stop' | 'restart'; readonly atUs: Microseconds };

/** When the previous daemon began, and how it ended. */
export interface Predecessor {
  readonly beganUs: Microseconds;
  readonly end: DaemonEnd;
  /** When the process of the present daemon began. On a busy machine that is long before it joins. */
  readonly followedUs: Microseconds;
}

export const peerContactFile = 'peer-contact.json';
export const noContact = '{}';
