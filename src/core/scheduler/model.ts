/**
 * The types that pass between the four stages of the scheduler (docs/internals/scheduler-rules.md):
 *
 *  1. `cluster-state/` reads the CIB into a `ClusterState`.
 *  2. `placement/` assigns a node and a role to each primitive (`Placement`).
 *  3. `actions/` creates the `Action`s that could lead from the current state to that placement.
 *  4. `transition/` completes the `Dependency`s between them, and resolves which actions run, and in which order (`Decision`).
 *
 * Each stage is a pure function of the previous ones, and records its reasons as data. Resources and nodes are compared
 * by identity, and can be map keys. Lists are in configuration order, except that nodes are sorted by name, so
 * equivalent CIBs give identical results.
 */
import type { Cib } from '../cib/model.ts';
import type { Colocation, Location, Order, TicketDependency } from './constraint-model.ts';

export type { Colocation, Location, Order, OrderedAction, TicketDependency } from './constraint-model.ts';

/** The inputs that the pure core cannot obtain itself. */
export interface Environment {
  /** The current time, in seconds since 1970. */
  readonly nowS: number;
  /** Returns by how many seconds local time is ahead of UTC at a time. Without it, date rules are in UTC. */
  readonly utcOffsetS?: (atS: number) => number;
  /** Returns an MD5 digest in hexadecimal. Recorded operations carry such a digest of their parameters. */
  readonly md5: (text: string) => string;
}

/** The role of a resource, as a number so that roles can be compared. An unpromoted instance has the role `started`. */
export type Role = 0 | 1 | 2;
export const stopped = 0;
export const started = 1;
export const promoted = 2;

/**
 * The reason for a score, an action or a state. `explain/reason-texts.ts` has the texts. `rule` appears in `--json`
 * output.
 */
export interface Reason {
  /** Such as `location`, `stickiness`, `colocation`, `failures`, `standby`, `no-quorum`, `target-role`. */
  readonly rule: string;
  /** The ID of the constraint, resource, node, ticket or attribute that is responsible. */
  readonly by?: string;
  /** Values for the text, such as a fail count and its limit. */
  readonly fields?: Readonly<Record<string, string | number | boolean>>;
}

// ---- Stage 1: cluster state ----

export interface ClusterState {
  readonly cib: Cib;
  readonly environment: Environment;
  readonly options: ClusterOptions;
  readonly quorum: boolean;
  /** The cluster nodes, sorted by name. Remote nodes are not included. */
  readonly nodes: readonly Node[];
  /**
   * The top-level resources, followed by orphans: resources that have a history but are no longer configured
   * (`removed`).
   */
  readonly resources: readonly Resource[];
  /** All primitives inside `resources`, depth first, with one entry for each clone instance. */
  readonly primitives: readonly Primitive[];
  /** All resources by ID. Clone instances have their number: `ip`, `web-clone`, `web:0`. */
  readonly resourceById: ReadonlyMap<string, Resource>;
  readonly locations: readonly Location[];
  readonly colocations: readonly Colocation[];
  readonly orders: readonly Order[];
  readonly tickets: readonly TicketDependency[];
  /**
   * Whether fencing is enabled and has a device or a watchdog. Otherwise no resource that requires fencing can start.
   */
  readonly canFence: boolean;
  readonly warnings: readonly Warning[];
  /** The next time at which a date rule or a shutdown lock changes the result, in seconds since 1970. */
  readonly recheckAtS?: number;
}

export interface Warning {
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
}

export interface ClusterOptions {
  readonly noQuorumPolicy: 'stop' | 'freeze' | 'ignore' | 'demote' | 'suicide';
  /** `symmetric-cluster`: a resource may run on any node, and not only where a constraint allows it. */
  readonly symmetric: boolean;
  readonly maintenance: boolean;
  readonly startupProbes: boolean;
  readonly fencing: boolean;
  readonly fencingAction: 'reboot' | 'off';
  /** `startup-fencing`: a node that has never been seen is fenced. */
  readonly startupFencing: boolean;
  readonly haveWatchdog: boolean;
  readonly stopAll: boolean;
  readonly stopRemovedResources: boolean;
  /** Whether a recurring operation is cancelled when it is no longer configured. */
  readonly cancelRemovedActions: boolean;
  readonly placementStrategy: 'default' | 'utilization' | 'minimal' | 'balanced';
  readonly healthStrategy: 'none' | 'migrate-on-red' | 'only-green' | 'progressive' | 'custom';
  readonly shutdownLock: boolean;
  readonly shutdownLockLimitS: number;
}

