/**
 * Defines the status report of a node. It is the output of `pairbeat status --json`, and the input of `cl_status`, the
 * HTTP server and monitoring.
 *
 * Fields are only ever added, never renamed or removed, and an optional field may be missing because the daemon is from
 * an older release. Information from the peer carries its age, and an unknown state is reported as unknown (invariant
 * S20, the status is honest). In crm mode each entry of `groups` is one resource instance.
 */

import type { FailoverReport } from '../core/journal/waterfall.ts';
import type { UnitRequest } from '../core/network/client-request.ts';
import type { ClusterModel } from './cluster-model.ts';
import type { NodeReadiness } from './readiness.ts';
import type { RehearsalStatus } from './rehearsal.ts';
import type { RespawnReport, WatchdogReport } from './supervision-report.ts';
import type { UnitGuardReport } from './unit-guard.ts';
import type { UpgradeStatus } from './upgrade.ts';
import type { WitnessReport } from './witness-status.ts';

export type { FailoverReport };

/**
 * Whether the resources would safely survive the failure of a node right now. `PROTECTED` means a failover with
 * fencing or an enforced lease, and `UNPROTECTED` one without, which risks a split brain.
 */
export type Protection = 'PROTECTED' | 'UNPROTECTED' | 'CANNOT FAIL OVER';

export interface StatusReport {
  readonly apiVersion: '1';
  readonly product: { readonly name: 'pairbeat'; readonly version: string };
  readonly node: string;
  /** The number of this run of the daemon. It is stored on disk, and increases with every run. */
  readonly generation: number;
  readonly uptimeMs: number;
  readonly pid: number;
  /** The process ID of the agent host, the separate process that runs resource agents. */
  readonly hostPid: number;
  /** The kernel can remove every resource at the end of a lease, so a witness needs no watchdog. */
  readonly hasOnlyAddresses?: true;
  readonly configuration: {
    readonly directory: string;
    /** A hash of the configuration, which the two nodes compare. */
    readonly digest: string;
    readonly keepaliveMs: number;
    readonly deadtimeMs: number;
    readonly autoFailback: string;
    /** Present if pairbeat.conf has `status_exit_code zero`. */
    readonly statusExitCode?: 'zero';
  };
  /** The nodes, the resources and the verdict. `condition` and `protection` are derived from that verdict. */
  readonly cluster?: ClusterModel;
  /** Whether the pair is healthy, degraded or down, with the reasons. */
  readonly condition?: ConditionReport;
  readonly protection: { readonly state: Protection; readonly reason: string; readonly advice: string };
  /** Present while the peer is up, if all fence devices of a node would fail with it and no witness covers that. */
  readonly fencingGaps?: {
    readonly losses: readonly {
      readonly node: string;
      readonly name: string;
      readonly isAccepted: boolean;
      readonly text: string;
    }[];
    /** The line under PROTECTED. It leaves out the accepted losses. */
    readonly warning?: string;
  };
  /** The mode that ha.cf selects. */
  readonly resourceManager?: 'haresources' | 'crm';
  /** The classes of groups that run on this node, as `cl_status rscstatus` prints them. */
  readonly resourceStatus: 'local' | 'foreign' | 'all' | 'none' | 'transition';
  readonly nodes: readonly NodeReport[];
  /** The ping nodes, and whether this node reaches them. */
  readonly pingNodes?: readonly PingNodeReport[];
  readonly groups: readonly GroupReport[];
  /** The programs of `respawn` and `failfast` lines, in start order. It is absent if there are none. */
  readonly services?: readonly RespawnReport[];
  /** The state of fencing. It is present if fencing is configured. */
  readonly fencing?: FencingReport;
  /** Whether this node has quorum, and why. */
  readonly quorum?: QuorumReport;
  /** Present if this node has a witness. */
  readonly witness?: WitnessReport;
  /** Present while this node waits for a peer that it has not seen. */
  readonly peerWait?: PeerWaitReport;
  /** The watchdog device. It is absent if ha.cf has no `watchdog` line. */
  readonly watchdog?: WatchdogReport;
  /** The weaknesses of the keys in authkeys, as texts. */
  readonly weakAuthentication: readonly string[];
  /**
   * Present after a split brain in which a resource ran on both nodes, until an operator acknowledges it. `sinceMs` is
   * the time since the split ended.
   */
  readonly split?: { readonly sinceMs: number; readonly groups: readonly string[]; readonly text: string };
  /** Present while the files of the two nodes differ and the peer has sent its lines. */
  readonly configurationDifference?: ConfigurationDifferenceReport;
  readonly alarms: readonly { readonly code: string; readonly text: string; readonly ageMs: number }[];
  readonly counters: Readonly<Record<string, number>>;
  /** The phases of the pair's last failover, in milliseconds (detect, decide, start, announce, total). */
  readonly lastFailover?: FailoverReport;
  /** The last `pairbeat drill` on either node. */
  readonly lastDrill?: DrillReport;
  /** It is absent if there are none, and for users who are not operators. */
  readonly earlierFailures?: readonly EarlierFailure[];
  /** It is absent on a machine without systemd. */
  readonly unitGuard?: UnitGuardReport;
  /** The requests that monitor the units, and the recipients of alerts without secrets. Only operators get them. */
  readonly requests?: readonly UnitRequest[];
  readonly alertRecipients?: readonly string[];
  /** This node's setting of `pairbeat health-failover`. */
  readonly healthFailover?: { readonly isOn: boolean };
  /** What each node has checked and found, once it has a result. */
  readonly readiness?: readonly NodeReadiness[];
  /** What the public status has instead, while a finding has private details. `pairbeat serve` needs it too. */
  readonly publicModel?: Required<Pick<StatusReport, 'condition' | 'protection'>> & {
    readonly verdict: ClusterModel['verdict'];
    /** The texts in `cluster.resources` that differ, each with its public form. A second list could be too large. */
    readonly resourceTexts: readonly (readonly [string, string])[];
  };
  readonly rehearsal?: RehearsalStatus;
  /** Sentences about moves that would have to wait, although nothing fails now. */
  readonly recoveryNotes?: readonly string[];
  readonly upgrade?: UpgradeStatus;
}

