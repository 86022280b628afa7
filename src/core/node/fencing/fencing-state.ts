/**
 * The fencing part of `NodeState`: the current request, the confirmation that the peer is off (the proof), and the
 * health of the devices. workflow.ts drives it. A request is the decision to fence the peer, and consists of attempts,
 * each with one device, until one succeeds.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 */

import { begin, type StoredSnapshot } from '../../base/machine.ts';
import type { Microseconds } from '../../base/types.ts';
import type { FenceProof } from '../evidence.ts';
import type { PeerFencingReport } from './fencing-report.ts';
import type { IntentState } from './intent-state.ts';
import { noContact, type PeerContact } from './predecessor-state.ts';
import { fenceRequestMachine } from './request-machine.ts';
import type { SbdState } from './sbd-state.ts';
import type { FenceAction, FenceOutcome, FencePower } from './settings.ts';
import type { UnfencingState } from './unfencing-state.ts';

export interface FenceAttempt {
  readonly id: number;
  readonly requestId: number;
  readonly device: string;
  readonly action: FenceAction;
  readonly startedUs: Microseconds;
  /** If no result has arrived by this time, the outcome is unknown. */
  readonly limitUs: Microseconds;
  /** An SBD device has reported this while its target could still run. It becomes the result at `limitUs`. */
  readonly earlySuccess?: { readonly detail: string };
}

/** An explicit order to fence the peer, as from `stonith_admin`. `who` names the user. */
export interface FenceOrder {
  readonly who: string;
  readonly action: FenceAction;
  /** The control request that awaits the outcome. It is `undefined` if there is none or it has been answered. */
  requestId: number | undefined;
  /**
   * The number of attempts that the current request had made before the order. Only later attempts count toward the
   * order, which fails once each device has had one.
   */
  readonly before: number;
}

/** A finished attempt. */
export interface PastAttempt {
  readonly atUs: Microseconds;
  readonly device: string;
  readonly action: FenceAction;
  readonly outcome: FenceOutcome;
  /** The user who ordered the fencing, if any. */
  readonly who: string | undefined;
}

/**
 * What a takeover needs. It is a proof if either node uses fence devices or a witness. With both, `needsEnforcement`
 * says that the end of the peer's lease counts only if something enforces it.
 */
export type PairRule = { readonly kind: 'silence' } | { readonly kind: 'proof'; readonly needsEnforcement?: true };

export const needsEnforcement = ({ pairRule }: FencingState): boolean =>
  pairRule.kind === 'proof' && pairRule.needsEnforcement === true;

