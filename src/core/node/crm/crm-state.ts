/**
 * The part of `NodeState` that exists only in crm mode: the coordinator, the plan in progress, notifications and
 * failures. Each resource of the CIB is a group of its own with one resource, so ownership, split-brain resolution, the
 * guardian and probes work as in haresources mode. Only placement is decided elsewhere, by the scheduler in the planner
 * process.
 *
 * Terms:
 * - The coordinator is the node that runs the scheduler's plan (Pacemaker's DC).
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - A generation is the increasing number of one run of a daemon.
 * - A question is the cluster state that the daemon sends to the planner, which answers with a plan.
 */
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { CrmAction, CrmFailure, CrmPlan } from '../crm-plan.ts';
import type { UnmanagedAtPeerStore } from '../ownership/report-state.ts';

/** A failure on this node that still counts. */
export interface OwnFailure extends Omit<CrmFailure, 'ageMs'> {
  readonly lastUs: Microseconds;
  /**
   * If set, the failure applies only to this definition of the resource, because its agent may answer differently with
   * other parameters. The value identifies the agent and its parameters.
   */
  readonly call?: string;
}

export interface RunningPlan extends CrmPlan {
  /**
   * The question that the plan answers, as text and without the resource states, which the plan changes itself. The
   * plan is aborted if the current question gives a different text.
   */
  readonly situation: string;
  /**
   * The resources that ran when the plan was made, as `RESOURCE NODE` (outdated-plan.ts). It also lists the failed
   * stops. The plan is aborted if either changes other than by its own tasks.
   */
  readonly ran: ReadonlySet<string>;
  /** The indexes of the tasks that have begun. */
  readonly begun: Set<number>;
  readonly done: Set<number>;
  /**
   * Set if the plan demotes, and has had to wait for an agent's scores (promotion-scores.ts): `scored` until the agent
   * has finished, and then the time at which the plan may begin.
   */
  heldUntil?: 'scored' | Microseconds;
  /** Set while the plan is out of date but waits for the peer to take up an order: the latest time of its abort. */
  abortAtUs?: Microseconds;
}

/** A resource that ran on `node` when that was shut down, and waits for its return (shutdown-lock.ts). */
export interface ShutdownLock {
  readonly resource: string;
  readonly node: NodeName;
  readonly sinceUs: Microseconds;
}

/** Whether clients could reach an address on one node, and since when that is known. */
export interface Carrier {
  readonly isUp: boolean;
  readonly sinceUs: Microseconds;
}

/** An address whose device has no carrier on a node, or had none until recently (carrier.ts). */
export interface AddressCarrier {
  /** The carrier (link signal) on this node and, as `there`, on the peer. It is `undefined` if unknown. */
  readonly here: Carrier | undefined;
  readonly there: Carrier | undefined;
  /** The node that the scheduler is to keep the address away from. */
  readonly avoids: NodeName | undefined;
  /** The nodes on which the loss has lasted long enough to count. */
  readonly lostOn: readonly NodeName[];
}

/** The inherited fields remember the unmanaged resources that the peer last held, which may run on after it is gone. */
export interface CrmState extends UnmanagedAtPeerStore {
  coordinator: NodeName | undefined;
  nextQuestionId: number;
  /** The question that the planner has not answered yet. */
  pendingQuestion: { readonly id: number; readonly basis: string; readonly situation: string } | undefined;
  /**
   * The number of consecutive questions that got no answer. After too many, this node reports that it cannot
   * coordinate.
   */
  unanswered: number;
  plan: RunningPlan | undefined;
  /** A plan that was aborted. Its completed actions still need their notifications (pending-notifications.ts). */
  abortedPlan?: RunningPlan | undefined;
  /** Aborted plans with notifications that wait for the end of a slow action. */
  unfinishedPlans?: readonly RunningPlan[] | undefined;
  /** For slow-actions.ts: the actions around which the last plan was made, and since when the present ones are known. */
  plannedAround?: readonly CrmAction[] | undefined;
  actionsSinceUs?: Readonly<Record<string, Microseconds>> | undefined;
  /** While a removed resource stops, the `call` of each resource that has run beside it. */
  besideRemoved?: Readonly<Record<string, string>> | undefined;
  /** Aborted plans whose notifications the peer has not delivered yet. */
  plansToNotify?: readonly RunningPlan[] | undefined;
  /**
   * The basis of the last answered question, which is its whole text without the ages of failures and locks. The
   * planner is not asked again until the basis changes.
   */
  settledBasis: string;
  /**
   * The time at which the planner is asked again even if nothing has changed, because time alone may change the answer.
   */
  recheckAtUs: Microseconds | undefined;
  /** The resources that the last plan could not start, with the scheduler's reasons. */
  idle: CrmPlan['idle'];
  /** The nodes that the last plan wants fenced. */
  fence: readonly string[];
  /** The generation of the peer to which `fence` applies. */
  fenceListGeneration: number;
  /** The instances whose monitors the last plan suspends until the next answer (suspended-monitors.ts). */
  suspendedMonitors?: readonly { readonly instance: string; readonly node: string; readonly untilUs?: Microseconds }[];
  /**
   * The notification calls on this node by ID. A value holds the operation in flight and, as `signature`, the text that
   * identifies equal calls. It is `undefined` once the call has finished. `postNotified` names the instance if the
   * notification is of the type `post`.
   */
  readonly calls: Map<
    string,
    { readonly operation: number; readonly signature: string; readonly postNotified?: string } | undefined
  >;
  /** The generation of the coordinator that assigned the IDs in `calls`. */
  callsGeneration: number;
  /** The time since which the peer has had a different configuration. */
  differsSinceUs?: Microseconds | undefined;
  failures: readonly OwnFailure[];
  /** The removed resources that failed to stop on the absent peer, and that a cleanup has confirmed to be stopped. */
  cleanedUpOnPeer?: readonly string[] | undefined;
  /** The names given to a cleanup before the configuration was known, which is needed to expand a group or a clone. */
  deferredCleanups?: readonly string[] | undefined;
  /** `failures` as it was last written to disk. */
  failuresRecorded: string;
  /**
   * The time at which each failure of the peer was first reported, by its wire text. The nodes share no clock, so the
   * age of such a failure is counted from that time.
   */
  readonly peerFailureSeenUs: Map<string, Microseconds>;
  shutdownLocks?: readonly ShutdownLock[] | undefined;
  /** The addresses with carrier trouble, by resource. */
  carriers?: Readonly<Record<string, AddressCarrier>>;
}

/** The value of `failuresRecorded` for an empty list. */
export const noFailures = '[]';

export function createCrm(): CrmState {
  return {
    coordinator: undefined,
    nextQuestionId: 1,
    pendingQuestion: undefined,
    unanswered: 0,
    plan: undefined,
    settledBasis: '',
    recheckAtUs: undefined,
    idle: [],
    fence: [],
    fenceListGeneration: 0,
    calls: new Map(),
    callsGeneration: 0,
    failures: [],
    failuresRecorded: noFailures,
    peerFailureSeenUs: new Map(),
  };
}