export interface DrillReport {
  /** When the drill ended, in milliseconds since 1970 by the clock of `node`. */
  readonly atMs: number;
  readonly who: string;
  /** The node on which the command ran. */
  readonly node: string;
  readonly outcome: 'passed' | 'failed';
  /** The longest outage of the switchover, and of the way back. Each is absent if it was not measured. */
  readonly outageMs?: number;
  readonly returnOutageMs?: number;
  /** What was moved and how the outage was measured, or why the drill failed. */
  readonly text: string;
}

export interface PeerWaitReport {
  /** The action of this node if the peer does not appear: start resources, fence the peer, or keep waiting. */
  readonly next: 'takeover' | 'fence' | 'wait';
  readonly waitedMs: number;
  /** Absent if the wait has no timeout. */
  readonly remainingMs?: number;
  readonly text: string;
}

export interface ConditionReport {
  /**
   * `down` means that a group is unavailable, as far as this node knows. `degraded` means that all groups are available
   * but there is another problem.
   */
  readonly state: 'healthy' | 'degraded' | 'down';
  /** The problems, most serious first. The list is empty if the pair is healthy. */
  readonly troubles: readonly {
    readonly state: 'degraded' | 'down';
    readonly code: string;
    readonly text: string;
    readonly advice: string;
  }[];
}