export interface FencingState {
  /** The state of the current request (request-machine.ts). */
  phase: StoredSnapshot<typeof fenceRequestMachine>;
  /** The number of the current request, by which a late result of an earlier one is recognized. */
  requestId: number;
  requestedUs: Microseconds;
  /** The time of this request's first attempt, from which the journal measures the duration of fencing. */
  firstAttemptUs: Microseconds | undefined;
  /** When the current phase must be checked again. */
  dueUs: Microseconds;
  /**
   * Set while an attempt of an earlier request still occupies the device: the time at which this request's attempt was
   * due.
   */
  heldUpUs: Microseconds | undefined;
  /** The number of attempts of this request so far. */
  attempts: number;
  nextAttemptId: number;
  /** The running attempt. It may outlast its request, and a device does only one thing at a time. */
  attempt: FenceAttempt | undefined;
  /** The outcome of this request's last failed attempt. */
  lastFailure: string | undefined;
  /** The device that has last found the peer locked or saved. The end of its lease then proves nothing. */
  resumableBy?: string;
  /** A confirmation that is not on disk yet. */
  unrecorded: FenceProof | undefined;
  /** The ID of the write to disk that `unrecorded` waits for. */
  recordId: number | undefined;
  /** The confirmation that permits starting the peer's resources. */
  proof: FenceProof | undefined;
  /** The resource manager wants the peer fenced although it is alive, for example after a failed stop. */
  mustFencePeer: boolean;
  /** Set while sick-peer.ts demands the fencing of the peer. */
  fencesSickPeer?: true | undefined;
  /** Set while a peer behind a one-way link is to be fenced, and afterwards (unenforced-peer.ts). */
  unresponsivePeer?: 'due' | 'fenced';
  /** An administrator's order to fence the peer, even if it is alive. */
  ordered: FenceOrder | undefined;
  /** The control request that has asked the peer to fence this node. */
  selfFenceRequestId: number | undefined;
  /** The most recent attempts, newest last. */
  history: PastAttempt[];
  /** The last content written to fenced-peer.json. */
  recorded: string;
  /**
   * This daemon, or a previous one of this boot, has heard the peer. So S7 (a booting node waits for its peer) no
   * longer applies. With qnetd, hearing is not enough (`needsFullContact`).
   */
  peerSeen: boolean;
  /** The peer as the previous daemon knew it, until this daemon hears it (predecessor.ts). */
  inherited: PeerContact | undefined;
  /** The peer's generation on disk when this daemon began. A confirmation covers it, even if the peer was not heard. */
  storedPeerGeneration?: number;
  /** The last content written to peer-contact.json. */
  contactRecorded: string;
  readonly devices: Map<string, DeviceHealth>;
  /** The rule that applied when the peer was last heard (pair-rule.ts). */
  pairRule: PairRule;
  /**
   * A reload came while this node was waiting for a peer that it has never heard. It keeps waiting until the peer is
   * heard, even if the reload turned `wait_for_all` off: S7 (a booting node waits for its peer).
   */
  waitsOn: boolean;
  /**
   * The last content written to fencing-rule.json. It says whether the pair requires fencing, and lists as `liars` the
   * devices that have confirmed falsely.
   */
  ruleRecorded: string;
  /** The peer's last statement on its own fencing (the keepalive field `pbprot`), as text and decoded. */
  peerReportText: string | undefined;
  peerReport: PeerFencingReport | undefined;
  /** Identifies the fencing report that this node last published. */
  publishedReportKey: string;
  /** An administrator's confirmation that the peer is off, while it is checked against the devices. */
  confirmation: ManualConfirmation | undefined;
  /**
   * When a device last reported ON against a manual confirmation. Another confirmation soon afterwards counts as
   * insisting.
   */
  contradictedUs: Microseconds | undefined;
  /** The peer's power state as a device last reported it, since the peer was last heard. */
  power: SeenPower | undefined;
  /** When the power state is next polled while this node waits for the peer. */
  nextPowerPollUs: Microseconds;
  /** The number of polls so far. The pause between them doubles with each, up to a limit. */
  powerPolls: number;
  /**
   * An attempt that was cancelled because the peer was heard, and until when it may still take effect. `isReported` is
   * set once an alarm has warned of that.
   */
  cancelled: { readonly device: string; readonly untilUs: Microseconds; readonly isReported: boolean } | undefined;
  /** The last incarnation that a device confirmed as off. If it turns out to have survived, the device is faulty. */
  lastFenced: { readonly device: string; readonly generation: number } | undefined;
  /**
   * The generation of this node that the peer's device falsely confirmed as off, or 0. Keepalives carry it, so that the
   * peer stops using that device.
   */
  survivedGeneration: number;
  /** The last query for the power of a peer that was late (late-peer.ts). */
  lateQuery?: LateQuery;
  /** The index of the device with which the request has begun (first-device.ts). */
  firstDevice?: number;
  /** The devices that have reported the peer as on (late-peer.ts). A checkpoint of an earlier release lacks this. */
  readonly reportedOn?: Set<string>;
  /** The devices that are not used until they report the peer as on (wrong-outlet.ts). */
  doubtedSinceUs?: Map<string, Microseconds>;
  /** The devices whose last answer was OFF, with the time of the first such answer. */
  reportedOffUs?: Map<string, Microseconds>;
  /** A device that the peer uses although it reports this node as off. */
  wrongOutletAtPeer?: string | undefined;
  /** Present once a peer that announces its intent to fence has been heard (intent.ts). */
  intents?: IntentState;
  /** Present once either node has had an SBD device. */
  sbd?: SbdState;
  /** Present once either node has had a device that may fence storage. */
  unfencing?: UnfencingState;
}

