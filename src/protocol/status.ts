/**
 * What `status` answers, and what the page, `cl_status` and monitoring read. Additive only: fields are never renamed
 * or removed. Ages say how old a statement is; what is not known is said to be unknown (S20).
 */
import type { FailoverReport } from '../core/journal/waterfall.ts';
import type { ServiceReport, WatchdogReport } from './care-report.ts';

export type { FailoverReport };

export type Protection = 'PROTECTED' | 'UNPROTECTED' | 'CANNOT FAIL OVER';

export interface StatusReport {
  readonly apiVersion: '1';
  readonly product: { readonly name: 'pairbeat'; readonly version: string };
  readonly node: string;
  readonly generation: number;
  readonly uptimeMs: number;
  readonly pid: number;
  readonly hostPid: number;
  readonly configuration: {
    readonly directory: string;
    readonly digest: string;
    readonly keepaliveMs: number;
    readonly deadtimeMs: number;
    readonly autoFailback: string;
    /** Present if pairbeat.conf has `status_exit_code zero`. */
    readonly statusExitCode?: 'zero';
  };
  /** Whether anything has failed; an older daemon does not say. */
  readonly condition?: ConditionReport;
  readonly protection: { readonly state: Protection; readonly reason: string; readonly advice: string };
  /** `crm`: ha.cf asks for crm mode, in which this version manages nothing. Older daemons do not say. */
  readonly resourceManager?: 'haresources' | 'crm';
  /** cl_status rscstatus: local, foreign, all, none, transition. */
  readonly resourceStatus: 'local' | 'foreign' | 'all' | 'none' | 'transition';
  readonly nodes: readonly NodeReport[];
  /** Addresses outside the cluster, as this node reaches them. */
  readonly pingNodes?: readonly PingNodeReport[];
  readonly groups: readonly GroupReport[];
  /** Programs of respawn and failfast lines, in the order of starting; absent without any. */
  readonly services?: readonly ServiceReport[];
  /** Where ha.cf has stonith lines. */
  readonly fencing?: FencingReport;
  /** Older daemons do not say. */
  readonly quorum?: QuorumReport;
  /** Present while this node waits for a peer that it has not heard. */
  readonly peerWait?: PeerWaitReport;
  /** The device of the watchdog line; absent without one. */
  readonly watchdog?: WatchdogReport;
  readonly weakAuthentication: readonly string[];
  /** Present after a healed split in which anything ran twice, until acknowledged. */
  readonly split?: { readonly sinceMs: number; readonly groups: readonly string[]; readonly text: string };
  /** While the files of the two nodes differ and the other one has said in what. */
  readonly configurationDifference?: ConfigurationDifferenceReport;
  readonly alarms: readonly { readonly code: string; readonly text: string; readonly ageMs: number }[];
  readonly counters: Readonly<Record<string, number>>;
  /** The last failover seen by this node: phases in milliseconds (detect, decide, start, announce, total). */
  readonly lastFailover?: FailoverReport;
}

export interface PeerWaitReport {
  /** The action of this node if the peer is not heard: start resources, fence the peer, or go on waiting. */
  readonly next: 'takeover' | 'fence' | 'wait';
  readonly waitedMs: number;
  /** Absent if the wait has no time limit. */
  readonly remainingMs?: number;
  readonly text: string;
}

export interface ConditionReport {
  /** `down`: a group serves nobody, as far as this node knows. `degraded`: all of them serve, and something is wrong. */
  readonly state: 'healthy' | 'degraded' | 'down';
  /** Worst first; empty when healthy. */
  readonly troubles: readonly {
    readonly state: 'degraded' | 'down';
    readonly code: string;
    readonly text: string;
    readonly advice: string;
  }[];
}

export interface FencingReport {
  /** Those that this node may use against the other one, in the order of ha.cf. */
  readonly devices: readonly {
    readonly name: string;
    readonly type: string;
    /** As it last answered. */
    readonly state: 'unknown' | 'ok' | 'failing';
    readonly ageMs?: number;
    readonly detail?: string;
  }[];
  /** Whether the other node could fence this one, as it last said; absent while it is not in contact, or does not tell. */
  readonly peer?: {
    readonly state: 'works' | 'unasked' | 'failing' | 'lied' | 'none' | 'unconfigured';
    readonly device?: string;
    /** Since that device last answered. */
    readonly ageMs?: number;
  };
  readonly action: 'reset' | 'off';
  readonly timeoutMs: number;
  readonly delayMs: number;
  readonly waitForAll: boolean;
  /** What is done about the other node now; `confirmed`: it is known to be off. */
  readonly request: 'idle' | 'waiting' | 'attempting' | 'recording' | 'confirmed';
  /** Attempts of the present or the last request. */
  readonly attempts: number;
  readonly lastFailure?: string;
  /** The same in words; absent while nothing is under way or proven. */
  readonly now?: string;
  /** The last attempts of this node against the other one, newest first. */
  readonly history?: readonly FencePastReport[];
}

