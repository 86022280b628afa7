/** Fencing in the node's state: the request that is under way, what has been proven, how the devices are. Plain data. */

import { begin, type StoredSnapshot } from '../../base/machine.ts';
import type { Microseconds } from '../../base/types.ts';
import type { FenceProof } from '../evidence.ts';
import type { PeerFencingReport } from './fencing-report.ts';
import { noContact, type PeerContact } from './predecessor-state.ts';
import { fenceRequestMachine } from './request-machine.ts';
import type { FenceAction, FenceOutcome, FencePower } from './settings.ts';

export interface FenceAttempt {
  readonly id: number;
  readonly requestId: number;
  readonly device: string;
  readonly action: FenceAction;
  readonly startedUs: Microseconds;
  /** An answer that has not come by then counts as unknown. */
  readonly limitUs: Microseconds;
}

export interface FenceOrder {
  readonly who: string;
  readonly action: FenceAction;
  /** Who waits for its end; `undefined`: nobody, or he has been told. */
  requestId: number | undefined;
  /** Attempts of the present request before his. */
  readonly before: number;
}

/** An attempt that is over. */
export interface PastAttempt {
  readonly atUs: Microseconds;
  readonly device: string;
  readonly action: FenceAction;
  readonly outcome: FenceOutcome;
  /** Whoever had ordered it. */
  readonly who: string | undefined;
}

export interface FencingState {
  phase: StoredSnapshot<undefined>;
  requestId: number;
  requestedUs: Microseconds;
  /** First attempt of this request; the fence phase of the waterfall begins here. */
  firstAttemptUs: Microseconds | undefined;
  /** When the present phase is to be looked at again. */
  dueUs: Microseconds;
  /** Waiting for an earlier attempt to end: when this request would strike without it. */
  heldUpUs: Microseconds | undefined;
  /** Attempts of this request so far. */
  attempts: number;
  nextAttemptId: number;
  /** The one that is under way; also one whose request is over, since a device does one thing at a time. */
  attempt: FenceAttempt | undefined;
  /** What the last attempt of this request ended with. */
  lastFailure: string | undefined;
  /** Confirmed, and not yet on disk. */
  unrecorded: FenceProof | undefined;
  recordId: number | undefined;
  proof: FenceProof | undefined;
  /** The peer is heard, and the resource manager wants it off all the same: it cannot stop something. */
  mustFencePeer: boolean;
  /** Somebody wants the peer fenced, whether it lives or not. */
  ordered: FenceOrder | undefined;
  /** Who waits here for this node itself to be fenced by the peer. */
  selfFenceRequestId: number | undefined;
  /** The last attempts, newest last. */
  history: PastAttempt[];
  /** The record on disk as last written. */
  recorded: string;
  /** This life, or an earlier daemon of this boot, has heard the peer: it is not waited for as after a boot (S7). */
  peerSeen: boolean;
  /** The peer as the previous daemon knew it, until this daemon hears it (predecessor.ts). */
  inherited: PeerContact | undefined;
  /** The record for the next daemon as last written. */
  contactRecorded: string;
  readonly devices: Map<string, DeviceHealth>;
  /** When the peer was last heard one of the two had fence devices: its silence alone permits nothing. */
  pairNeedsProof: boolean;
  /** Before a reload this node waited for the peer: that goes on until it is heard (S7). */
  waitsOn: boolean;
  /** The record of that as last written. */
  ruleRecorded: string;
  /** What the peer last said of its fencing, as it came and as it was understood. */
  peerReportText: string | undefined;
  peerReport: PeerFencingReport | undefined;
  /** What this node last said of its own. */
  publishedReportKey: string;
  /** An operator says that the peer is off, and the devices are asked. */
  confirmation: ManualConfirmation | undefined;
  /** When a device last said ON against an operator's word. */
  contradictedUs: Microseconds | undefined;
  /** What a device last said of the peer's power, since it was last heard. */
  power: SeenPower | undefined;
  /** When the devices are to be asked again while this node waits for the peer. */
  nextPowerPollUs: Microseconds;
  powerPolls: number;
  /** An attempt that was called back because the peer was heard, and until when it may strike all the same. */
  cancelled: { readonly device: string; readonly untilUs: Microseconds; readonly isReported: boolean } | undefined;
  /** Whom a device of ours has confirmed to be off: if that incarnation lived, the device has lied. */
  lastFenced: { readonly device: string; readonly generation: number } | undefined;
  /** The incarnation of this node that its peer's device said to be off, and that lived to read it; 0: none. */
  survivedGeneration: number;
}

export interface DeviceHealth {
  /** `lied`: it confirmed that the peer was off, and the peer lived. */
  readonly state: 'unknown' | 'ok' | 'failing' | 'lied';
  readonly saidUs: Microseconds;
  readonly detail: string;
}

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
    pairNeedsProof: false,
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
  };
}

/** The record when nothing is proven. */
export const noProof = '{}';

export const fencePhaseOf = (fencing: FencingState): FencePhase => fencing.phase.value as FencePhase;

export interface ManualConfirmation {
  readonly requestId: number;
  readonly who: string;
  /** What each device has said of the peer's power since he spoke; `undefined`: not asked yet, it is busy. */
  answers: Map<string, FencePower> | undefined;
  limitUs: Microseconds;
  /** He has insisted: the attempts of the present request before this one. */
  attemptsBeforeInsisting: number | undefined;
}

export interface SeenPower {
  readonly is: 'on' | 'off';
  readonly device: string;
  readonly saidUs: Microseconds;
}

export function healthOf({ devices }: FencingState, device: string): DeviceHealth {
  return devices.get(device) ?? { state: 'unknown', saidUs: 0, detail: '' };
}
