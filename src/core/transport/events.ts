/**
 * Everything that can happen to the transport machine (keepalives, keys, windows, silence), and what it tells the node
 * machine, as data. `nowUs` is boot-time clock; the core reads no clock itself.
 */
import type { LinkId, Microseconds, NodeName } from '../base/types.ts';
import type { Authentication } from '../config/configuration.ts';
import type { Field, Message } from './codec/message.ts';
import type { GuardianHold } from './liveness/guardian-state.ts';
import type { TransportSettings } from './settings.ts';

export type NodeStatus = 'init' | 'up' | 'active' | 'dead';

export type TransportEvent =
  /** Begin: open windows, send the first status. */
  | { readonly type: 'start'; readonly nowUs: Microseconds }
  /** A datagram came in on a link. Nothing in it is believed before its MAC verifies. */
  | {
      readonly type: 'datagram';
      readonly nowUs: Microseconds;
      readonly link: LinkId;
      readonly bytes: Uint8Array;
      readonly source: string;
    }
  /** `transportDeadline(state)` has passed. */
  | { readonly type: 'timer'; readonly nowUs: Microseconds }
  /** The sockets have been read empty since `drainSockets` with this token: silence may be declared now. */
  | { readonly type: 'socketsDrained'; readonly nowUs: Microseconds; readonly token: number }
  /** The node wants this said. Stamped, signed, kept for retransmission, sent on every link. */
  | { readonly type: 'send'; readonly nowUs: Microseconds; readonly message: Message; readonly dest?: NodeName }
  /** What the keepalive says from now on. `immediately`: send one now. */
  | {
      readonly type: 'advertise';
      readonly nowUs: Microseconds;
      readonly status: NodeStatus;
      readonly deadtimeMs: number;
      readonly fields: readonly Field[];
      readonly immediately: boolean;
    }
  /** An operator asks how good each link is: probe them for this long. */
  | { readonly type: 'linkTest'; readonly nowUs: Microseconds; readonly durationMs: number }
  /** The peer's new generation is on disk and may be accepted. */
  | { readonly type: 'peerGenerationPersisted'; readonly nowUs: Microseconds; readonly requestId: number }
  /** Wall clock and load average for the `ts` and `ld` fields, about once a second. Decides nothing (S22). */
  | { readonly type: 'environment'; readonly wallSeconds: number; readonly loadAverage: string }
  /** Be a new incarnation from here on: after an own pause, with the new generation already on disk. */
  | { readonly type: 'rejoin'; readonly nowUs: Microseconds; readonly generation: number }
  /** A reload: go on with these, from now on. Before `start`: with them from the beginning. */
  | { readonly type: 'reconfigure'; readonly nowUs: Microseconds; readonly settings: TransportSettings }
  /** authkeys was read again: sign with its sending key and accept all keys that it lists, from now on. */
  | { readonly type: 'keysChanged'; readonly authentication: Authentication };

/** What the transport tells the node. */
export type PeerEvent =
  /** First status of a generation, or the first one after silence (`returning`). */
  | {
      readonly type: 'peerHeard';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly uuid: string;
      readonly generation: number;
      readonly returning: boolean;
      readonly linkViewVersion: number;
    }
  /** No status for the deadtime the peer advertised, and the sockets were empty. */
  | {
      readonly type: 'peerSilent';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly lastHeardUs: Microseconds;
      readonly deadtimeMs: number;
      readonly linkViewVersion: number;
    }
  /** A verified, fresh, not yet seen message of the peer (status messages included). */
  | {
      readonly type: 'message';
      readonly nowUs: Microseconds;
      readonly from: NodeName;
      readonly generation: number;
      readonly message: Message;
      readonly linkViewVersion: number;
    }
  /**
   * Verified keepalives of the peer come in that were meant for an earlier life of ours: it lives (or somebody plays a
   * recording), but does not hear us. Nothing that it says is believed, but nothing is started beside it either.
   */
  | { readonly type: 'peerDoesNotHearUs'; readonly nowUs: Microseconds; readonly node: NodeName }
  /**
   * The peer's daemon is gone, and its guardian says what it has not let go of yet. `certain`: said to this incarnation, of
   * the one that it believed in; otherwise it may be a recording, and can only make this node wait.
   */
  | {
      readonly type: 'guardianSaid';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly generation: number;
      readonly incarnation: string;
      readonly number: number;
      readonly certain: boolean;
      readonly holds: readonly GuardianHold[];
      /** Unmanaged resources that the guardian leaves running. They are not among `holds`. */
      readonly unmanaged?: readonly string[];
    }
  /** This node did not send for longer than its own deadtime: release before anything else is believed. */
  | { readonly type: 'ownPause'; readonly nowUs: Microseconds; readonly gapUs: Microseconds }
  | {
      readonly type: 'lateHeartbeat';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly intervalMs: number;
    }
  | {
      readonly type: 'linkState';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly link: LinkId;
      readonly up: boolean;
    }
  /** `alone`: the peer is heard, but over none of the configured links: by unicast to its own addresses only. */
  | {
      readonly type: 'detour';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly links: readonly LinkId[];
      readonly alone: boolean;
    }
  /**
   * Somebody who calls himself the peer is refused as old and has read that he is: he lives. `twin`: while the incarnation
   * that is believed goes on talking, so two machines use one identity.
   */
  | {
      readonly type: 'refusedPeer';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly generation: number;
      readonly twin: boolean;
    }
  /** The peer refuses this node as old, or (`twin`) for another machine; it may have invited it to a newer generation. */
  | {
      readonly type: 'refusedHere';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly twin: boolean;
      readonly invited?: number;
    };
