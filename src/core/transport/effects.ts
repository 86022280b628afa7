/** Everything the transport machine can ask for, as data. The driver carries effects out in the order given. */
import type { LogEffect } from '../base/log-level.ts';
import type { LinkId, NodeName } from '../base/types.ts';
import type { PeerEvent } from './events.ts';
import type { GuardianIdentity } from './liveness/guardian-state.ts';

export type TransportEffect =
  /** `to`: by unicast to this `address:port`, over whatever route there is; `link` is then the detour. */
  | { readonly type: 'transmit'; readonly link: LinkId; readonly bytes: Uint8Array; readonly to?: string }
  /** Read the sockets empty, then answer `socketsDrained` with the token. */
  | { readonly type: 'drainSockets'; readonly token: number }
  /** Make the peer's generation durable, then answer `peerGenerationPersisted`. */
  | {
      readonly type: 'persistPeerGeneration';
      readonly requestId: number;
      readonly node: NodeName;
      readonly uuid: string;
      readonly generation: number;
      readonly life?: string;
      /** Answer without writing: a number so high would lock the peer out for good if it was not the peer's. */
      readonly unwritten?: true;
    }
  /** A keepalive has just been handed to `transmit`: tell the guardian. */
  | { readonly type: 'keepaliveSent'; readonly sentUs: number }
  /** The silence after which the peer takes over has changed: the guardian must count by this from now on. */
  | { readonly type: 'ownDeadtime'; readonly deadtimeMs: number }
  /** What the guardian needs to speak for this incarnation; the driver adds the key and the links. */
  | { readonly type: 'guardianVoice'; readonly voice: GuardianIdentity }
  /** For the node machine. */
  | { readonly type: 'toNode'; readonly event: PeerEvent }
  | LogEffect;
