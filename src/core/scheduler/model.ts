/**
 * The shapes between the four layers of the policy: facts, wishes, steps, needs (docs/internals/scheduler-rules.md). Each layer is a pure
 * function of the ones before it and leaves its reasons behind as data.
 *
 * Resources and nodes are compared by identity and may be keys of maps. Lists are in the order of the configuration;
 * where that means nothing (nodes), in the order of names. So the same situation gives the same bytes, however it is written.
 */
import type { Cib } from '../cib/model.ts';
import type { Colocation, Location, Order, TicketDependency } from './constraint-model.ts';

export type { Colocation, Location, Order, OrderedAction, TicketDependency } from './constraint-model.ts';

/** What the core does not have of its own. */
export interface Environment {
  /** What counts as now, in seconds since 1970. */
  readonly nowS: number;
  /** MD5 in hexadecimal: the digest that recorded operations carry of their parameters. */
  readonly md5: (text: string) => string;
}

/** The ladder of roles. Each step of a transition goes up or down by one. */
export type Role = 0 | 1 | 2;
export const stopped = 0;
export const started = 1;
export const promoted = 2;

/** Why something is so, for people and programs. `explain/` has the words; `rule` is stable. */
export interface Reason {
  /** Such as `location`, `stickiness`, `colocation`, `failures`, `standby`, `no-quorum`, `target-role`. */
  readonly rule: string;
  /** Id of the constraint, resource, node, ticket or attribute that is behind it. */
  readonly by?: string;
  /** Figures and names for the sentence: a fail count and its limit, the value of an attribute. */
  readonly fields?: Readonly<Record<string, string | number | boolean>>;
}

// ---- Layer 1: facts ---------------------------------------------------------------------------------------------------

export interface ClusterState {
  readonly cib: Cib;
  readonly environment: Environment;
  readonly options: ClusterOptions;
  readonly quorum: boolean;
  /** Cluster nodes by name; remote nodes are not among them. */
  readonly nodes: readonly Node[];
  /** At the top of the configuration, then what still runs or is remembered without being configured (`removed`). */
  readonly resources: readonly Resource[];
  /** All primitives at the leaves of `resources`, instances of clones each for itself, depth first. */
  readonly primitives: readonly Primitive[];
  /** By id: what is configured, and instances with their number (`web`, `web:0`, `web-clone`). */
  readonly resourceById: ReadonlyMap<string, Resource>;
  readonly locations: readonly Location[];
  readonly colocations: readonly Colocation[];
  readonly orders: readonly Order[];
  readonly tickets: readonly TicketDependency[];
  /** Is there a configured fence device that may run? Without one nothing that requires fencing starts. */
  readonly canFence: boolean;
  readonly warnings: readonly Warning[];
  /** When a rule, a failure or a shutdown lock will next change by itself, in seconds since 1970. */
  readonly recheckAtS?: number;
}

export interface Warning {
  readonly code: string;
  readonly fields: Readonly<Record<string, string | number | boolean>>;
}

export interface ClusterOptions {
  readonly noQuorumPolicy: 'stop' | 'freeze' | 'ignore' | 'demote' | 'suicide';
  readonly symmetric: boolean;
  readonly maintenance: boolean;
  readonly startupProbes: boolean;
  readonly fencing: boolean;
  readonly fencingAction: 'reboot' | 'off';
  readonly startupFencing: boolean;
  readonly haveWatchdog: boolean;
  readonly stopAll: boolean;
  readonly stopRemovedResources: boolean;
  readonly cancelRemovedActions: boolean;
  readonly placementStrategy: 'default' | 'utilization' | 'minimal' | 'balanced';
  readonly healthStrategy: 'none' | 'migrate-on-red' | 'only-green' | 'progressive' | 'custom';
  readonly shutdownLock: boolean;
  readonly shutdownLockLimitS: number;
}

export interface Node {
  readonly id: string;
  readonly name: string;
  /** Takes part: steps can be carried out here now. */
  readonly online: boolean;
  /** Nobody knows what it does: what ran there counts as stopped only after fencing. */
  readonly unclean: boolean;
  /** Half joined: it runs what it runs, and gets nothing new. */
  readonly pending: boolean;
  readonly standby: boolean;
  /** In standby because a failure asked for it (on-fail=standby). */
  readonly standbyOnFail?: true;
  readonly maintenance: boolean;
  /** Wants to leave: stop everything, then let it go. */
  readonly leaving: boolean;
  /** Must be fenced, and why. Present on nodes that are unclean and on those that a failure condemns. */
  readonly fence?: Reason;
  /** Was fenced or seen down for good at some time; false: never seen. */
  readonly seen: boolean;
  /** Permanent and transient attributes together; `#uname`, `#id` and the like too. */
  readonly attributes: ReadonlyMap<string, string>;
  readonly capacity: ReadonlyMap<string, number>;
  /** What the health attributes add to every score here, after the strategy. */
  readonly health: number;
  /** Why no resource can be placed here; undefined where one can. */
  readonly unavailable?: Reason;
}

