/**
 * The milestones of a failover or handover, such as "peer silent", "fenced" and "started". The node machine and the
 * daemon's recorder write them to the journal, and journal/waterfall.ts computes the duration of each phase from them.
 *
 * Each record has its time in `us`. A `group` is a line of haresources, or one resource in crm mode, and `index` is a
 * resource's position in it. `announcedUs` is when an address was first announced to the network. The node machine is
 * the daemon's pure state machine.
 */

import type { Microseconds, NodeName } from '../base/types.ts';
import type { Enforcement } from '../config/runtime/lease-timing.ts';
import type { OperationResult } from './agents.ts';
import type { StartEvidence } from './evidence.ts';
import type { FenceAction, FenceOutcome } from './fencing/settings.ts';

/** The cause of a move, as a clause. `sinceUs` is its first sign, and `noticedUs` the decision to act on it. */
export interface Trouble {
  readonly cause: string;
  readonly sinceUs: Microseconds;
  readonly noticedUs: Microseconds;
}

/** A group starts or runs on the other node. On `from`, it ran until `leftUs`, and had stopped at `releasedUs`. */
export interface Move {
  readonly kind: 'moved';
  readonly us: Microseconds;
  readonly from: NodeName;
  readonly group: string;
  readonly leftUs: Microseconds;
  readonly releasedUs: Microseconds;
  readonly trouble?: Trouble;
}

export type FailoverRecord =
  | Move
  /** The daemon has started. A cold start is measured from here. */
  | { readonly kind: 'boot'; readonly us: Microseconds; readonly node: NodeName }
  /** A new configuration is active, so the next starts may be of new resources. */
  | { readonly kind: 'configured'; readonly us: Microseconds }
  /**
   * The peer was declared silent at `us`. A crash is measured from `lastHeardUs`, the arrival of its last keepalive.
   */
  | {
      readonly kind: 'peerSilent';
      readonly us: Microseconds;
      readonly node: NodeName;
      readonly lastHeardUs: Microseconds;
    }
  | {
      readonly kind: 'peerFenced';
      readonly us: Microseconds;
      readonly node: NodeName;
      readonly startedUs: Microseconds;
      readonly finishedUs: Microseconds;
      /** Whether the attempt succeeded. Despite the record's kind, failed attempts are recorded too. */
      readonly confirmed: boolean;
      readonly device?: string;
      readonly action?: FenceAction;
      readonly outcome?: FenceOutcome;
      /** The device's status query returned OFF afterwards. */
      readonly verified?: boolean;
      readonly detail?: string;
      /**
       * The attempt's number within its request, from 1. For a confirmed attempt, `startedUs` is the start of the first
       * one.
       */
      readonly attempt?: number;
    }
  /** The lease of the lost peer has ended, and its enforcement has had its time. The wait began at `startedUs`. */
  | {
      readonly kind: 'peerLeaseEnded';
      readonly us: Microseconds;
      readonly node: NodeName;
      readonly startedUs: Microseconds;
      readonly enforcement: Enforcement['kind'];
    }
  /**
   * A handover begins: on the giving node when it is requested, on the taking node when it learns of it. A handover is
   * measured from here. The reason `stop` means that the giving node is shutting down.
   */
  | {
      readonly kind: 'handoverRequested';
      readonly us: Microseconds;
      readonly reason: 'standby' | 'failback' | 'stop';
      readonly from: NodeName;
      readonly to: NodeName;
    }
  /** The giving node has stopped all groups of the handover. */
  | { readonly kind: 'handoverReleased'; readonly us: Microseconds; readonly from: NodeName }
  /** The peer now runs a group that this node had stopped at `failedUs` because of a failure. */
  | { readonly kind: 'givenUp'; readonly us: Microseconds; readonly from: NodeName; readonly failedUs: Microseconds }
  /** A start was permitted. `evidence` is the reason why the peer cannot be running the resource. */
  | {
      readonly kind: 'start';
      readonly us: Microseconds;
      readonly group: string;
      readonly index: number;
      readonly evidence: StartEvidence;
      /** The peer's name. It is absent in older journals. */
      readonly peer?: NodeName;
    }
  /** The stop of a resource was requested. The next kind, `operationResult`, records the end of a start or a stop. */
  | { readonly kind: 'stop'; readonly us: Microseconds; readonly group: string; readonly index: number }
  | ({
      readonly kind: 'operationResult';
      readonly us: Microseconds;
      readonly group: string;
      readonly index: number;
      readonly action: 'start' | 'stop';
    } & Pick<OperationResult, 'outcome' | 'startedUs' | 'finishedUs' | 'announcedUs'>);