export interface Node {
  readonly id: string;
  readonly name: string;
  /** The node is a cluster member. */
  readonly online: boolean;
  /** The node's state is unknown. Its resources count as stopped only after it has been fenced. */
  readonly unclean: boolean;
  /** The node has partly joined. It keeps its resources, and gets no new ones. */
  readonly pending: boolean;
  readonly standby: boolean;
  /** The node is in standby because of a failure with `on-fail=standby`. */
  readonly standbyOnFail?: true;
  readonly maintenance: boolean;
  /** The node is shutting down, and leaves once all its resources have stopped. */
  readonly leaving: boolean;
  /** Why the node must be fenced, if it must. */
  readonly fence?: Reason;
  /** Whether the status section has an entry for the node. */
  readonly seen: boolean;
  /** The permanent and transient attributes, and built-in ones such as `#uname` and `#id`. */
  readonly attributes: ReadonlyMap<string, string>;
  readonly capacity: ReadonlyMap<string, number>;
  /** The score that the health attributes add for every resource, according to `node-health-strategy`. */
  readonly health: number;
  /** Why no resource can be assigned to the node (offline, standby ...). Undefined if it is available. */
  readonly unavailable?: Reason;
}

export type Resource = Primitive | Group | Clone;

interface ResourceBase {
  /** The unique ID: `web`, or `web:0` and `grp:1` inside a clone. */
  readonly id: string;
  /** The configured ID, without an instance number. */
  readonly name: string;
  readonly parent?: Group | Clone;
  readonly options: ResourceOptions;
  /** The resource is an orphan: no longer configured, or a unique instance beyond `clone-max`. */
  readonly removed: boolean;
}

export interface ResourceOptions {
  readonly priority: number;
  /** The default of `influence` in colocations: whether this resource, as a dependent, can make its primary move. */
  readonly critical: boolean;
  /** The highest role that `target-role` allows. Undefined if there is no limit. */
  readonly targetRole?: Role;
  readonly stickiness: number;
  /**
   * Why the cluster must not start, stop or promote the resource. It is still monitored, unless `maintenance` is set.
   */
  readonly unmanaged?: Reason;
  readonly maintenance: boolean;
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing';
  readonly migrationThreshold: number;
  readonly failureTimeoutMs: number;
  readonly multipleActive: 'block' | 'stop_only' | 'stop_start' | 'stop_unexpected';
  readonly allowMigrate: boolean;
  readonly allowUnhealthy: boolean;
  /** All meta attributes that apply, under their configured names, including those without a field here. */
  readonly meta: ReadonlyMap<string, string>;
}

/** A resource that an agent runs: a configured primitive, or one instance of a cloned one. */
export interface Primitive extends ResourceBase {
  readonly kind: 'primitive';
  readonly class: string;
  readonly provider?: string;
  readonly type: string;
  /** The agent class is `stonith`. */
  readonly fenceDevice: boolean;
  readonly utilization: ReadonlyMap<string, number>;
  readonly operations: readonly OperationSetting[];
  /** Where the primitive is active. More than one entry means that it is multiply active, or migrating. */
  readonly active: readonly Presence[];
  /**
   * What each node knows about the primitive. A node without an entry must be probed before the primitive starts
   * anywhere.
   */
  readonly records: ReadonlyMap<Node, NodeHistory>;
  /** The fail count on each node, including expired failures that have yet to be cleared. */
  readonly failures: ReadonlyMap<Node, FailCount>;
  /** An operation that has begun on some node and has no result yet, such as `start` or `monitor`. */
  readonly pending?: string;
  /** A failure was ignored because of `on-fail=ignore`. */
  readonly failureIgnored: boolean;
  /** The exit codes of failed probes. */
  readonly probeFailures: ReadonlyMap<Node, number>;
  /** Returns the parameter digest that an operation would record on that node. */
  readonly digestOf: (node: Node, intervalMs: number, operation: string) => string;
  /** Returns the parameters that the agent gets on a node, with templates, references and rules resolved. */
  readonly parametersOn: (node: Node | undefined) => ReadonlyMap<string, string>;
  /** The node for whose return the primitive waits, because of `shutdown-lock`. */
  readonly lockedTo?: Node;
  /** Why the cluster must not act on the primitive until a cleanup, such as a failed stop without fencing. */
  readonly blocked?: Reason;
  /** A failure with `on-fail=stop`, which keeps the primitive stopped on all nodes until a cleanup. */
  readonly halted?: Reason;
}

