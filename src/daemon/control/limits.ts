/**
 * The limits that the control sockets apply to their clients, so that no local user can exhaust the daemon's memory or
 * delay its keepalives.
 */
import { maximumFrameBytes } from '../../protocol/frames.ts';
import type { RightsClass } from '../../protocol/verbs.ts';

/** The limits are not configurable; only tests lower them. */
export interface ControlLimits {
  readonly clientsPerSocket: number;
  readonly requestsInFlight: number;
  /** The rate for all clients together. Further requests wait in their sockets. */
  readonly requestsPerSecond: number;
  /** The number of requests that are served in a burst after an idle period. */
  readonly requestsAtOnce: number;
  /**
   * The maximum size of a request. It is lower for unprivileged users, because a request is held in memory until its
   * line is complete.
   */
  readonly frameBytes: Readonly<Record<RightsClass, number>>;
  /** A client with more unread output than this is disconnected, because the daemon never waits for a reader. */
  readonly unreadBytes: number;
  /** A connection without traffic and without a request in progress is closed after this time. */
  readonly idleMs: number;
}

export const defaultLimits: ControlLimits = {
  clientsPerSocket: 32,
  requestsInFlight: 16,
  requestsPerSecond: 200,
  requestsAtOnce: 100,
  frameBytes: { read: 16 * 1024, operate: maximumFrameBytes, admin: maximumFrameBytes },
  unreadBytes: 4 * 1024 * 1024,
  idleMs: 120_000,
};
