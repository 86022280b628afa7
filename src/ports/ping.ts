/**
 * The port through which the daemon sends ICMP echo requests to ping nodes: addresses outside the cluster, such as a
 * router, whose replies show that this node has network connectivity. The adapter is `src/io/ping/ping.ts`.
 */
import type { Problem } from '../core/base/result.ts';
import type { PingTarget } from '../core/config/configuration.ts';

export interface Ping {
  /**
   * Opens the sockets for these targets; `send` may add others later. It never fails. A socket that cannot be opened is
   * returned as a problem, and the `ping` command is used instead.
   */
  open(targets: readonly PingTarget[], handlers: PingHandlers): readonly Problem[];
  /** Sends one echo request to each target, without waiting. */
  send(targets: readonly PingTarget[]): void;
  close(): void;
}

export interface PingHandlers {
  /** Called when a target has replied to a request of this instance, at most once per request. */
  answered(address: string): void;
  /** Called when no socket can be opened for a target that was not passed to `open`. */
  problem?(problem: Problem): void;
}
