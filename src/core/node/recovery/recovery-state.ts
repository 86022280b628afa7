/** What the arbiter remembers, as part of `NodeState`. Both nodes follow the complaints of both. */

import type { Microseconds, NodeName } from '../../base/types.ts';
import type { CheckedGroup } from '../../checks/standing.ts';

export type Side = 'self' | 'peer';
export const sides: readonly Side[] = ['self', 'peer'];
export const otherSide = (side: Side): Side => (side === 'self' ? 'peer' : 'self');

/** What the arbiter moves: a line of haresources, or a top-level resource or promoted role of the CIB. */
export interface Service extends CheckedGroup {
  /** What an administrator calls it. */
  readonly id: string;
  /** Its groups, of which the others follow the first. */
  readonly keys: readonly string[];
  readonly isRole: boolean;
  /** The groups that must run on the same node, including its own. They share the entry `ledgerKey`. */
  readonly together: readonly string[];
  readonly ledgerKey: string;
}

export interface LedgerEntry {
  /** Each move or cleanup increases it, and the nodes keep the entry with the higher one. */
  readonly serial: number;
  /** The number of moves. It is 0 after an administrator has ended the waits. */
  readonly count: number;
  readonly lastUs: Microseconds;
  /** The run of a daemon that the service has left. Nothing there can show a repair while the service is stopped. */
  readonly left?: { readonly node: NodeName; readonly generation: number; readonly cause: string } | undefined;
}

/** A complaint from its beginning until its move has ended. */
export interface Case {
  readonly side: Side;
  readonly source: 'host' | 'check' | 'service';
  cause: string;
  /** The first group of each service that would move. */
  moving: readonly string[];
  /** The code of the last verdict. It is undefined once the complaint has ended. */
  reason?: string | undefined;
  /** When time alone changes a verdict to wait. Only the status reads it. */
  waitsUntilUs?: Microseconds | undefined;
  sinceUs: Microseconds;
  restartedUs?: Microseconds | undefined;
  /** When the verdict was last to move. */
  movingUs?: Microseconds;
  /** Until then, the loss of the host counts as the result of a verdict to fence it. */
  fencingUntilUs?: Microseconds;
  /** The check has failed on both nodes at once, so it may have one cause, which ends sooner on one node. */
  wasShared?: true;
  /** `pending` has each service that has not arrived, with the count in the ledger and the groups that ran. */
  order?:
    | {
        atUs: Microseconds;
        /** The host is sick, or a stop has begun and may fail. The loss of the host then counts as the move. */
        mayFence: boolean;
        readonly peerGeneration: number;
        readonly pending: Map<string, { readonly count: number; readonly ran: string[] }>;
      }
    | undefined;
}

export interface RecoveryState {
  readonly cases: Map<string, Case>;
  /** The number of moves that have been ordered. A new one aborts a plan of crm mode. */
  orders: number;
  readonly ledger: Map<string, LedgerEntry>;
  /** The peer's ledger as it was last read, and the run of the peer for which the own one was last published. */
  exchanged: { readonly read: string | undefined; readonly peerRun: number | undefined; readonly isChanged: boolean };
  /** The hosts that had a symptom in the last step, and when each last had one. */
  hasSymptom: Record<Side, boolean>;
  readonly symptomUs: Partial<Record<Side, Microseconds>>;
  bothSinceUs?: Microseconds | undefined;
  sharedUntilUs: Microseconds;
  /** When the peer was last sick. That includes its absence afterwards, in which it forgets its sickness. */
  peerSickUs?: Microseconds | undefined;
  isPeerSick: boolean;
}

export const createRecovery = (): RecoveryState => ({
  cases: new Map(),
  orders: 0,
  ledger: new Map(),
  exchanged: { read: undefined, peerRun: undefined, isChanged: false },
  hasSymptom: { self: false, peer: false },
  symptomUs: {},
  sharedUntilUs: 0,
  isPeerSick: false,
});

/** Any stop there may end in the fencing that the ledger forbids. */
export const isLeftOnSickHost = (recovery: RecoveryState | undefined, side: Side): boolean =>
  recovery?.cases.get(`${side} host`)?.reason === 'moved-too-often';
