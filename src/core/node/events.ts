/**
 * The input of the node machine (step.ts): every event that it can receive, and the commands inside `command` events.
 * Events come from the transport, the agent host, the planner and the daemon. `nowUs` is the boot-time clock, since the
 * core reads no clock itself. Events are recorded in the journal, so their names must stay.
 *
 * Terms:
 * - The node machine is the daemon's pure state machine, which takes events and returns effects.
 * - The agent host is the separate process that runs resource agents; its inventory lists what it has started.
 * - The guardian is the part of the agent host that stops the resources if the daemon dies or hangs.
 * - The planner is the process that stores the CIB and runs the scheduler.
 * - A group is a line of haresources, or one resource or Promoted role in crm mode.
 * - An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 */

import type { Microseconds } from '../base/types.ts';
import type { LeaseRecord } from '../lease/record.ts';
import type { FallbackStage, LeaseView } from '../lease/view.ts';
import type { NetworkReachability } from '../network/reachability.ts';
import type { Message } from '../transport/codec/message.ts';
import type { PeerEvent } from '../transport/events.ts';
import type { AddressConflict, HostHello, InventoryEntry, OperationResult } from './agents.ts';
import type { AttributeChange } from './attributes/attributes-state.ts';
import type { OwnFailure } from './crm/crm-state.ts';
import type { CrmPlan } from './crm-plan.ts';
import type { FenceProof } from './evidence.ts';
import type { FencingRule } from './fencing/fencing-report.ts';
import type { Departure, PeerContact, Predecessor } from './fencing/predecessor-state.ts';
import type { SbdObservation } from './fencing/sbd-state.ts';
import type { FenceAction, FenceOutcome, FencePower } from './fencing/settings.ts';
import type { UnfenceOutcome } from './fencing/unfencing-state.ts';
import type { StandbyScope, UnmanagedGroup } from './groups/command-types.ts';
import type { UnmanagedAtPeer } from './ownership/report-state.ts';
import type { NodeSettings } from './settings.ts';

