/**
 * Everything that can happen, as data. Two machines take these: the transport (keepalives, keys, windows, silence)
 * and the node (membership, managers, ownership). `nowUs` is boot-time clock; the core reads no clock itself.
 */

import type { Microseconds } from '../base/types.ts';
import type { NetworkReachability } from '../network/reachability.ts';
import type { Message } from '../transport/codec/message.ts';
import type { PeerEvent } from '../transport/events.ts';
import type { AddressConflict, HostHello, InventoryEntry, OperationResult } from './agents.ts';
import type { AttributeChange } from './attributes/attributes-state.ts';
import type { OwnFailure } from './crm/crm-state.ts';
import type { CrmPlan } from './crm-plan.ts';
import type { FenceProof } from './evidence.ts';
import type { FencingRule } from './fencing/fencing-report.ts';
import type { PeerContact, Predecessor } from './fencing/predecessor-state.ts';
import type { FenceAction, FenceOutcome, FencePower } from './fencing/settings.ts';
import type { StandbyScope, UnmanagedGroup } from './groups/command-types.ts';
import type { UnmanagedAtPeer } from './ownership/report-state.ts';
import type { NodeSettings } from './settings.ts';

export type NodeEvent =
  /** The daemon is wired: what the host already runs (adoption) and what earlier lives left behind. */
  | {
      readonly type: 'boot';
      readonly nowUs: Microseconds;
      readonly generation: number;
      readonly hello: HostHello;
      readonly stickyStopFailures: readonly string[];
      /** Groups that an earlier daemon of this boot took on the peer's silence, not yet agreed about. */
      readonly takenOnSilence?: readonly string[];
      /** Groups of which the last that the peer said was that their stop had failed. */
      readonly stuckAtPeer?: readonly string[];
      /** Groups of a SPLIT record that no operator has acknowledged yet. */
      readonly splitGroups?: readonly string[];
      /** Groups that an earlier daemon of this boot was told to keep its hands off. */
      readonly unmanaged?: readonly UnmanagedGroup[];
      /** The unmanaged resources that the peer last held, in this boot or an earlier one. */
      readonly unmanagedAtPeer?: UnmanagedAtPeer;
      /** No daemon was ever started here. */
      readonly firstStart?: boolean;
      /** No daemon here has ever heard the peer. */
      readonly peerNeverHeard?: boolean;
      /** What an earlier daemon of this boot knew to be off, and no newer incarnation of it has been heard since. */
      readonly fencedPeer?: FenceProof;
      /** By which rule the pair went when the peer was last heard, whenever that was. */
      readonly fencingRule?: FencingRule;
      /** The peer as the previous daemon of this boot knew it, and how that daemon ended. */
      readonly peerContact?: PeerContact;
      readonly predecessor?: Predecessor;
      /** Attributes that an earlier daemon of this boot kept of this node. */
      readonly attributes?: readonly AttributeChange[];
      /** What has failed here in crm mode under an earlier daemon of this boot. */
      readonly crmFailures?: readonly OwnFailure[];
      /** As a `network` event right after it: known before anything is decided or said. */
      readonly network?: NetworkReachability;
    }
  /** Next `nodeDeadline(state)` has passed. */
  | { readonly type: 'timer'; readonly nowUs: Microseconds }
  | PeerEvent
  // --- from the machine ---
  /** The machine's own addresses on all devices, service addresses among them; a peer may send to this port. */
  | {
      readonly type: 'ownAddresses';
      readonly nowUs: Microseconds;
      readonly port: number;
      readonly addresses: readonly string[];
    }
  // --- from the agent host ---
  /** `isFollowed`: another answer has come with it, and is the next event. */
  | {
      readonly type: 'operationResult';
      readonly nowUs: Microseconds;
      readonly result: OperationResult;
      readonly isFollowed?: true;
    }
  | { readonly type: 'hostLost'; readonly nowUs: Microseconds; readonly reason: string }
  | { readonly type: 'hostReady'; readonly nowUs: Microseconds; readonly hello: HostHello }
  | { readonly type: 'guardianActed'; readonly nowUs: Microseconds; readonly inventory: readonly InventoryEntry[] }
  /** Somebody else on the network answers for an address that runs here. */
  | { readonly type: 'addressConflict'; readonly nowUs: Microseconds; readonly conflict: AddressConflict }
  /** `drbdadm outdate` has ended with this code; undefined: it did not run to its end. */
  | {
      readonly type: 'outdateDone';
      readonly nowUs: Microseconds;
      readonly id: number;
      readonly exitCode: number | undefined;
    }
  /** What an attempt to fence ended with. `detail`: the device's last words, at most 200 bytes, no secrets. */
  | {
      readonly type: 'fenceResult';
      readonly nowUs: Microseconds;
      readonly attempt: number;
      readonly outcome: FenceOutcome;
      /** The device's own status said OFF afterwards. */
      readonly verified: boolean;
      readonly detail: string;
    }
  /** A fence device was asked whether it is there and knows the peer. */
  | {
      readonly type: 'fenceDeviceProbed';
      readonly nowUs: Microseconds;
      readonly device: string;
      readonly ok: boolean;
      readonly detail: string;
      /** Only where that was the question. */
      readonly power?: FencePower;
    }
  /** A ping node has answered a question of this process (`ping`). */
  | { readonly type: 'pingAnswer'; readonly nowUs: Microseconds; readonly address: string }
  /** Carriers or addresses of this machine have changed in a way that counts for the groups. */
  | { readonly type: 'network'; readonly nowUs: Microseconds; readonly outlook: NetworkReachability }
  // --- from the planner of crm mode ---
  | { readonly type: 'planned'; readonly nowUs: Microseconds; readonly plan: CrmPlan }
  | { readonly type: 'plannerLost'; readonly nowUs: Microseconds }
  // --- from disk, tools and signals ---
  | { readonly type: 'recordPersisted'; readonly nowUs: Microseconds; readonly recordId: number; readonly ok: boolean }
  | { readonly type: 'rejoined'; readonly nowUs: Microseconds; readonly generation: number }
  | {
      readonly type: 'command';
      readonly nowUs: Microseconds;
      readonly requestId: number;
      readonly command: NodeCommand;
      readonly who: string;
    }
  /** A reload: go on with these. What runs and is wanted goes on running. */
  | { readonly type: 'reconfigure'; readonly nowUs: Microseconds; readonly settings: NodeSettings }
  /** SIGTERM: hand over, stop, say goodbye, exit. */
  | { readonly type: 'stopRequested'; readonly nowUs: Microseconds };