export interface Group extends ResourceBase {
  readonly kind: 'group';
  readonly members: readonly Primitive[];
  /**
   * The deprecated options `ordered` and `collocated`: whether members start in sequence, and whether they share a
   * node.
   */
  readonly ordered: boolean;
  readonly collocated: boolean;
}

export interface Clone extends ResourceBase {
  readonly kind: 'clone';
  /**
   * The instances; those from index `max` on are surplus. An anonymous instance can have another number than its
   * history record.
   */
  readonly instances: readonly (Primitive | Group)[];
  readonly max: number;
  readonly nodeMax: number;
  /** `clone-min`: how many instances must be able to run before resources that are ordered after the clone start. */
  readonly min: number;
  /**
   * `globally-unique`: each instance has its own identity. Otherwise they are anonymous, which means interchangeable.
   */
  readonly unique: boolean;
  readonly notify: boolean;
  readonly ordered: boolean;
  readonly interleave: boolean;
  readonly promotable: boolean;
  readonly promotedMax: number;
  readonly promotedNodeMax: number;
}

export interface OperationSetting {
  readonly name: string;
  readonly intervalMs: number;
  readonly timeoutMs: number;
  readonly enabled: boolean;
  /** The role to which the operation applies. A recurring operation without one applies to the role `started`. */
  readonly role?: Role;
  readonly onFail: OnFail;
  /** The configured `on-fail`. `onFail` differs from it if that value is not possible for the operation. */
  readonly writtenOnFail?: string;
  /**
   * The operation itself, not `op_defaults`, has `on-fail=block`. Its failures then ignore `failure-timeout`, except in
   * a clone.
   */
  readonly failuresNeverExpire?: boolean;
}

/** The reaction to a failure (`on-fail`), from the mildest to the strongest. */
export type OnFail = 'ignore' | 'demote' | 'restart' | 'restart-container' | 'stop' | 'block' | 'standby' | 'fence';

/** The state of a primitive on one node where it is active. */
export interface Presence {
  readonly node: Node;
  readonly role: Role;
  /** A failure that still needs recovery. Its `onFail` is never `ignore`. */
  readonly failure?: Failure;
  /** An unfinished live migration from this node. */
  readonly migrating?: {
    readonly from: Node;
    readonly to: Node;
    /** The target has received the resource, so only the stop on the source remains. */
    readonly arrived: boolean;
  };
  /** An operation that has begun on this node and has no result yet, such as `start` or `stop`. */
  readonly pending?: string;
  /**
   * The resource was started, and no operation has shown its role since. This affects only whether it is displayed as
   * `Started` or `Unpromoted`.
   */
  readonly onlyStarted?: true;
}

export interface Failure {
  readonly node: Node;
  readonly operation: string;
  readonly intervalMs: number;
  readonly code: number;
  readonly onFail: OnFail;
}

export interface FailCount {
  /** The number of failures that count towards `migration-threshold`, over all operations. */
  readonly failCount: number;
  /**
   * The number that status commands show. Changed parameters reset `failCount` at once, but this stays until it is
   * cleared.
   */
  readonly shownCount: number;
  readonly lastFailureS?: number;
  /** The failures no longer count, and their records are to be cleared. */
  readonly expired: boolean;
}

/** What one node's history shows about a resource. */
export interface NodeHistory {
  /** The ID of the history record. In old CIBs, that of an anonymous instance has a number. */
  readonly id?: string;
  /**
   * The recurring operations that are running. `stale` means that one was started with parameters that have since
   * changed.
   */
  readonly recurring: readonly { readonly name: string; readonly intervalMs: number; readonly stale: boolean }[];
  /**
   * Whether the resource runs with the configured parameters, or needs a reload or restart. `unseen`: a broken
   * migration has left its state unknown.
   */
  readonly definition: 'current' | 'reload' | 'restart' | 'unseen';
  /** The history is to be deleted, because the agent has changed or the resource has been removed. */
  readonly obsolete: boolean;
  /**
   * A hard error, such as "not installed", which bans the resource from this node (`here`) or from all nodes
   * (`anywhere`).
   */
  readonly refused?: { readonly where: 'here' | 'anywhere'; readonly why: Reason };
  /**
   * A promotion has failed on this node, so none is tried there while the failure is recorded, even after a restart. It
   * is not set with `on-fail=demote` or `ignore`.
   */
  readonly promotionFailed?: true;
}

