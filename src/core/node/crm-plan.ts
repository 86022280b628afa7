/**
 * The messages between the daemon and the planner process in crm mode: a `CrmQuestion` describes the state of the
 * cluster, and a `CrmPlan` lists the actions that the scheduler wants. Both are small plain data without passwords. The
 * planner has the CIB and decides placement, but only the ownership gate permits a start. Journals record these types,
 * so a renamed property needs an entry in `serialized-names.ts`.
 */

import type { Problem } from '../base/result.ts';
import type { WitnessFacts } from '../cib/watchdog-options.ts';
import type { Safeguards } from '../protection/last-protection.ts';

/** The state of a resource on a node, as far as it is known. */
export type CrmPresence =
  | 'running'
  /** It runs, but needs a restart, usually because its parameters have changed. */
  | 'outdated'
  | 'stopped'
  /** A start, stop, migration or probe is in progress, or its result is unknown. */
  | 'changing'
  | 'start-failed'
  | 'stop-failed';

/** The failures of one operation of a resource on one node. `intervalMs` tells its monitors apart. */
export interface CrmFailure {
  readonly resource: string;
  readonly task: 'start' | 'stop' | 'monitor';
  readonly intervalMs: number;
  /** The agent's exit code, or 0 if an administrator has set the count. */
  readonly exitCode: number;
  /** The agent's exit reason. The peer's failures have none, because its report carries only codes. */
  readonly reason?: string;
  /** The fail count. 1,000,000 (INFINITY) means that one failure was fatal. */
  readonly count: number;
  /** Set if the resource has not recovered from this failure yet. */
  readonly isPresent?: true;
  /** Set on a failed monitor of a Promoted role until its instance has been restarted. A demotion does not end it. */
  readonly awaitsRestart?: true;
  /** The time since the last failure. It is an age because the nodes share no clock. */
  readonly ageMs: number;
}

/**
 * Returns whether the entry only says that a running resource is degraded (OCF API 1.1). That is shown, but causes no
 * action.
 */
export const isDegradedResult = ({ task, exitCode, count }: Pick<CrmFailure, 'task' | 'exitCode' | 'count'>): boolean =>
  task === 'monitor' && count === 0 && (exitCode === 190 || exitCode === 191);

/** What the daemon knows about one node, as input for the scheduler. */
export interface CrmNode {
  readonly name: string;
  /**
   * `gone`: the node has left cleanly, is confirmed to be off, or is silent and need not be fenced. `lost`: it is
   * silent and has to be fenced. `never`: this node has not seen it since it started.
   */
  readonly state: 'member' | 'joining' | 'leaving' | 'gone' | 'lost' | 'never';
  /** The state of each resource. A resource that is missing is not known on that node. */
  readonly resources: Readonly<Record<string, CrmPresence>>;
  /** The action in progress for resources that are `changing`. This is for display only. */
  readonly underWay?: Readonly<Record<string, 'start' | 'stop' | 'probe'>>;
  readonly failures: readonly CrmFailure[];
  readonly attributes: Readonly<Record<string, string>>;
  /**
   * For each resource that was renamed while it ran on that node, its former name. Its agent still receives that name,
   * and uses it in attribute names.
   */
  readonly called?: Readonly<Record<string, string>>;
  /** The resources to treat as unmanaged there: under `pairbeat unmanage`, or left running by an absent node. */
  readonly unmanaged?: readonly string[];
  /** The resources that must stay on that node, each with a resource that needs it there (groups/pins.ts). */
  readonly pinned?: Readonly<Record<string, string>>;
  /** The agents of resources that may run there but are no longer configured, such as `ocf:heartbeat:Dummy`. */
  readonly removedAgents?: Readonly<Record<string, string>>;
  /** The resources that are stopped there and cannot start, because the node's unfencing has failed. */
  readonly notUnfencedFor?: readonly string[];
  /** The resources under `shutdown-lock` for that node, with the age of each lock in milliseconds. */
  readonly awaited?: Readonly<Record<string, number>>;
  /**
   * The address resources whose network device has lost its link signal there. `lost` only states that, while `avoided`
   * also asks that the address run on the other node if it can.
   */
  readonly noCarrier?: Readonly<Record<string, 'avoided' | 'lost'>>;
  /** What the arbiter asks for on that node, by the first resource of each service. */
  readonly placements?: Readonly<Record<string, Placement>>;
}

export interface Placement {
  /**
   * `leave`: the node hands the service over. `avoid`: it gets the service only if the other node cannot run it. `hold`:
   * the same, until a time has passed or an administrator ends it. `stay`: the service remains in spite of the cause.
   */
  readonly kind: 'leave' | 'avoid' | 'hold' | 'stay';
  /** A hold with `delay` only postpones a failback. The end of any other hold makes one due in haresources mode. */
  readonly source: 'host' | 'check' | 'service' | 'ledger' | 'delay';
  /** A clause that names the node. */
  readonly cause: string;
}