export type Resource = Primitive | Group | Clone;

interface ResourceBase {
  /** Unique: `web`, `web:0` for an instance, `grp:1` for a copy of a group. */
  readonly id: string;
  /** As configured, without the number of an instance. */
  readonly name: string;
  readonly parent?: Group | Clone;
  readonly options: ResourceOptions;
  /** No longer configured, or a unique instance beyond clone-max: to be stopped and forgotten. */
  readonly removed: boolean;
}

export interface ResourceOptions {
  readonly priority: number;
  readonly critical: boolean;
  /** How high it may go; undefined: nothing is said. */
  readonly targetRole?: Role;
  readonly stickiness: number;
  /** Hands off, and why: nothing is started, stopped or promoted. In maintenance nothing is monitored either. */
  readonly unmanaged?: Reason;
  readonly maintenance: boolean;
  readonly requires: 'nothing' | 'quorum' | 'fencing' | 'unfencing';
  readonly migrationThreshold: number;
  readonly failureTimeoutMs: number;
  readonly multipleActive: 'block' | 'stop_only' | 'stop_start' | 'stop_unexpected';
  readonly allowMigrate: boolean;
  readonly allowUnhealthy: boolean;
  /** All meta attributes that hold, by the names that were written, for what has no field here. */
  readonly meta: ReadonlyMap<string, string>;
}

/** Something that runs: a primitive, or one instance of a cloned one. */
export interface Primitive extends ResourceBase {
  readonly kind: 'primitive';
  readonly class: string;
  readonly provider?: string;
  readonly type: string;
  /** A fence device. */
  readonly fenceDevice: boolean;
  readonly utilization: ReadonlyMap<string, number>;
  readonly operations: readonly OperationSetting[];
  /** Where it runs, by node name. More than one: it is active where it must not be, or is moving. */
  readonly active: readonly Presence[];
  /** By node: what is remembered of it there. No entry: nothing; it must be probed before it starts anywhere. */
  readonly records: ReadonlyMap<Node, NodeHistory>;
  /** By node: failures that count against it, or that were forgotten and are to be cleared. */
  readonly failures: ReadonlyMap<Node, FailCount>;
  /** What was begun on a node and has not ended: `start`, `stop`, `monitor`, ... */
  readonly pending?: string;
  /** It failed, and on-fail=ignore says that this does not matter. */
  readonly failureIgnored: boolean;
  /** Exit codes of probes that failed. */
  readonly probeFailures: ReadonlyMap<Node, number>;
  /** The digest that an operation leaves in its record on that node. */
  readonly digestOf: (node: Node, intervalMs: number, operation: string) => string;
  /** It waits for this node, which is shut down or shutting down, to come back (shutdown-lock). */
  readonly lockedTo?: Node;
  /** It failed in a way that nothing may be done with it until somebody cleans up. */
  readonly blocked?: Reason;
  /** It failed with on-fail=stop, and is not to run anywhere until somebody cleans up. */
  readonly halted?: Reason;
}

export interface Group extends ResourceBase {
  readonly kind: 'group';
  readonly members: readonly Primitive[];
  /** The old options: whether members wait for one another, and whether they must be together. */
  readonly ordered: boolean;
  readonly collocated: boolean;
}

export interface Clone extends ResourceBase {
  readonly kind: 'clone';
  /** By number. An instance that runs keeps its node, so an anonymous one may bear another number than its record. */
  readonly instances: readonly (Primitive | Group)[];
  readonly max: number;
  readonly nodeMax: number;
  readonly min: number;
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
  /** Only where the resource has this role; undefined: where it runs (a recurring one at `started`, on any rung above 0). */
  readonly role?: Role;
  readonly onFail: OnFail;
  /** The word that somebody wrote; `onFail` is another one where that is not possible for the operation. */
  readonly writtenOnFail?: string;
  /** The operation itself says on-fail=block, not a default: its counted failures are for a person to release. */
  readonly failuresNeverExpire?: boolean;
}

/** What a failure asks for, from the mildest to the strongest. */
export type OnFail = 'ignore' | 'demote' | 'restart' | 'restart-container' | 'stop' | 'block' | 'standby' | 'fence';

export interface Presence {
  readonly node: Node;
  readonly role: Role;
  /** A failure that has not been dealt with; `remedy` is never `ignore`. */
  readonly failure?: Failure;
  /** A live migration is under way or was broken off: where it came from or went to. */
  readonly migrating?: {
    readonly from: Node;
    readonly to: Node;
    /** The target has it: only the source is left to stop. */
    readonly arrived: boolean;
  };
  /** An operation that was begun and has not ended: `start`, `stop`, ... */
  readonly pending?: string;
  /** It was started, and nobody has asked for its role since. */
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
  /** Those that still count, over all operations. */
  readonly failCount: number;
  /** Those that status displays show: new parameters end their effect at once, but they stand until cleared. */
  readonly shownCount: number;
  readonly lastFailureS?: number;
  /** They are so old that they no longer count: their record is to be cleared. */
  readonly expired: boolean;
}