export type NodeCommand =
  /** Give groups to the peer: those of the scope, or of these only the ones named. */
  | { readonly verb: 'standby'; readonly scope: StandbyScope; readonly groups?: readonly string[] }
  /** Ask the peer to give groups to us. */
  | { readonly verb: 'takeover'; readonly scope: StandbyScope; readonly groups?: readonly string[] }
  /** Send a message of an administrator's tool or script to the cluster; nothing here depends on it. */
  | { readonly verb: 'say'; readonly message: Message }
  /** DRBD asks to have the peer's copy marked outdated. */
  | { readonly verb: 'outdatePeer'; readonly resource: string; readonly timeoutMs: number }
  /** Does a helper run on the peer? */
  | { readonly verb: 'askClient'; readonly client: string }
  /** An attribute of this node, or of the one that is named. */
  | ({ readonly verb: 'attribute'; readonly node?: string } & AttributeChange)
  /**
   * Forget failures (failed stop, failed start) of a group, or of all: the operator says that they are dealt with. On this node; in
   * crm mode on both, or on the one that is named.
   */
  | {
      readonly verb: 'cleanup';
      readonly group?: string;
      readonly node?: string;
      /** And look whether it runs: somebody may have started or stopped it by hand. */
      readonly looks?: boolean;
    }
  /** In crm mode: a resource counts as having failed so often on that node, or on this one. */
  | { readonly verb: 'failures'; readonly resource: string; readonly node?: string; readonly count: number }
  /** Hands off a group that runs here, until `manage`. `at`: the wall clock in words, for the record. */
  | { readonly verb: 'unmanage'; readonly group: string; readonly at: string }
  | { readonly verb: 'manage'; readonly group: string }
  /** The operator has made sure, by other means than ours, that the peer is off. */
  | {
      readonly verb: 'confirmOff';
      readonly node: string;
      /** Why his word is to count against what a fence device says. */
      readonly force?: string;
    }
  /** Somebody wants a node fenced, whether it lives or not. */
  | { readonly verb: 'fence'; readonly node: string; readonly action: FenceAction }
  /** The operator has seen the SPLIT record. */
  | { readonly verb: 'acknowledgeSplit' };