export type NodeEvent =
  /**
   * The first event of a daemon. It carries the agent host's inventory (in `hello`) and the state files of previous
   * daemons. `stickyStopFailures` lists the groups whose stop had failed here.
   */
  | {
      readonly type: 'boot';
      readonly nowUs: Microseconds;
      readonly generation: number;
      readonly hello: HostHello;
      readonly stickyStopFailures: readonly string[];
      /**
       * The groups that a previous daemon of this boot took over without fencing, and that the peer has not
       * acknowledged. The mark decides which node keeps a group if both turn out to run it.
       */
      readonly takenUnfenced?: readonly string[];
      /** The groups whose stop had failed on the peer, according to its last report. */
      readonly stopFailedAtPeer?: readonly string[];
      /** The groups of a split brain that no administrator has acknowledged yet. */
      readonly splitGroups?: readonly string[];
      /** The groups that waited for their failback under a previous daemon of this boot. */
      readonly awaitingFailback?: readonly string[];
      /** The node was left in lasting standby. */
      readonly standby?: true;
      /** The groups that were unmanaged under a previous daemon of this boot. */
      readonly unmanaged?: readonly UnmanagedGroup[];
      /** The unmanaged resources that the peer last held, in this boot or an earlier one. */
      readonly unmanagedAtPeer?: UnmanagedAtPeer;
      /** No daemon has ever run on this node. */
      readonly firstStart?: boolean;
      /** No daemon on this node has ever heard the peer. */
      readonly peerNeverHeard?: boolean;
      /** The last generation of the peer that any daemon on this node has accepted. */
      readonly storedPeerGeneration?: number;
      /**
       * A previous daemon's confirmation, from this boot, that the peer is off. No newer incarnation has been heard
       * since.
       */
      readonly fencedPeer?: FenceProof;
      /** Whether the pair required fencing when the peer was last heard, even in an earlier boot. */
      readonly fencingRule?: FencingRule;
      /** What earlier daemons have promised the peer about leases, and the peer has promised them. */
      readonly leaseRecord?: LeaseRecord;
      /** The peer as the previous daemon of this boot knew it, and how that daemon ended. */
      readonly peerContact?: PeerContact;
      readonly departure?: Departure;
      readonly predecessor?: Predecessor;
      /** This node's attributes under a previous daemon of this boot. */
      readonly attributes?: readonly AttributeChange[];
      /** Crm mode: the resource failures under a previous daemon of this boot. */
      readonly crmFailures?: readonly OwnFailure[];
      /** Has the effect of a `network` event, but is known before the first decision or report. */
      readonly network?: NetworkReachability;
    }
  /**
   * The time returned by `nodeDeadline` has passed. That is the earliest time at which a rule has asked to run again,
   * or a ping is due.
   */
  | { readonly type: 'timer'; readonly nowUs: Microseconds }
  /** The transport's events about the peer, such as its messages, its first keepalive and its silence. */
  | PeerEvent
  /** From the lease machine, in a pair with a witness. Without a view, this node is no longer bound to a lease. */
  | {
      readonly type: 'lease';
      readonly nowUs: Microseconds;
      readonly view?: LeaseView;
      readonly fallback?: FallbackStage;
    }
  // From the operating system:
  /**
   * The machine's addresses on all devices, including service addresses, and the port on which the peer can reach it.
   */
  | {
      readonly type: 'ownAddresses';
      readonly nowUs: Microseconds;
      readonly port: number;
      readonly addresses: readonly string[];
    }
  // From the agent host:
  /** An operation has ended. `isFollowed` is set if the next event is another result that arrived with it. */
  | {
      readonly type: 'operationResult';
      readonly nowUs: Microseconds;
      readonly result: OperationResult;
      /** The node may then put off its decisions until the last of these results. */
      readonly isFollowed?: true;
    }
  /** The agent host has died or cannot be reached. No agent can run until `hostReady`. */
  | { readonly type: 'hostLost'; readonly nowUs: Microseconds; readonly reason: string }
  /** An agent host is connected again. `hello` is its greeting, with its inventory. */
  | { readonly type: 'hostReady'; readonly nowUs: Microseconds; readonly hello: HostHello }
  /** The guardian found this daemon hung, and has begun to stop the resources of `inventory`. */
  | { readonly type: 'guardianActed'; readonly nowUs: Microseconds; readonly inventory: readonly InventoryEntry[] }
  /** Another host on the network answers for an address that runs here. */
  | { readonly type: 'addressConflict'; readonly nowUs: Microseconds; readonly conflict: AddressConflict }
  /** `drbdadm outdate` has ended. The exit code is undefined if it did not finish. */
  | {
      readonly type: 'outdateDone';
      readonly nowUs: Microseconds;
      readonly id: number;
      readonly exitCode: number | undefined;
    }
  /** A fence attempt has ended. `detail` is the end of the agent's output: at most 200 bytes, without secrets. */
  | {
      readonly type: 'fenceResult';
      readonly nowUs: Microseconds;
      readonly attempt: number;
      readonly outcome: FenceOutcome;
      /** The device's status query returned OFF afterwards. */
      readonly verified: boolean;
      /** The hypervisor reports a lock or saved memory, so the guest may continue with its resources. */
      readonly mayResume?: true;
      readonly detail: string;
    }
  /** The result of a `probeFenceDevice` effect. */
  | {
      readonly type: 'fenceDeviceProbed';
      readonly nowUs: Microseconds;
      readonly device: string;
      readonly ok: boolean;
      readonly detail: string;
      /** Present only if the power state was queried. */
      readonly power?: FencePower;
      readonly mayResume?: true;
    }
  /** The state of this machine's `sbd` daemon or of the disks of its SBD devices has changed. */
  | { readonly type: 'sbdObserved'; readonly nowUs: Microseconds; readonly observation: SbdObservation }
  /** The result of an `unfence` effect. */
  | {
      readonly type: 'unfenceResult';
      readonly nowUs: Microseconds;
      readonly id: number;
      readonly device: string;
      readonly outcome: UnfenceOutcome;
      readonly detail: string;
    }
  /** A ping node has replied to a `ping` effect of this process. */
  | { readonly type: 'pingAnswer'; readonly nowUs: Microseconds; readonly address: string }
  /**
   * Carriers or addresses of this machine have changed in a way that affects the groups. A carrier is the link signal
   * of a network device.
   */
  | { readonly type: 'network'; readonly nowUs: Microseconds; readonly reachability: NetworkReachability }
  // From the planner, in crm mode:
  | { readonly type: 'planned'; readonly nowUs: Microseconds; readonly plan: CrmPlan }
  | { readonly type: 'plannerLost'; readonly nowUs: Microseconds }
  // From the disk, commands and signals:
  /** The write of the state file with this `recordId` has ended. */
  | { readonly type: 'recordPersisted'; readonly nowUs: Microseconds; readonly recordId: number; readonly ok: boolean }
  /** The generation for a new incarnation, which this node had requested, is on disk. */
  | { readonly type: 'rejoined'; readonly nowUs: Microseconds; readonly generation: number }
  | {
      readonly type: 'command';
      readonly nowUs: Microseconds;
      readonly requestId: number;
      readonly command: NodeCommand;
      readonly who: string;
    }
  /** The configuration was reloaded. Running resources that are still configured keep running. */
  | { readonly type: 'reconfigure'; readonly nowUs: Microseconds; readonly settings: NodeSettings }
  /** SIGTERM: hand over or stop the resources, announce the shutdown, and exit. */
  | { readonly type: 'stopRequested'; readonly nowUs: Microseconds };