/** What a node remembers of a resource. */
export interface NodeHistory {
  /** What the record is called: old ones of anonymous instances have numbers. */
  readonly id?: string;
  /** Recurring operations that run there, `name` and `intervalMs`; `stale`: with parameters that are no longer valid. */
  readonly recurring: readonly { readonly name: string; readonly intervalMs: number; readonly stale: boolean }[];
  /** Whether it runs with the parameters as they are configured; if not, what makes it so. `unseen`: nobody knows how it runs. */
  readonly definition: 'current' | 'reload' | 'restart' | 'unseen';
  /** The record is of no use any more and is to be deleted (another agent, a resource that is gone). */
  readonly obsolete: boolean;
  /** An answer that nothing but a change of the machine can mend: it is of no use to try `here`, or `anywhere`. */
  readonly refused?: { readonly where: 'here' | 'anywhere'; readonly why: Reason };
}

// ---- Layer 2: wishes --------------------------------------------------------------------------------------------------

/** One contribution to the placement of one resource. Minus infinity is a ban. */
export interface ScoreEntry {
  readonly resource: Resource;
  readonly node: Node;
  readonly score: number;
  /** Counts only for promotion. */
  readonly promotedOnly?: true;
  readonly why: Reason;
}

/** Where a primitive is to be, and how high. Without a node it is to be stopped. */
export interface Assignment {
  readonly node?: Node;
  readonly role: Role;
  /** Why it has no node, or is not promoted although it could be; undefined when it has all it may have. */
  readonly why?: Reason;
}

export interface Placement {
  /** An entry for every primitive of `facts.primitives`. */
  readonly assignments: ReadonlyMap<Primitive, Assignment>;
  readonly scoreEntries: readonly ScoreEntry[];
  /** The sums that decided, by resource (groups and clones too) and node. */
  readonly scores: ReadonlyMap<Resource, ReadonlyMap<Node, number>>;
  readonly promotionScores: ReadonlyMap<Primitive, number>;
}

// ---- Layer 3: steps ---------------------------------------------------------------------------------------------------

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
  /** Nothing is done: a mark that others can wait for, such as `grp_running_0`. */
  | 'pseudo';

/** Something that may have to be done in this transition. */
export interface Action {
  /** Unique and stable: `web_start_0 node1`, `grp_running_0`. */
  readonly key: string;
  readonly task: Task;
  readonly resource?: Resource | undefined;
  readonly node?: Node | undefined;
  /** Above 0: recurring. A probe is a `monitor` with 0. */
  readonly intervalMs: number;
  /** Wanted for its own sake; otherwise it is done only when a need asks for it. */
  readonly required: boolean;
  /** Carried out by something else (a stop by fencing): it counts, but no node is asked. */
  readonly implied: boolean;
  /** Why it cannot be done at all, whatever the others do. */
  readonly impossible?: Reason | undefined;
  readonly why?: Reason | undefined;
}

// ---- Layer 4: needs ---------------------------------------------------------------------------------------------------

/**
 * One row: what `step` has to do with the others.
 * - `after`: if both are done, `step` comes after them.
 * - `given`: it is held back when they are; `only-if`: and comes after them.
 * - `unless`: it is held back when they are needed.
 * - `together`: it is needed when they are; `instead`: when they are held back.
 */
export interface Dependency {
  readonly action: Action;
  readonly others: readonly Action[];
  /** How many of the others must remain possible; one without a word. */
  readonly minimum?: number;
  readonly kind: 'after' | 'blocked-with' | 'requires' | 'unless' | 'triggered-by' | 'if-blocked';
  readonly why: Reason;
}

export interface Resolution {
  readonly outcome: 'scheduled' | 'unneeded' | 'blocked';
  /** The row that decided, or what the step brought along itself. */
  readonly cause?: Dependency | Reason;
}

/** What the policy says about a situation: all four layers, and the transition that comes out of them. */
export interface Decision {
  readonly cluster: ClusterState;
  readonly placement: Placement;
  readonly actions: readonly Action[];
  readonly dependencies: readonly Dependency[];
  readonly resolutions: ReadonlyMap<Action, Resolution>;
  /** What is done, in one order that keeps to every need; what may run at the same time is by key. */
  readonly transition: readonly Action[];
  /** For each step of the transition those that must be over before it begins. */
  readonly after: ReadonlyMap<Action, readonly Action[]>;
  /** Orders that contradict one another: the steps of each circle. None of them is done. */
  readonly cycles: readonly (readonly Action[])[];
}