// ---- Stage 2: placement ----

/** One contribution to the score of a resource on a node. -INFINITY is a ban. */
export interface ScoreEntry {
  readonly resource: Resource;
  readonly node: Node;
  readonly score: number;
  /** The score counts only for the promoted role. */
  readonly promotedOnly?: true;
  readonly why: Reason;
}

/** The node and role that a primitive should have. Without a node, it should be stopped. */
export interface Assignment {
  readonly node?: Node;
  readonly role: Role;
  /**
   * Why the primitive has no node, is not promoted, or must not be touched. Undefined if there is no such limitation.
   */
  readonly why?: Reason;
  /** The primitive has no node, but the rest of its group runs. */
  readonly isSkipped?: true;
}

export interface Placement {
  /** The assignment of every primitive in `ClusterState.primitives`. */
  readonly assignments: ReadonlyMap<Primitive, Assignment>;
  readonly scoreEntries: readonly ScoreEntry[];
  /** The final scores, by resource (including groups and clones) and node. */
  readonly scores: ReadonlyMap<Resource, ReadonlyMap<Node, number>>;
  readonly promotionScores: ReadonlyMap<Primitive, number>;
}

// ---- Stage 3: actions ----

export type Task =
  | 'monitor'
  | 'start'
  | 'stop'
  | 'promote'
  | 'demote'
  | 'reload'
  | 'migrate_to'
  | 'migrate_from'
  | 'notify'
  | 'cancel'
  | 'delete'
  | 'clear_failcount'
  | 'fence'
  | 'shutdown'
  /** A pseudo-action calls no agent. It marks a point that other actions can wait for, such as `grp_running_0`. */
  | 'pseudo';

/** An action that may be part of the transition. Its `Resolution` says whether it is. */
export interface Action {
  /** A unique and stable name, such as `web_start_0 node1` or `grp_running_0`. */
  readonly key: string;
  readonly task: Task;
  readonly resource?: Resource | undefined;
  readonly node?: Node | undefined;
  /** The interval of a recurring operation, otherwise 0. A probe is a `monitor` with interval 0. */
  readonly intervalMs: number;
  /** The action is needed in any case. Otherwise it is needed only if a dependency triggers it. */
  readonly required: boolean;
  /**
   * Another action has the same effect, as fencing has for a stop. This one takes part in the ordering, but calls no
   * agent.
   */
  readonly implied: boolean;
  /** Why the action cannot be executed, regardless of other actions. */
  readonly impossible?: Reason | undefined;
  readonly why?: Reason | undefined;
}

// ---- Stage 4: transition ----

/**
 * How `action` depends on `others`. The kinds are:
 *
 *  - `after`: if both are scheduled, it comes after them.
 *  - `blocked-with`: it is blocked if they are blocked.
 *  - `requires`: both of the above.
 *  - `triggered-by`: it is needed if any of them is needed.
 *  - `if-blocked`: it is needed if they are blocked.
 *  - `unless`: it is dropped if any of them is needed.
 */
export interface Dependency {
  readonly action: Action;
  readonly others: readonly Action[];
  /** The others count as blocked if fewer than this number of them remain unblocked. The default is 1. */
  readonly minimum?: number;
  readonly kind: 'after' | 'blocked-with' | 'requires' | 'unless' | 'triggered-by' | 'if-blocked';
  readonly why: Reason;
}

/** The outcome for one action: it runs, is not needed, or is needed but cannot run. */
export interface Resolution {
  readonly outcome: 'scheduled' | 'unneeded' | 'blocked';
  /** The dependency that decided the outcome, or the action's own reason. */
  readonly cause?: Dependency | Reason;
}

/** The scheduler's result for one CIB: the output of all four stages. */
export interface Decision {
  readonly cluster: ClusterState;
  readonly placement: Placement;
  readonly actions: readonly Action[];
  readonly dependencies: readonly Dependency[];
  readonly resolutions: ReadonlyMap<Action, Resolution>;
  /**
   * The scheduled actions, in an order that satisfies every dependency. Actions that can run in parallel are sorted by
   * key.
   */
  readonly transition: readonly Action[];
  /** For each scheduled action, the actions that must complete before it begins. */
  readonly after: ReadonlyMap<Action, readonly Action[]>;
  /** The actions of each cycle of contradictory orders. None of them is in the transition. */
  readonly cycles: readonly (readonly Action[])[];
}
