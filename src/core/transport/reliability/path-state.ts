/**
 * The per-link state of the datagram size detection (path-probe.ts). On a link whose MTU is too small for the usual
 * datagrams, the receiver asks for small ones, and the sender probes from time to time whether the usual size works
 * again.
 *
 * A status is a keepalive message.
 */
import type { Microseconds } from '../../base/types.ts';

export interface Path {
  /**
   * Set while this node sends small datagrams on the link, because the peer has asked for them or keeps missing a large
   * message.
   */
  narrow: Attempts | undefined;
  /** When the peer last asked for small datagrams. */
  askedUs: Microseconds;
  /** When the last complete status of the peer arrived on the link. */
  completeStatusUs: Microseconds;
  /** Set while no complete status arrives and this node asks the peer for small datagrams. */
  asking: Attempts | undefined;
}

/** Probes or requests that have had no effect so far. */
export interface Attempts {
  readonly sinceUs: Microseconds;
  count: number;
  nextUs: Microseconds;
}
