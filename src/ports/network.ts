/**
 * The port through which the daemon exchanges packets with the peer. It covers all links, the keepalive paths that
 * ha.cf configures (`bcast`, `mcast`, `ucast`, `serial`). The adapter is `src/io/network.ts`.
 */
import type { Problem, Result } from '../core/base/result.ts';
import type { LinkId } from '../core/base/types.ts';
import type { LinkConfiguration } from '../core/config/configuration.ts';

export interface Network {
  /**
   * Opens all links. A link that cannot be opened is reported through `linkProblem` and retried. The call fails only if
   * no link opens.
   */
  open(handlers: NetworkHandlers): Promise<Result<readonly LinkWarning[]>>;
  /**
   * Sends a packet without waiting. A full socket buffer or a missing route is reported through `linkProblem`. With
   * `to` (`address:port`), the packet takes the detour: it goes over any available route instead of a configured link.
   */
  transmit(link: LinkId, bytes: Uint8Array, to?: string): void;
  /**
   * Calls `done` after every datagram that had arrived by the time of this call has been passed to `datagram`. The
   * daemon calls it before it declares the peer silent.
   */
  drain(done: () => void): void;
  /**
   * Replaces the list of links, after `open`. Links that are in both lists continue without interruption, and a changed
   * port or address takes effect. Serial links are not changed.
   */
  change(links: readonly LinkConfiguration[]): readonly LinkWarning[];
  /**
   * Returns the number of datagrams that the kernel has dropped, because the packet filter rejected them or the buffer
   * was full.
   */
  dropped?(): number;
  close(): void;
}

export interface NetworkHandlers {
  datagram(link: LinkId, bytes: Uint8Array, source: string): void;
  linkProblem(link: LinkId, problem: Problem): void;
  linkRecovered(link: LinkId): void;
}

export interface LinkWarning {
  readonly link: LinkId;
  readonly problem: Problem;
}
