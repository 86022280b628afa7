/** What a node says of itself and its groups, decoded (report.ts). */
import type { NodeName } from '../../base/types.ts';
import type { CrmFailure, CrmNotification, CrmNotify } from '../crm-plan.ts';
import type { OwnershipState } from './ownership-state.ts';

/** As said to the peer: still asking, the address is here, something else runs here, nothing does. */
export type ProbeResult = 'probing' | 'address' | 'service' | 'nothing';

export interface ReportedResource {
  readonly id: string;
  readonly reserved: boolean;
}

export type ReportStage = 'joining' | 'member' | 'leaving' | 'left' | 'paused';

export interface GroupStatement {
  readonly key: string;
  readonly ownership: OwnershipState;
  /** Started on silence alone since the last time both agreed: such a holder yields after a split. */
  readonly takenUnfenced: boolean;
  /** Somebody works on it there: it is not given away. */
  readonly unmanaged?: boolean;
  /** The configuration leaves it unmanaged there, so it keeps running when the sender's daemon ends. */
  readonly staysRunning?: boolean;
  /** Whether clients could reach it there, by the carrier of its device; absent where nobody knows. */
  readonly served?: boolean;
  /** Only while the sender does not know yet what becomes of what already ran there when its daemon started. */
  readonly probeResult?: ProbeResult;
  /** Who owns the group by the sender's haresources. */
  readonly owner: string;
  /** What it consists of; only while the lists of the two nodes differ. */
  readonly resources?: readonly ReportedResource[];
}

export interface Report {
  readonly version: number;
  readonly ack: number;
  /** The incarnation of the peer whose versions `ack` counts; 0 when none was heard. */
  readonly ackGeneration: number;
  readonly stage: ReportStage;
  readonly groups: readonly GroupStatement[];
  /** Only from a node whose ha.cf names ping nodes. */
  readonly pings?: PingReport;
  /** The peer's incarnation that the sender has fenced: to be read by the one that it believes dead. */
  readonly fenced?: number;
  /** Digest of the resource lists of all groups; absent in what an older version says. */
  readonly lists?: string;
  /** Only in crm mode. */
  readonly crm?: CrmReport;
}

/** The unmanaged resources that the peer last held (unmanaged-at-peer.ts). */
export interface UnmanagedAtPeer {
  readonly node: string;
  readonly groups: readonly string[];
  /** All other resources that the peer listed. */
  readonly others: readonly string[];
}

/** How many ping nodes answer the sender: now, and when it found the split that is being settled. */
export interface PingReport {
  readonly live: number;
  readonly disputed?: number;
}

/** A notification that the coordinator wants to have delivered. */
export interface NotifyCall extends CrmNotify {
  /** Unique in its life. */
  readonly id: string;
  readonly resource: string;
}

/** What a node says of crm mode in each report. */
export interface CrmReport {
  readonly coordinator: NodeName;
  /** It can coordinate: it is no longer joining, does not leave, and has a configuration. */
  readonly canCoordinate: boolean;
  /** Beginning of the digest of its configuration. */
  readonly configuration: string;
  /** Groups that the coordinator wants the other node to stop. What it is to start is offered. */
  readonly stops: readonly string[];
  /** Groups that may run on both nodes, and that the other one is to start: an offer would say that they do not run here. */
  readonly starts: readonly string[];
  /** Instances of the other node that a plan takes the role from, or stops: they are not asked how they are before that is over. */
  readonly suspendedMonitors?: readonly string[];
  /** Groups that the other one is to send over here while they run. */
  readonly moves: readonly string[];
  readonly calls: readonly NotifyCall[];
  /** Calls of the other node that are over here. */
  readonly answered: readonly string[];
  /** What agents are told with all that is done to these clones at the other node. */
  readonly notices: Readonly<Record<string, CrmNotification>>;
  /** Without ages: these are counted from when it was heard. */
  readonly failures: readonly Omit<CrmFailure, 'ageMs'>[];
  /** What runs with other parameters than the configuration has now. */
  readonly outdated?: readonly string[];
  /** By thing: the former name by which its agent here is called. */
  readonly formerNames?: Readonly<Record<string, string>>;
  /** A stop has failed here, and the plan of this node says that the other one is to fence it. */
  readonly requestsFencing?: true;
}

/** The part of a manager's state that remembers the peer's unmanaged resources. */
export interface UnmanagedAtPeerStore {
  unmanagedAtPeer?: UnmanagedAtPeer | undefined;
  /** The record as it was last written to disk. It is absent as long as there has been nothing to write. */
  unmanagedAtPeerRecorded?: string;
}
