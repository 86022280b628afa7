/**
 * The input and the output of the lease machine (step.ts). With each event it gets the current `LeaseFacts`, which the
 * engine collects from the node machine. The agent host is the separate process that runs resource agents, and enforces
 * the lease.
 */
import type { LogEffect } from '../base/log-level.ts';
import type { Microseconds } from '../base/types.ts';
import type { WitnessSettings } from '../config/runtime/witness.ts';
import type { Message } from '../transport/codec/message.ts';
import type { HostEnforcement, HostLease } from './host-lease.ts';
import type { LeaseRecord } from './record.ts';
import type { FallbackStage, LeaseView, ObstacleReason } from './view.ts';
import type { WitnessAnswer, WitnessRequest } from './witness-request.ts';

export type LeaseEvent = {
  readonly nowUs: Microseconds;
} /** The first event. `hostLease` is the previous daemon's last order to the agent host. */ & (
  | {
      readonly type: 'boot';
      readonly record: LeaseRecord | undefined;
      readonly hostLease: HostLease | undefined;
      /** When the previous daemon began, if this one follows it so closely that both are one restart. */
      readonly restartOfUs?: Microseconds | undefined;
      readonly peerGeneration?: number | undefined;
    }
  /** The deadline of the machine has passed, or the facts may have changed. */
  | { readonly type: 'timer' }
  /** A lease message from the peer's current incarnation. */
  | { readonly type: 'message'; readonly message: Message }
  | { readonly type: 'witnessAnswer'; readonly id: number; readonly answer: WitnessAnswer }
  | { readonly type: 'hostEnforcement'; readonly enforcement: HostEnforcement }
  | { readonly type: 'recordPersisted'; readonly ok: boolean }
  /** The daemon is about to restart without a peer, and needs a lease of this length. 0 withdraws that. */
  | { readonly type: 'restartPlanned'; readonly leaseMs: number }
);

export type LeaseEffect =
  | { readonly type: 'send'; readonly message: Message }
  /** The view has changed, and the node machine must learn that before it does anything else. */
  | { readonly type: 'view'; readonly view: LeaseView | undefined; readonly fallback?: FallbackStage }
  /** `witnessAnswer` follows, with the same ID. The port `Witness` explains `agreedId`. */
  | {
      readonly type: 'askWitness';
      readonly id: number;
      readonly request: WitnessRequest;
      readonly timeoutMs: number;
      readonly agreedId?: string | undefined;
    }
  | { readonly type: 'hostLease'; readonly lease: HostLease | undefined }
  /** Writes `lease.json`. `recordPersisted` follows. */
  | { readonly type: 'persistLease'; readonly content: string }
  | LogEffect;

export interface Obstacle {
  readonly reason: ObstacleReason;
  /** When time alone may end it. */
  readonly untilUs?: Microseconds | undefined;
  /** Set if the monitor of a running clone instance may end it: the time to allow for that. */
  readonly settlingUs?: Microseconds;
}

export interface ServiceFacts {
  /** Apart from passive clone instances, no resource is known to run here, and none is being started or stopped. */
  readonly isIdle: boolean;
  /** A resource other than an address or such an instance may be running here. */
  readonly mayWriteData: boolean;
  /** The digest of the CIB, or the empty text. */
  readonly configuration: string;
  /** A device has fenced the peer for this daemon. */
  readonly hasFencedPeer?: boolean;
  /** Why an idle node would start nothing even with the vote. */
  readonly obstacle: Obstacle | undefined;
  /** Changes whenever the scheduler may answer a lone, idle node differently. */
  readonly placementInput: string;
}

/** `unfit`: the node has no enabled fence device, or none that it may trust to stop the peer. `unknown`: not probed yet. */
export type DeviceFitness = 'working' | 'failing' | 'unknown' | 'unfit';

/** What the node machine knows. A group is a line of haresources, or one resource in crm mode. */
export interface LeaseFacts {
  readonly self: string;
  readonly peer: string;
  readonly witness: WitnessSettings | undefined;
  /** The longer of the deadtimes that the two nodes announce. */
  readonly deadtimeMs: number;
  /**
   * `up`: the peer is heard and answers lease messages. `older`: it is heard, and its release has no leases. `ended`:
   * its daemon is known to have ended. `absent`: anything else.
   */
  readonly peerIs: 'up' | 'older' | 'ended' | 'absent';
  /** The number of the peer's current run of its daemon. */
  readonly peerGeneration: number;
  readonly isPeerLeaving: boolean;
  /** The peer is `up`, but the end of its lease would permit a takeover, as behind a one-way link. */
  readonly isPeerUnresponsive: boolean;
  /** Who has confirmed that the peer is off. */
  readonly peerConfirmedOffBy: 'device' | 'operator' | undefined;
  /** A daemon of this boot has met the peer. */
  readonly hasSeenPeer: boolean;
  /** The wait for the peer after the daemon's start is over. */
  readonly hasWaitedForPeer: boolean;
  /** `wait_for_all`: a node that boots alone must not take over merely because the peer is silent. */
  readonly waitsForAll: boolean;
  readonly isLeaving: boolean;
  /** The number of managed groups that run here and may run on only one node. */
  readonly serves: number;
  /** An unmanaged group of that kind runs here. */
  readonly servesUnmanaged: boolean;
  readonly service: ServiceFacts;
  readonly devices: DeviceFitness;
  /** This node would take over without waiting for its devices, because the peer is a physical host. */
  readonly skipsDeviceWait?: boolean;
  /** This node has lost its carrier or its ping nodes, so the peer would serve the clients better. */
  readonly isCutOff: boolean;
  /** This host could probably not start the services of its peer. */
  readonly isSick?: boolean;
  /** This node could run a service of its sick peer. */
  readonly canRescue?: boolean;
  /** Absent while the configuration is unknown. */
  readonly resources?: {
    /** Everything that may run on only one node is an address that the kernel can remove. */
    readonly areAllAddresses: boolean;
    /** The groups that keep running here because they are unmanaged. */
    readonly unmanaged: readonly string[];
    /** The peer has acknowledged the report that lists them. */
    readonly isKnownToPeer: boolean;
  };
}