export interface CrmQuestion {
  readonly id: number;
  /** The node that runs the plans (Pacemaker's DC), for display only. */
  readonly coordinator?: string;
  /** The digest of the configuration that the question refers to. */
  readonly configuration: string;
  readonly quorum: boolean;
  /** Whether a fence device or a witness is configured. */
  readonly canFence: boolean;
  /** The number of moves that the arbiter has ordered, if any. */
  readonly orders?: number;
  /** Present if this node has a witness. Only a situation for tools has it. */
  readonly witness?: WitnessFacts;
  /** The safeguards that do not come from the CIB. Only a situation for tools has them. */
  readonly inFiles?: Safeguards;
  /** The last change that lowered the protection, with the digest that it replaced. Only a situation for tools has it. */
  readonly protectionLoss?: { readonly replaced: string; readonly warning: Problem };
  readonly nodes: readonly CrmNode[];
  /** The actions around which the plan is to be made, and further resources that it must leave alone. */
  readonly inProgress?: readonly CrmAction[];
  readonly postponed?: readonly string[];
}

/** An action in progress. `probe` stands for any state in which it is unknown whether the resource runs. */
export type CrmAction = Pick<CrmTask, 'resource' | 'node'> & { readonly task: 'start' | 'stop' | 'migrate' | 'probe' };

/** The instance lists of a clone notification, named as in the variables that agents read. */
export const notificationKinds = [
  'start',
  'stop',
  'promote',
  'demote',
  'active',
  'inactive',
  'promoted',
  'unpromoted',
  'available',
] as const;

/**
 * The lists of one notification. An entry has the form `db:0@node1`, without a node for an inactive instance and
 * without an instance for a node alone.
 */
export type CrmNotification = Readonly<Partial<Record<(typeof notificationKinds)[number], readonly string[]>>>;

export interface CrmNotify {
  readonly type: 'pre' | 'post';
  readonly operation: 'start' | 'stop' | 'promote' | 'demote';
}

/**
 * One action of a plan. The Promoted role of a clone instance is a resource of its own here, so a promotion is a
 * `start` and a demotion is a `stop`.
 */
export interface CrmTask {
  /**
   * `migrate` is a live migration away from `node`, and `arrive` its arrival on `node`. `forget` clears the resource's
   * failures there.
   */
  readonly task: 'start' | 'stop' | 'forget' | 'notify' | 'migrate' | 'arrive';
  /** For the task `notify`, the action that the instance is notified of. */
  readonly notify?: CrmNotify;
  readonly resource: string;
  readonly node: string;
  /** The indexes in `tasks` of the tasks that must be done first. */
  readonly after: readonly number[];
  /** Set if the task must not begin before the lost node is confirmed to be off. */
  readonly afterFencing?: true;
  /**
   * With `afterFencing`, the resources and roles on the lost node whose stop this task waits for (crm/lost-peer.ts).
   */
  readonly afterLostStops?: readonly string[];
}

/**
 * The planner's answer to the question with the same `id`. It cannot force a start: the ownership gate, a check on the
 * starting node, still demands evidence that the other node does not run the resource.
 */
export interface CrmPlan {
  readonly id: number;
  /**
   * The tasks, in an order in which they can run. The list is empty if the cluster is as it should be, or cannot be
   * improved.
   */
  readonly tasks: readonly CrmTask[];
  /** The resources that have no tasks because they wait for an action in progress. */
  readonly postponed?: readonly string[];
  /** The nodes to be fenced, whether lost or not. */
  readonly fence?: readonly string[];
  /** The notification lists of clones with `notify=true`, by instance. */
  readonly notifications?: Readonly<Record<string, CrmNotification>>;
  /** The resources that should run but do not, with the scheduler's reason. */
  readonly idle: readonly IdleResource[];
  /** The time after which the answer may change although nothing else has. */
  readonly recheckInMs?: number;
  /** Absent if the configuration sets no limit. */
  readonly limits?: CrmLimits;
}

/** How many tasks may be in progress at once (crm/task-limits.ts). An absent number means no limit. */
export interface CrmLimits {
  /** `batch-limit`: on both nodes together. */
  readonly total?: number;
  /** `node-action-limit`: on each node. */
  readonly perNode?: number;
  /** `migration-limit`: live migrations. In a pair, each involves both nodes. */
  readonly migrations?: number;
}

export interface IdleResource {
  readonly resource: string;
  readonly why: string;
  readonly advice?: string;
}