export type NodeCommand =
  /**
   * Hands the groups of the scope over to the peer. `groups` restricts that to the named ones. The scope is `local`
   * (the groups that haresources assigns to this node), `foreign` (the peer's) or `all`.
   */
  | { readonly verb: 'standby'; readonly scope: StandbyScope; readonly groups?: readonly string[] }
  /** Asks the peer to hand groups over to this node. */
  | { readonly verb: 'takeover'; readonly scope: StandbyScope; readonly groups?: readonly string[] }
  /** Sends a script's message to the cluster, for hooks. No decision depends on it. */
  | { readonly verb: 'say'; readonly message: Message }
  /** DRBD requests that the peer's copy be marked as outdated. */
  | { readonly verb: 'outdatePeer'; readonly resource: string; readonly timeoutMs: number }
  /** Queries whether a Heartbeat client, such as ipfail, runs on the peer. */
  | { readonly verb: 'askClient'; readonly client: string }
  /** Changes an attribute of the named node, by default of this one. */
  | ({ readonly verb: 'attribute'; readonly node?: string } & AttributeChange)
  /**
   * Clears the failed starts and stops of one group, or of all. It applies to this node; in crm mode to both nodes, or
   * to the named one.
   */
  | {
      readonly verb: 'cleanup';
      readonly group?: string;
      readonly node?: string;
      /** Also probes the group, which an administrator may have started or stopped manually. */
      readonly reprobe?: boolean;
    }
  /** Crm mode: sets a resource's fail count on the named node, by default on this one. */
  | { readonly verb: 'failures'; readonly resource: string; readonly node?: string; readonly count: number }
  /** Makes a group that runs here unmanaged until `manage`. `at` is the formatted wall-clock time, for display. */
  | { readonly verb: 'unmanage'; readonly group: string; readonly at: string; readonly onPeer?: boolean }
  | { readonly verb: 'manage'; readonly group: string; readonly onPeer?: boolean }
  /** Begins or ends the lasting standby of haresources mode. `onPeer` forwards a command to the peer. */
  | { readonly verb: 'setStandby'; readonly isOn: boolean; readonly onPeer?: boolean }
  /** An administrator confirms that the peer is off. */
  | {
      readonly verb: 'confirmOff';
      readonly node: string;
      /** The administrator's reason for overriding the fence devices. */
      readonly force?: string;
    }
  /** Fences a node, even if it is alive. */
  | { readonly verb: 'fence'; readonly node: string; readonly action: FenceAction }
  /** An administrator acknowledges the record of a split brain. */
  | { readonly verb: 'acknowledgeSplit' };
