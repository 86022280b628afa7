/**
 * The state of the lease machine (step.ts), and the small questions that several of its rules ask. Times are on the
 * boot-time clock, which includes suspend.
 */
import type { Problem } from '../base/result.ts';
import { type Microseconds, usPerMs } from '../base/types.ts';
import { type LeaseTiming, leaseTiming } from '../config/runtime/lease-timing.ts';
import type { LeaseEffect, LeaseFacts, Obstacle } from './events.ts';
import type { HostEnforcement, HostLease } from './host-lease.ts';
import type { LeaseMessage } from './message.ts';
import { emptyRecord, type LeaseRecord } from './record.ts';
import type { Observation } from './source-statement.ts';
import type { LeaseTerms } from './terms.ts';
import type { FallbackStage, LeaseView } from './view.ts';
import type { WitnessAnswer, WitnessRequest } from './witness-request.ts';

export interface LeaseState {
  isBooted: boolean;
  nowUs: Microseconds;
  /** When the next `timer` event is due. */
  deadlineUs: Microseconds | undefined;
  /** The end of this node's lease. */
  untilUs: Microseconds;
  /** Until this time, a lease that this node has granted, or its enforcement, may still be running. */
  promisedUntilUs: Microseconds;
  /** The length of the lease that a planned restart needs, or 0. */
  restartLeaseMs: number;
  /** When this daemon inherited a lease, or the deadtime became shorter. The next claim erases it. */
  turnReset: TurnReset | undefined;
  record: LeaseRecord;
  readonly disk: DiskState;
  readonly exchange: ExchangeState;
  /** While `record.hasCeded`: whether this node offers its vote or recalls it, and since when. */
  cession: { readonly isOffered: boolean; readonly sinceUs: Microseconds };
  readonly witness: WitnessState;
  /** When `record.source` last changed. */
  sourceSinceUs: Microseconds;
  host: HostState;
  /** What the node machine was last told. */
  view: LeaseView | undefined;
  fallback: FallbackStage | undefined;
}

/** The agent host's order. It is the previous daemon's until this one gives its own, which the host answers with a report. */
export type HostState = { readonly lease: HostLease | undefined } & (
  | { readonly kind: 'inherited' }
  | { readonly kind: 'ordered' }
  | { readonly kind: 'reported'; readonly enforcement: HostEnforcement }
);

export interface DiskState {
  stored: LeaseRecord;
  /** The record that is being written. After a failed write, the disk may have it or the stored one. */
  unconfirmed: LeaseRecord | undefined;
  copiesWritten: number;
  /** No write begins before this time. It is infinite while one is in progress. */
  nextWriteUs: Microseconds;
}

export interface ExchangeState {
  /** The terms that this node announces, and when they last changed. */
  terms: LeaseTerms | undefined;
  termsSinceUs: Microseconds;
  /** The peer's newest message. */
  received: (LeaseMessage & { readonly generation: number; readonly atUs: Microseconds }) | undefined;
  /** When this node sent the last request that the peer has granted, or 0. */
  grantedUs: Microseconds;
  number: number;
  sentUs: Microseconds;
  /** The content of the last message, so that a change is sent at once. */
  sentStatement: string;
}

export interface Vote {
  /** Since when this node is known to have had the vote without a break. */
  readonly sinceUs: Microseconds;
  /** When it sent the last request that confirmed the vote. */
  readonly confirmedUs: Microseconds;
  /** The peer may have had the vote until `sinceUs`, and with it a lease that this node did not grant. */
  readonly isContested: boolean;
  /** The vote holds without a confirmation, until this node releases it. */
  readonly isLasting: boolean;
}

/** A period in which this node could not depend on the witness (fallback.ts). */
interface Outage {
  readonly sinceUs: Microseconds;
  readonly isLong: boolean;
  /** Since when every answer has shown a free vote at the agreed source. */
  readonly usableSinceUs: Microseconds | undefined;
}

export interface WitnessState {
  /** The ID of the witness to which the rest applies. */
  id: string;
  pending: { readonly id: number; readonly request: WitnessRequest; readonly askedUs: Microseconds } | undefined;
  nextId: number;
  last: { readonly request: WitnessRequest; readonly askedUs: Microseconds } | undefined;
  /** When this node last began to ask for the vote, or 0. A repeated claim does not move this time. */
  claimingSinceUs: Microseconds;
  /** Who had the vote according to the last answer, and how long that answer took. */
  holder: Extract<WitnessAnswer, { ok: true }>['holder'] | undefined;
  answerUs: Microseconds;
  /** The source of the last answer, and what the peer had observed when the last request was sent. */
  observed: Observation | undefined;
  observedByPeer: Observation | undefined;
  /** The number of requests in a row that have failed, and why the witness counts as unreachable. */
  failures: number;
  problem: { readonly cause: Problem; readonly sinceUs: Microseconds } | undefined;
  outage: Outage | undefined;
  vote: Vote | undefined;
  /** When this node stopped using its last vote. */
  droppedUs: Microseconds;
  /** The peer has had the vote since the nodes were last together. */
  wasOutvoted: boolean;
  /** Whether this node has data or a configuration that the peer lacks, because it has served alone. */
  changes: { readonly kind: 'unknown' | 'possible' } | { readonly kind: 'none'; readonly configuration: string };
  /** Since when this node has had a reason to abstain, and that reason once it does (abstention.ts). */
  unableSinceUs: Microseconds | undefined;
  /** How often this node has stopped its clone instances to abstain, since the nodes were together. */
  briefAbstentions: number;
  abstention: (Obstacle & { readonly placementInput: string }) | undefined;
}