export interface FencingReport {
  /** The devices with which this node can fence the peer, in configuration order. */
  readonly devices: readonly {
    readonly name: string;
    readonly type: string;
    /** The result of the last check of the device. */
    readonly state: 'unknown' | 'ok' | 'failing';
    readonly ageMs?: number;
    readonly detail?: string;
  }[];
  /**
   * Whether the peer can fence this node, according to its last keepalive. It is absent while the peer is out of
   * contact or does not report it. `unasked`: its device has not been checked yet. `lied`: the device confirmed that a
   * live node was off. `none`: it has no device for this node. `unconfigured`: it has no fencing at all.
   */
  readonly peer?: {
    readonly state: 'works' | 'unasked' | 'failing' | 'lied' | 'none' | 'unconfigured';
    readonly device?: string;
    /** The time since the last check of that device. */
    readonly ageMs?: number;
  };
  readonly action: 'reset' | 'off';
  readonly timeoutMs: number;
  readonly delayMs: number;
  /** If true, a node that boots without its peer waits for it or for an operator, instead of fencing it. */
  readonly waitForAll: boolean;
  /**
   * The state of the current request to fence the peer. `recording` means that a device has confirmed it, and that is
   * being written to disk. `confirmed` means that the peer is known to be off.
   */
  readonly request: 'idle' | 'waiting' | 'attempting' | 'recording' | 'confirmed';
  /** What has confirmed that the peer runs nothing. `witness` means that its lease has ended. */
  readonly confirmedBy?: 'device' | 'operator' | 'witness';
  /** The number of attempts of the current or the last request. */
  readonly attempts: number;
  readonly lastFailure?: string;
  /** The state of the request as a sentence. It is absent while the request is idle. */
  readonly now?: string;
  /** This node's recent attempts to fence the peer, newest first. */
  readonly history?: readonly FenceAttemptReport[];
}

export interface FenceAttemptReport {
  readonly ageMs: number;
  readonly device: string;
  readonly action: 'reset' | 'off';
  readonly outcome: 'confirmed' | 'failed' | 'unknown';
  /** The user who requested the fencing. It is absent if the cluster decided to fence. */
  readonly who?: string;
}

export interface QuorumReport {
  readonly quorate: boolean;
  /** The votes that this node can count: those of the online nodes, of the witness, and one that was ceded to it. */
  readonly votes: number;
  readonly expected: number;
  readonly reason: string;
  /** `here` marks a node that is online. */
  readonly nodes: readonly { readonly name: string; readonly votes: number; readonly here: boolean }[];
  /**
   * The third vote, while this node is bound to a witness. `here` means that it counts for this node. `holder` has it
   * while the nodes are apart, and `cededBy` has given its own vote to the other node.
   */
  readonly witness?: {
    readonly votes: number;
    readonly here: boolean;
    readonly holder?: string;
    readonly cededBy?: string;
  };
  /** As in Corosync, `twoNode` lets one node alone have quorum, and `waitForAll` only after it has seen its peer. */
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  /** The `no-quorum-policy` option. It is present only in crm mode. */
  readonly noQuorumPolicy?: string;
}

export type AbsenceProof = 'device' | 'operator' | 'witness' | 'shutdown';

export interface NodeReport {
  readonly name: string;
  readonly self: boolean;
  readonly uuid: string;
  /** One of init, up, active and dead. For a ping node it is init, ping or dead. */
  readonly status: string;
  readonly generation: number;
  /** The age of the node's last keepalive. It is absent for this node and for a peer that was never seen. */
  readonly lastHeardMs?: number;
  readonly deadtimeMs?: number;
  /** Present for a peer that is not online: its UUID when it was last seen, and what proves that it runs nothing. */
  readonly absence?: { readonly uuid: string; readonly proof?: AbsenceProof };
  readonly product: 'pairbeat' | 'heartbeat' | 'unknown';
  readonly configurationDigest?: string;
  /** The node's keys. It is absent until the node has been seen. */
  readonly keys?: KeysOfNode;
  /**
   * The weight and site that `hb_setweight` and `hb_setsite` set (default: 100 and none). They do not affect any
   * decision.
   */
  readonly weight?: number;
  readonly site?: string;
  /** The number of ping nodes that the node reaches, if ha.cf names any. For the peer it is the last reported value. */
  readonly livePingNodes?: number;
  /** The node's transient attributes. For the peer they are the last reported values. */
  readonly attributes?: Readonly<Record<string, string>>;
  readonly links: readonly {
    readonly link: string;
    readonly device: string;
    readonly up: boolean;
    readonly lastHeardMs?: number;
  }[];
}

/**
 * The differing configuration lines, in normalized form. Each list has at most 100 lines, and `omitted` counts the
 * others.
 */
