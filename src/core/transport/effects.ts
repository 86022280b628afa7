/**
 * The output of the transport machine (machine.ts): every action that it can request, as data. The engine passes
 * `toNode` effects to the node machine, and the daemon's driver executes the rest in order. Effects other than packets
 * are recorded in the journal, so their names must stay.
 *
 * Terms:
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 * - The node machine decides on membership and resources.
 * - The transport and the node machine are pure state machines, and the engine is the code that connects them.
 */
import type { LogEffect } from '../base/log-level.ts';
import type { LinkId, NodeName } from '../base/types.ts';
import type { PeerEvent } from './events.ts';
import type { GuardianIdentity } from './liveness/guardian-state.ts';

export type TransportEffect =
  /** Sends a datagram. With `to`, it goes by unicast to that `address:port`, and `link` is the detour. */
  | { readonly type: 'transmit'; readonly link: LinkId; readonly bytes: Uint8Array; readonly to?: string }
  /** Reads the sockets until they are empty, then sends `socketsDrained` with the token. */
  | { readonly type: 'drainSockets'; readonly token: number }
  /** Writes the peer's generation and incarnation ID to disk, then sends `peerGenerationPersisted`. */
  | {
      readonly type: 'persistPeerGeneration';
      readonly requestId: number;
      readonly node: NodeName;
      readonly uuid: string;
      readonly generation: number;
      readonly incarnationId?: string;
      /**
       * Replies without writing. The generation is implausibly high, and would lock the real peer out forever if it
       * were stored.
       */
      readonly unwritten?: true;
    }
  /** Tells the guardian that a keepalive has been sent. */
  | { readonly type: 'keepaliveSent'; readonly sentUs: number }
  /** Gives the guardian the new deadtime, after which the peer takes over. */
  | { readonly type: 'ownDeadtime'; readonly deadtimeMs: number }
  /**
   * Gives the guardian the identity under which it reports for this incarnation. The driver adds the key and the links.
   */
  | { readonly type: 'guardianIdentity'; readonly identity: GuardianIdentity }
  /** An event for the node machine. */
  | { readonly type: 'toNode'; readonly event: PeerEvent }
  | LogEffect;