export const createWitnessState = (id: string, nextId: number): WitnessState => ({
  id,
  pending: undefined,
  nextId,
  last: undefined,
  claimingSinceUs: 0,
  holder: undefined,
  answerUs: 0,
  observed: undefined,
  observedByPeer: undefined,
  failures: 0,
  problem: undefined,
  outage: undefined,
  vote: undefined,
  droppedUs: 0,
  wasOutvoted: false,
  changes: { kind: 'unknown' },
  unableSinceUs: undefined,
  briefAbstentions: 0,
  abstention: undefined,
});

export function createLease(): LeaseState {
  return {
    isBooted: false,
    nowUs: 0,
    deadlineUs: undefined,
    untilUs: 0,
    promisedUntilUs: 0,
    restartLeaseMs: 0,
    turnReset: undefined,
    record: emptyRecord,
    disk: { stored: emptyRecord, unconfirmed: undefined, copiesWritten: 0, nextWriteUs: 0 },
    exchange: {
      terms: undefined,
      termsSinceUs: 0,
      received: undefined,
      grantedUs: 0,
      number: 0,
      sentUs: 0,
      sentStatement: '',
    },
    cession: { isOffered: false, sinceUs: 0 },
    witness: createWitnessState('', 1),
    sourceSinceUs: 0,
    host: { kind: 'inherited', lease: undefined },
    view: undefined,
    fallback: undefined,
  };
}

interface TurnReset {
  readonly atUs: Microseconds;
  /** The deadtime under which the lease was granted. */
  readonly deadtimeMs: number;
  readonly untilUs: Microseconds;
}

/** One step of the machine: its state, the facts, and the effects so far. */
export interface LeaseStep {
  readonly state: LeaseState;
  readonly facts: LeaseFacts;
  readonly effects: LeaseEffect[];
}

export const isLeaseValid = ({ nowUs, untilUs }: LeaseState): boolean => nowUs < untilUs;

/** Returns whether this node has given up its lease to rely on the fence devices. */
export const isFree = ({ record }: LeaseState): boolean =>
  record.bound === undefined && record.awayWitness !== undefined;

/** Returns the ID of the witness that the nodes have agreed on. The agreement outlasts a fallback on the devices. */
export const agreedWitness = ({ record }: LeaseState): string | undefined =>
  record.bound?.witness ?? record.awayWitness;

/** Returns the ID of the witness if both nodes have it. Until the peer is heard, the stored agreement counts. */
export function commonWitness({ state, facts }: LeaseStep): string | undefined {
  const peerWitness = state.exchange.received?.witness ?? agreedWitness(state);
  return facts.witness?.id === peerWitness ? peerWitness : undefined;
}

/** Returns the timeouts in force. A longer deadtime applies only once the peer has stored it. */
export function timingOf({ state, facts }: LeaseStep): LeaseTiming {
  return leaseTiming(Math.min(facts.deadtimeMs, state.record.bound?.deadtimeMs ?? facts.deadtimeMs));
}

/** Extends the lease to one lease length after `requestedUs`. */
export function extendLease(step: LeaseStep, requestedUs: Microseconds): void {
  step.state.untilUs = Math.max(step.state.untilUs, requestedUs + timingOf(step).leaseMs * usPerMs);
}

/** Returns whether the condition holds for every record that a restarted daemon could find on the disk. */
export function isOnDisk({ disk }: LeaseState, condition: (record: LeaseRecord) => boolean): boolean {
  return condition(disk.stored) && (disk.unconfirmed === undefined || condition(disk.unconfirmed));
}

/** Returns whether the peer may assume that this node runs only addresses. Release 1.0.0 did not record that. */
export function mayPeerRelyOnLifetimes({ record: { bound, peerTerms }, host }: LeaseState): boolean {
  if (bound === undefined) return false;
  if (bound.reliedOn !== undefined) return bound.reliedOn.limitsAddresses;
  return host.lease?.limitsAddresses === true || peerTerms?.enforcement.kind === 'lifetime';
}

/** Returns whether a service or an unmanaged resource may outlive this node's lease without the peer's knowledge. */
export function hasUnknownExemption({ state, facts }: LeaseStep): boolean {
  if (facts.resources?.areAllAddresses === false && mayPeerRelyOnLifetimes(state)) return true;
  return (state.host.lease?.exemptGroups.length ?? 0) > 0 && facts.resources?.isKnownToPeer !== true;
}

/** Asks for a `timer` event at that time, unless it has passed. */
export function wakeAt(state: LeaseState, atUs: Microseconds): void {
  if (atUs > state.nowUs && atUs < (state.deadlineUs ?? Number.POSITIVE_INFINITY)) state.deadlineUs = atUs;
}