export interface ConfigurationDifferenceReport {
  readonly onlyHere: readonly string[];
  readonly onlyThere: readonly string[];
  readonly omitted: number;
}

/** The keys that a node signs with and accepts, by their numbers in authkeys. */
export interface KeysOfNode {
  readonly signsWith: number;
  /** Absent if the node does not report its keys, as with Heartbeat 3. */
  readonly accepts?: readonly AcceptedKey[];
}

export interface AcceptedKey {
  readonly index: number;
  readonly method: string;
  /**
   * How the peer's key compares with this node's key of the same number. `other` means a different method or secret.
   */
  readonly agreement?: 'same' | 'other' | 'unknown';
}

export interface PingNodeReport {
  readonly name: string;
  readonly kind: 'ping' | 'ping_group';
  readonly addresses: readonly string[];
  /** One of init, ping and dead. */
  readonly status: string;
  /** The age of the last reply. */
  readonly lastHeardMs?: number;
}

export interface GroupReport {
  readonly key: string;
  /** The preferred node. */
  readonly owner: string;
  readonly resources: readonly string[];
  /**
   * The state of the group on each node, by node name: running, starting, stopping, stopped, stop-failed, start-failed
   * or unknown.
   */
  readonly holdings: Readonly<Record<string, string>>;
  /** The age of the peer's last keepalive with its group states. */
  readonly peerStatementMs?: number;
  /**
   * Why the last start on this node was safe, as text: for example, that the peer had stopped the group or was fenced.
   */
  readonly because?: string;
  /** The last failed operation on this node, as text. */
  readonly lastFailure?: string;
  /** Haresources mode: for each node that a check, a sickness or earlier moves speak against, a clause that says so. */
  readonly checks?: Readonly<Record<string, string>>;
  /** Set in crm mode for an instance of a clone, which may run on both nodes at once. */
  readonly shared?: true;
  /** Set in crm mode if this entry is the Promoted role of the named resource. "Running" then means promoted. */
  readonly roleOf?: string;
  /** In crm mode, the reason why the resource is stopped although it should run. */
  readonly idle?: string;
  /** A start or stop that has been running on this node for more than a minute. */
  readonly underWay?: LongOperationReport;
  /** Set if the group is unmanaged: on which node, at whose request, and since when (wall clock). */
  readonly unmanaged?: { readonly node: string; readonly who?: string; readonly at?: string };
  /** Present while the group runs on this node. */
  readonly monitoring?: MonitoringReport;
}

export interface LongOperationReport {
  readonly resource: string;
  readonly action: 'start' | 'stop';
  /** How long the operation has been running. */
  readonly sinceMs: number;
  /** The timeout, after which the operation is killed and counts as failed. */
  readonly limitMs: number;
  /** The process group of the agent, if it has one. `kill -- -NUMBER` ends the operation early. */
  readonly processGroup?: number;
}

export interface MonitoringReport {
  /** The number of failures within the failure window. At `failuresMax`, this node stops running the group. */
  readonly failures: number;
  readonly failuresMax: number;
  /** The number of restarts on this node since the daemon started. */
  readonly restarts: number;
  readonly resources: readonly {
    readonly resource: string;
    /**
     * The result of the last status check. `unasked` means that there has been none, and `unreliable` that the script's
     * status cannot be trusted.
     */
    readonly status: 'running' | 'stopped' | 'failed' | 'unknown' | 'unreliable' | 'unasked';
    readonly ageMs?: number;
  }[];
}

/** The part of the status that `crm_node` needs. Its cost to the daemon does not depend on the number of resources. */
export interface MembershipReport {
  readonly node: string;
  readonly nodes: readonly Pick<NodeReport, 'name' | 'status'>[];
  readonly quorum?: Pick<QuorumReport, 'quorate'>;
}

/** A failure after which the node has not succeeded with the resource. */
export interface EarlierFailure {
  readonly node: string;
  /** The `key` and the `id` of the resource in the cluster's model. */
  readonly key: string;
  readonly resource: string;
  readonly kind: 'start' | 'promotion' | 'drill';
  /** The unit's lines in the journal, or else the agent's reason. */
  readonly error?: string;
}
