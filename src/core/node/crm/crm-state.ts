/**
 * Crm mode's part of the node's state. Each resource of the configuration is a group of its own with one resource, so that
 * ownership, marks, splits, the guardian and what was found running work as they do for haresources; only what is to run where is
 * decided elsewhere, by the planner (docs/configure/crm-resources.md).
 */
import type { Microseconds, NodeName } from '../../base/types.ts';
import type { CrmFailure, CrmPlan } from '../crm-plan.ts';
import type { UnmanagedAtPeerStore } from '../ownership/report-state.ts';

/** What has failed here, and still counts. */
export interface OwnFailure extends Omit<CrmFailure, 'ageMs'> {
  readonly lastUs: Microseconds;
  /** Holds only for what is called so: an agent with other parameters may say something else. */
  readonly call?: string;
}

export interface RunningPlan extends CrmPlan {
  /** What it was made for, but for letters: another value ends it. */
  readonly situation: string;
  /** What ran when it was made, as `RESOURCE NODE`. */
  readonly ran: ReadonlySet<string>;
  /** Places of tasks that were begun. */
  readonly begun: Set<number>;
  readonly done: Set<number>;
}

/** It ran on this node when that was shut down. */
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

/** An address whose device has no carrier on a node, or has had none until recently (carrier.ts). */
export interface AddressCarrier {
  readonly here: Carrier | undefined;
  readonly there: Carrier | undefined;
  readonly avoids: NodeName | undefined;
  /** The nodes on which the loss has lasted long enough to count. */
  readonly lostOn: readonly NodeName[];
}

export interface CrmState extends UnmanagedAtPeerStore {
  coordinator: NodeName | undefined;
  nextQuestionId: number;
  /** The question that the planner has not answered. */
  pendingQuestion: { readonly id: number; readonly basis: string; readonly situation: string } | undefined;
  /** So many questions in a row had no answer. */
  unanswered: number;
  plan: RunningPlan | undefined;
  /** Given up before its end. What was done of it has to be told all the same (pending-notifications.ts). */
  abortedPlan?: RunningPlan | undefined;
  /** Plans that are over, but for notifications that the other node has not delivered yet. */
  plansToNotify?: readonly RunningPlan[] | undefined;
  /** Answered, and there was nothing (more) to do: not asked again before something changes. */
  settledBasis: string;
  /** Time alone may change the answer. */
  recheckAtUs: Microseconds | undefined;
  idle: CrmPlan['idle'];
  /** Whom the last answer wants fenced. */
  fence: readonly string[];
  /** The incarnation of the peer that it was said of. */
  fenceListGeneration: number;
  /** Of the last plan, until the next answer (suspended-monitors.ts). */
  suspendedMonitors?: readonly { readonly instance: string; readonly node: string }[];
  /** Notifications by the id of their call, with the operation that is under way; none: it is over. */
  readonly calls: Map<string, { readonly operation: number; readonly words: string } | undefined>;
  /** The incarnation of the coordinator that has counted them. */
  callsGeneration: number;
  /** The peer goes by another configuration since. */
  differsSinceUs?: Microseconds | undefined;
  failures: readonly OwnFailure[];
  /** Names given to `cleanup` before the configuration was known, which says what belongs to a group or a clone. */
  deferredCleanups?: readonly string[] | undefined;
  /** As last written down, as text. */
  failuresRecorded: string;
  /** When each failure of the peer was first heard of, by its text. */
  readonly peerFailureSeenUs: Map<string, Microseconds>;
  /** For a node to come back (shutdown-lock.ts). */
  shutdownLocks?: readonly ShutdownLock[] | undefined;
  /** By resource. */
  carriers?: Readonly<Record<string, AddressCarrier>>;
}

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
