/**
 * Defines the model of the cluster's state, which is the `cluster` field of the status report. It is the same in both
 * modes and on both nodes: the nodes, the resources, and one verdict. Every output that judges the cluster (`pairbeat
 * status`, `check-health`, the HTTP routes, metrics and alerts) renders this model and decides nothing itself.
 *
 * Any user may read it, so it holds no resource parameters except addresses.
 */

import type { Finding } from '../core/findings/report.ts';
import type { ReplicationReport } from '../core/replication/report.ts';

export interface ClusterModel {
  /** This node first. */
  readonly nodes: readonly ClusterNode[];
  /** In configuration order. Fence devices are not listed, because they serve no client. */
  readonly resources: readonly ClusterResource[];
  readonly verdict: Verdict;
}

export interface ClusterNode {
  readonly name: string;
  readonly online: boolean;
  readonly standby: boolean;
  readonly maintenance: boolean;
  /** Set in crm mode on the node that runs the scheduler's plans (Pacemaker's DC). */
  readonly coordinator?: true;
}

/** A primitive of the CIB, or one resource of a haresources line. An anonymous clone has one entry for both nodes. */
export interface ClusterResource {
  /** The ID in the CIB (`web:1` for an instance of a unique clone), or the resource as written in haresources. */
  readonly id: string;
  /** The key of its entry in `StatusReport.groups`. */
  readonly key: string;
  /** Such as `ocf:heartbeat:IPaddr2`, or the name of the script. */
  readonly agent: string;
  /** The ID of the enclosing group, or the key of the haresources line. */
  readonly group?: string;
  /** The ID of the enclosing clone. */
  readonly clone?: string;
  /** Set if the clone is promotable. Its service is then the promoted role. */
  readonly promotable?: true;
  /** The IP address that the resource provides, without prefix and device. */
  readonly address?: string;
  /** False if it is stopped on purpose: by `target-role`, also that of its group, its clone or a dependency. */
  readonly shouldRun: boolean;
  /** False if the cluster would neither restart nor move it: it is unmanaged, or in maintenance. */
  readonly managed: boolean;
  /** Set in crm mode if it should run and counts as running, but is not managed and no monitor checks that. */
  readonly unchecked?: true;
  /** The only node with its current data, and the folder. `node` is absent if that host has been replaced. */
  readonly data?: { readonly node?: string; readonly folder: string };
  /** A move would empty an unlogged table, and that loss has not been accepted. */
  readonly hasUnloggedData?: true;
  /** Without protection, it is taken over only after `pairbeat confirm-off`. */
  readonly awaitsProtection?: true;
  /** The nodes on which it serves clients now. For a promotable clone, these are the nodes on which it is promoted. */
  readonly servingOn: readonly string[];
  /** Its state on each node, by node name. */
  readonly on: Readonly<Record<string, ResourceOnNode>>;
  /**
   * By node name, whether it would serve after the loss of that node. It is empty for a resource that should not run.
   */
  readonly survivesLossOf: Readonly<Record<string, Survival>>;
  /** Present while the agent of a running instance reports on its replication. */
  readonly replication?: Replication;
  /** What the agent of a running instance has found. All but the notes are also reasons of the verdict. */
  readonly findings?: readonly (Finding & { readonly node: string })[];
}

/** The worse of the two nodes' reports. */
export interface Replication extends Omit<ReplicationReport, 'role'> {
  /** Whether the replica is current, so that the resource can move. */
  readonly redundant: boolean;
  readonly rejoin: 'automatic' | 'manual';
  /** The node whose agent has reported the state. It is absent if the state follows from a missing report. */
  readonly reportedBy?: string;
}

export interface ResourceOnNode {
  /** `failed` means that a start, a stop or a monitor has failed there, and that it has not recovered. */
  readonly state: 'running' | 'starting' | 'stopping' | 'stopped' | 'failed' | 'unknown';
  /** Set with `failed` if a monitor has failed and the cluster has not stopped the resource since. */
  readonly isActive?: true;
  /** Present while an instance of a promotable clone runs there. */
  readonly role?: 'promoted' | 'unpromoted';
  /** 1,000,000 stands for INFINITY. In haresources mode it counts for the line, and is known only for this node. */
  readonly failCount: number;
  /** The fail count at which the node stops running the resource. It is absent if there is no limit. */
  readonly failureThreshold?: number;
  /** Why a start or a promotion there would fail, according to a finding. */
  readonly unready?: string;
  /** The code of that finding. */
  readonly unreadyCode?: string;
  /** The last report of the agent there, while the resource starts or runs. */
  readonly replication?: ReplicationReport;
}

/** `unknown` means that the scheduler has not answered for the present state. It never counts as `yes`. */
export type Survival =
  | { readonly answer: 'yes' }
  | {
      readonly answer: 'no' | 'unknown';
      /** The message code of the reason. Release 1.2.0 does not give it. */
      readonly code?: string;
      readonly reason: string;
    };

export interface Verdict {
  /**
   * `down`: something that should run does not serve its clients. `degraded`: everything serves, but something is
   * wrong, or the loss of a node would not be survived.
   */
  readonly state: 'ok' | 'degraded' | 'down';
  /** Whether everything that should run would survive the loss of either node now. If false, the state is not `ok`. */
  readonly canFailOver: boolean;
  /** Most serious first. The list is empty exactly if the state is `ok`. */
  readonly reasons: readonly VerdictReason[];
}

/** The code of the reason for a unit that runs, but has not answered since its recent start. It is no failure yet. */
export const startingCode: string = 'unit-starting';

export interface VerdictReason {
  readonly state: 'degraded' | 'down';
  /** A stable problem code. */
  readonly code: string;
  /** What it is about, such as a resource or a path. Of several resources, it is the first. */
  readonly subject?: string;
  readonly text: string;
  readonly advice: string;
  /** The subject of an earlier reason that explains this one. The terminal and the page omit such a reason. */
  readonly followsFrom?: string;
  /** Set on the reasons why `canFailOver` is false. */
  readonly blocksFailover?: true;
  /** Why the service stays where it fails, which `advice` explains. `remainingMs` is absent if time does not end that. */
  readonly wait?: { readonly reason: string; readonly remainingMs?: number };
}
