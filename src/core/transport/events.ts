/**
 * The input of the transport machine (`TransportEvent`), and the events that it produces for the node machine
 * (`PeerEvent`). The transport turns datagrams into verified messages, sends keepalives and detects silence. `nowUs` is
 * the boot-time clock, since the core reads no clock itself. Events are recorded in the journal, so their names must
 * stay.
 *
 * Terms:
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - The node machine decides on membership and resources.
 * - A status is a keepalive message.
 * - `linkViewVersion` grows whenever the peer or a link goes up or down, so that an outdated event can be ignored.
 */
import type { LinkId, Microseconds, NodeName } from '../base/types.ts';
import type { Authentication } from '../config/configuration.ts';
import type { Field, Message } from './codec/message.ts';
import type { GuardianHold } from './liveness/guardian-state.ts';
import type { TransportSettings } from './settings.ts';

export type NodeStatus = 'init' | 'up' | 'active' | 'dead';

export type TransportEvent =
  /** Starts the transport, which sends its first status. */
  | { readonly type: 'start'; readonly nowUs: Microseconds }
  /** A datagram has arrived on a link. It is untrusted until its MAC is verified. */
  | {
      readonly type: 'datagram';
      readonly nowUs: Microseconds;
      readonly link: LinkId;
      readonly bytes: Uint8Array;
      readonly source: string;
    }
  /** The time returned by `transportDeadline` has passed. */
  | { readonly type: 'timer'; readonly nowUs: Microseconds }
  /**
   * The sockets have been drained since the `drainSockets` effect with this token, so silence may now be declared.
   * Without this check, a busy daemon could declare the peer dead while its keepalives wait unread.
   */
  | { readonly type: 'socketsDrained'; readonly nowUs: Microseconds; readonly token: number }
  /** Sends a message of the node machine. It is numbered, signed, kept for retransmission, and sent on every link. */
  | { readonly type: 'send'; readonly nowUs: Microseconds; readonly message: Message; readonly dest?: NodeName }
  /** Sets the content of future keepalives. With `immediately`, one is sent now. */
  | {
      readonly type: 'advertise';
      readonly nowUs: Microseconds;
      readonly status: NodeStatus;
      readonly deadtimeMs: number;
      readonly fields: readonly Field[];
      readonly immediately: boolean;
    }
  /** Starts a link test of the given duration, at an administrator's request. */
  | { readonly type: 'linkTest'; readonly nowUs: Microseconds; readonly durationMs: number }
  /**
   * The peer's new generation is on disk and may be accepted. Storing it first lets this node reject replays of older
   * generations after a restart. `peerGenerationNoted` says that it is stored only until the next boot.
   */
  | { readonly type: 'peerGenerationNoted'; readonly nowUs: Microseconds; readonly requestId: number }
  | { readonly type: 'peerGenerationPersisted'; readonly nowUs: Microseconds; readonly requestId: number }
  /**
   * The wall clock and the load average for the `ts` and `ld` fields, about once a second. No decision uses them:
   * safety rule S22 (no wall clock).
   */
  | { readonly type: 'environment'; readonly wallSeconds: number; readonly loadAverage: string }
  /** Starts a new incarnation, usually after a stall. The new generation is already on disk. */
  | { readonly type: 'rejoin'; readonly nowUs: Microseconds; readonly generation: number }
  /** Applies reloaded settings. This may also come before `start`. */
  | { readonly type: 'reconfigure'; readonly nowUs: Microseconds; readonly settings: TransportSettings }
  /** authkeys has been reloaded. From now on, its sending key signs and all its keys are accepted. */
  | { readonly type: 'keysChanged'; readonly authentication: Authentication };

/** The transport's events for the node machine. */
export type PeerEvent =
  /** The first status of a generation, or the first after a silence (`returning`). */
  | {
      readonly type: 'peerHeard';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly uuid: string;
      readonly generation: number;
      readonly returning: boolean;
      readonly linkViewVersion: number;
    }
  /** No status has arrived for the peer's advertised deadtime, and the sockets were empty. */
  | {
      readonly type: 'peerSilent';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly lastHeardUs: Microseconds;
      readonly deadtimeMs: number;
      readonly linkViewVersion: number;
    }
  /** A verified, fresh message of the peer that is no duplicate. Statuses are included. */
  | {
      readonly type: 'message';
      readonly nowUs: Microseconds;
      readonly from: NodeName;
      readonly generation: number;
      readonly message: Message;
      readonly linkViewVersion: number;
    }
  /**
   * Verified keepalives arrive that are addressed to an earlier incarnation of this node. The peer is alive but does
   * not receive our packets, or they are replays. Their content is ignored, but they keep this node from taking over.
   */
  | { readonly type: 'peerDoesNotHearUs'; readonly nowUs: Microseconds; readonly node: NodeName }
  /**
   * The peer's daemon is gone, and its guardian reports the groups that it has not released yet. `certain`: the report
   * is addressed to our incarnation and names the accepted one of the peer. Otherwise it may be a replay, and can only
   * make this node wait.
   */
  | {
      readonly type: 'guardianReport';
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
  /**
   * This node has stalled for longer than its deadtime. It must release its groups before it processes anything else.
   */
  | { readonly type: 'stall'; readonly nowUs: Microseconds; readonly gapUs: Microseconds }
  /** The peer's keepalive is overdue, but its deadtime has not passed. */
  | { readonly type: 'peerLate'; readonly nowUs: Microseconds }
  /** A keepalive has arrived late, `intervalMs` after the previous one. This is only a warning. */
  | {
      readonly type: 'lateHeartbeat';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly intervalMs: number;
    }
  /** One link has begun or ceased to deliver the peer's packets. */
  | {
      readonly type: 'linkState';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly link: LinkId;
      readonly up: boolean;
    }
  /** `alone`: the peer is heard only on the detour (unicast to its other addresses), and on no configured link. */
  | {
      readonly type: 'detour';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly links: readonly LinkId[];
      readonly alone: boolean;
    }
  /**
   * An incarnation of the peer that is rejected as outdated has proved that it is alive. `isDuplicate`: the accepted
   * incarnation is sending too, so two machines share one identity.
   */
  | {
      readonly type: 'refusedPeer';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly generation: number;
      readonly isDuplicate: boolean;
    }
  /**
   * The peer rejects this node as outdated, or (`isDuplicate`) as a duplicate machine. `invited` is the newer
   * generation that it proposes.
   */
  | {
      readonly type: 'refusedHere';
      readonly nowUs: Microseconds;
      readonly node: NodeName;
      readonly isDuplicate: boolean;
      readonly invited?: number;
    };