export interface DeviceHealth {
  /** `lied`: the device confirmed that the peer was off, but the peer was alive. */
  readonly state: 'unknown' | 'ok' | 'failing' | 'lied';
  readonly repliedUs: Microseconds;
  readonly detail: string;
}

/**
 * `waiting`: an attempt is due later. `recording`: the confirmation is being written to disk. `confirmed`: it may be
 * used for starts.
 */
export type FencePhase = 'idle' | 'waiting' | 'attempting' | 'recording' | 'confirmed';

export function createFencing(): FencingState {
  return {
    phase: begin(fenceRequestMachine, undefined),
    requestId: 0,
    requestedUs: 0,
    firstAttemptUs: undefined,
    dueUs: 0,
    heldUpUs: undefined,
    attempts: 0,
    nextAttemptId: 1,
    attempt: undefined,
    lastFailure: undefined,
    unrecorded: undefined,
    recordId: undefined,
    proof: undefined,
    mustFencePeer: false,
    ordered: undefined,
    selfFenceRequestId: undefined,
    history: [],
    recorded: noProof,
    peerSeen: false,
    inherited: undefined,
    contactRecorded: noContact,
    devices: new Map(),
    pairRule: { kind: 'silence' },
    waitsOn: false,
    ruleRecorded: '{"needsProof":false,"liars":[]}',
    peerReportText: undefined,
    peerReport: undefined,
    publishedReportKey: '',
    confirmation: undefined,
    contradictedUs: undefined,
    power: undefined,
    nextPowerPollUs: 0,
    powerPolls: 0,
    cancelled: undefined,
    lastFenced: undefined,
    survivedGeneration: 0,
    reportedOn: new Set(),
  };
}

/** The content of fenced-peer.json without a confirmation. */
export const noProof = '{}';

/** An administrator has ordered the fencing, directly or by repeating a `confirm-off` that a device contradicted. */
export const isOrderedByOperator = ({ ordered, confirmation }: FencingState): boolean =>
  ordered !== undefined || confirmation?.attemptsBeforeInsisting !== undefined;

export const fencePhaseOf = (fencing: FencingState): FencePhase => fencing.phase.value;

/**
 * A `pairbeat confirm-off` in progress. If a device reports ON and the administrator insists by repeating it, the peer
 * is fenced.
 */
export interface ManualConfirmation {
  readonly requestId: number;
  readonly who: string;
  /**
   * The power state that each device has reported since the confirmation. It is `undefined` while a running attempt
   * delays the query.
   */
  answers: Map<string, FencePower> | undefined;
  /** The time after which the decision is made without the devices that have not replied. */
  limitUs: Microseconds;
  /** Set once the administrator has insisted, to the number of attempts that the current request had made by then. */
  attemptsBeforeInsisting: number | undefined;
}

export interface LateQuery {
  readonly askedUs: Microseconds;
  /** When the peer had last been heard. Once it is heard again, the answers are outdated. */
  readonly peerHeardUs: Microseconds;
  /** The latest answer of each device. */
  readonly answers: Map<string, FencePower>;
}

export interface SeenPower {
  readonly is: 'on' | 'off';
  readonly device: string;
  readonly repliedUs: Microseconds;
}

export const isDoubted = ({ doubtedSinceUs }: FencingState, device: string): boolean =>
  doubtedSinceUs?.has(device) === true;

export function noteResumable(fencing: FencingState, device: string, mayResume: true | undefined): void {
  if (mayResume) fencing.resumableBy = device;
  else if (fencing.resumableBy === device) delete fencing.resumableBy;
}

export function healthOf({ devices }: FencingState, device: string): DeviceHealth {
  return devices.get(device) ?? { state: 'unknown', repliedUs: 0, detail: '' };
}
