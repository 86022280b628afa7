/**
 * What the daemon asks the planner in crm mode, and what comes back: plain data, small, and without passwords. The planner knows
 * the cluster's configuration (the CIB) and decides by it; who may start something is for the ownership gate alone.
 */

/** How a resource is on a node, as far as that is known. */
export type CrmPresence =
  | 'running'
  /** With other parameters than the configuration has now. */
  | 'outdated'
  | 'stopped'
  /** A start or a stop is under way, or its end is not known. */
  | 'changing'
  | 'start-failed'
  | 'stop-failed';

export interface CrmFailure {
  readonly resource: string;
  readonly task: 'start' | 'stop' | 'monitor';
  readonly intervalMs: number;
  /** 0: no agent has failed, somebody has set the count. */
  readonly exitCode: number;
  /** What the agent said, where this node has heard it: the peer tells codes alone. */
  readonly reason?: string;
  /** 1,000,000 (INFINITY): once was enough. */
  readonly count: number;
  /** The resource has not been started since: this is why it has to be. */
  readonly isPresent?: true;
  /** How long ago the last one was: machines do not share a clock. */
  readonly ageMs: number;
}

/** It runs, and its agent calls it degraded (OCF API 1.1): told to people, and no reason to do anything. */
export const isDegradedResult = ({ task, exitCode, count }: Pick<CrmFailure, 'task' | 'exitCode' | 'count'>): boolean =>
  task === 'monitor' && count === 0 && (exitCode === 190 || exitCode === 191);

export interface CrmNode {
  readonly name: string;
  /**
   * `gone`: it has said goodbye, or is proven to be off. `lost`: it has fallen silent, and nothing proves its end.
   * `never`: this node has not heard it since it began.
   */
  readonly state: 'member' | 'joining' | 'leaving' | 'gone' | 'lost' | 'never';
  /** By resource; what is missing was never there. */
  readonly resources: Readonly<Record<string, CrmPresence>>;
  /** What is done just now with those that are `changing`; `look`: it is asked whether they run. For people: the policy does not need it. */
  readonly underWay?: Readonly<Record<string, 'start' | 'stop' | 'look'>>;
  readonly failures: readonly CrmFailure[];
  readonly attributes: Readonly<Record<string, string>>;
  /** By resource: the former name by which its agent there is called, and so names attributes. */
  readonly called?: Readonly<Record<string, string>>;
  /** Resources that somebody works on there (`pairbeat unmanage`). */
  readonly unmanaged?: readonly string[];
  /** What ran there when it was shut down and waits for it, and since how many milliseconds. */
  readonly awaited?: Readonly<Record<string, number>>;
  /** Addresses whose device has lost its carrier there. `avoided`: the address should run on the other node if it can. */
  readonly noCarrier?: Readonly<Record<string, 'avoided' | 'lost'>>;
}

export interface CrmQuestion {
  readonly id: number;
  /** Who decides, for tools that tell it; nothing depends on it. */
  readonly coordinator?: string;
  readonly configuration: string;
  readonly quorum: boolean;
  /** A device of ha.cf can put an end to a lost node. */
  readonly canFence: boolean;
  readonly nodes: readonly CrmNode[];
}

/** What happens to the instances of a clone, in the words of the variables that agents read. */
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

/** Each as `db:0@node1`; without a node where it runs nowhere, without an instance for a node alone. */
export type CrmNotification = Readonly<Partial<Record<(typeof notificationKinds)[number], readonly string[]>>>;

export interface CrmNotify {
  readonly type: 'pre' | 'post';
  readonly operation: 'start' | 'stop' | 'promote' | 'demote';
}

export interface CrmTask {
  /** `migrate`: it leaves this node while it runs; `arrive`: it has come to this one. */
  readonly task: 'start' | 'stop' | 'forget' | 'notify' | 'migrate' | 'arrive';
  /** Only with `notify`: what the instance is told of. */
  readonly notify?: CrmNotify;
  readonly resource: string;
  readonly node: string;
  /** Places in `tasks` of what must be over before. */
  readonly after: readonly number[];
  /** Nothing is begun before the lost node is proven to be off. */
  readonly afterFencing?: true;
  /** With `afterFencing`: the resources and roles on the lost node whose end this task waits for (crm/lost-peer.ts). */
  readonly afterLostStops?: readonly string[];
}

export interface CrmPlan {
  readonly id: number;
  /** In an order in which they can be done. Empty: everything is as it should be, or as good as it can be. */
  readonly tasks: readonly CrmTask[];
  /** Nodes that are to be fenced, lost or not. */
  readonly fence?: readonly string[];
  /** Of clones with notify=true, by instance. */
  readonly notices?: Readonly<Record<string, CrmNotification>>;
  /** What does not run although it should, and why, in the words of the policy. */
  readonly idle: readonly { readonly resource: string; readonly why: string }[];
  /** When time alone will change the answer. */
  readonly recheckInMs?: number;
}