export interface FencePastReport {
  readonly ageMs: number;
  readonly device: string;
  readonly action: 'reset' | 'off';
  readonly outcome: 'confirmed' | 'failed' | 'unknown';
  /** Who had ordered it; absent: the cluster itself. */
  readonly who?: string;
}

export interface QuorumReport {
  readonly quorate: boolean;
  /** Of the nodes that are there. */
  readonly votes: number;
  readonly expected: number;
  readonly reason: string;
  readonly nodes: readonly { readonly name: string; readonly votes: number; readonly here: boolean }[];
  readonly twoNode: boolean;
  readonly waitForAll: boolean;
  /** What a node without quorum does about its resources; only in crm mode. */
  readonly noQuorumPolicy?: string;
}

export interface NodeReport {
  readonly name: string;
  readonly self: boolean;
  readonly uuid: string;
  /** init, up, active, dead; of a ping node init, ping, dead. */
  readonly status: string;
  readonly generation: number;
  /** Age of the last status message; undefined for self or never heard. */
  readonly lastHeardMs?: number;
  readonly deadtimeMs?: number;
  readonly product: 'pairbeat' | 'heartbeat' | 'unknown';
  readonly configurationDigest?: string;
  /** Absent until the node was heard. */
  readonly keys?: KeysOfNode;
  /** As hb_setweight and hb_setsite set them, 100 and none where they are missing; they decide nothing. */
  readonly weight?: number;
  readonly site?: string;
  /** How many ping nodes it reaches, where ha.cf names any. Of the other node: as it last said. */
  readonly livePingNodes?: number;
  /** Its attributes; of the other node as it last said. */
  readonly attributes?: Readonly<Record<string, string>>;
  readonly links: readonly {
    readonly link: string;
    readonly device: string;
    readonly up: boolean;
    readonly lastHeardMs?: number;
  }[];
}

/** Lines in one spelling, whatever the files look like. At most a hundred of each side; `omitted` counts the others. */
export interface ConfigurationDifferenceReport {
  readonly onlyHere: readonly string[];
  readonly onlyThere: readonly string[];
  readonly omitted: number;
}

/** Numbers in authkeys. */
export interface KeysOfNode {
  readonly signsWith: number;
  /** Absent when the node does not say, as a real Heartbeat. */
  readonly accepts?: readonly AcceptedKey[];
}

export interface AcceptedKey {
  readonly index: number;
  readonly method: string;
  /** Of the other node's key. `same`: as under that number here. `other`: another method or secret. */
  readonly agreement?: 'same' | 'other' | 'unknown';
}

export interface PingNodeReport {
  readonly name: string;
  readonly kind: 'ping' | 'ping_group';
  readonly addresses: readonly string[];
  /** init, ping, dead. */
  readonly status: string;
  /** Age of the last answer. */
  readonly lastHeardMs?: number;
}

export interface GroupReport {
  readonly key: string;
  readonly owner: string;
  readonly resources: readonly string[];
  /** Node name to what that node says of the group: running, starting, stopping, stopped, stop-failed, start-failed, unknown. */
  readonly holdings: Readonly<Record<string, string>>;
  /** Age of the peer's statement. */
  readonly peerStatementMs?: number;
  /** Why this node runs it (evidence of the last start), in words. */
  readonly because?: string;
  /** The last operation that failed here, in words. */
  readonly lastFailure?: string;
  /** Crm mode: an instance of a clone, which may run on both nodes at once. */
  readonly shared?: true;
  /** Crm mode: the Promoted role of this resource. Running means promoted. */
  readonly roleOf?: string;
  /** Crm mode: it runs nowhere although it should, and why. */
  readonly idle?: string;
  /** What is being started or stopped here for longer than a minute: what is waited for. */
  readonly underWay?: UnderWayReport;
  /** Hands off: who said so, and when (wall clock). `node`: the node that keeps its hands off. */
  readonly unmanaged?: { readonly node: string; readonly who?: string; readonly at?: string };
  /** Present while the group runs here. */
  readonly monitoring?: MonitoringReport;
}

export interface UnderWayReport {
  readonly resource: string;
  readonly action: 'start' | 'stop';
  readonly sinceMs: number;
  /** It is killed then, and counts as failed. */
  readonly limitMs: number;
  /** Of the script: `kill -- -NUMBER` ends it sooner. Absent where there is none. */
  readonly processGroup?: number;
}

export interface MonitoringReport {
  /** Failures found within the window; at `failuresMax` the group is given up here. */
  readonly failures: number;
  readonly failuresMax: number;
  /** Restarts in place since the daemon began. */
  readonly restarts: number;
  readonly resources: readonly {
    readonly resource: string;
    /** running, stopped, failed, unknown, unreliable, unasked. */
    readonly status: 'running' | 'stopped' | 'failed' | 'unknown' | 'unreliable' | 'unasked';
    readonly ageMs?: number;
  }[];
}
