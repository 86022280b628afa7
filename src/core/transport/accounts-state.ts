/** What even an unauthenticated packet may change: counters, log limits, the flood limiter, signs of somebody refused as old. */
import type { Problem } from '../base/result.ts';
import type { Microseconds } from '../base/types.ts';
import type { Admission } from './auth/admission.ts';
import { createAdmission } from './auth/admission.ts';
import type { PacketMemo } from './auth/packet.ts';
import { createPacketMemo } from './auth/packet.ts';
import type { UnconfirmedGuardianReport } from './liveness/guardian-state.ts';
import type { Reassembly } from './reliability/reassembly.ts';

/** Every counter there is, in the order in which status shows them. */
// biome-ignore format: groups read better than one name a line
export const counterNames = [
  'received', 'accepted', 'transmitted', 'keepalives', 'acknowledgements', 'retransmit-requests', 'retransmitted',
  'detours', 'send-delayed',
  // refused before anything in the packet was believed
  'rate-limited', 'oversized', 'truncated', 'malformed', 'too-many-fields', 'unknown-key', 'bad-mac',
  // verified, but without effect
  'reflection', 'cloned-machine', 'unknown-node', 'stale-generation', 'generation-waiting', 'stale-incarnation',
  'unconfirmed', 'unheard', 'duplicate', 'replay', 'superseded', 'while-paused',
  // lost
  'lost-track', 'given-up', 'not-sent', 'late',
] as const;

export type CounterName = (typeof counterNames)[number];

export interface Accounts {
  readonly counters: Partial<Record<CounterName, number>>;
  /** `seenUs`: when it happened last, logged or not. */
  readonly logged: Map<string, { lastUs: Microseconds; seenUs: Microseconds; suppressed: number; problem: Problem }>;
  readonly admission: Admission;
  /** As its bytes were read. Only there to save work. */
  readonly lastStatus: PacketMemo;
  /** Authenticated parts of messages that are not complete yet, and so have had no effect. */
  readonly parts: Reassembly;
  /** Who calls himself the peer and is refused as old, and where the peer says so of us. */
  staleIncarnation: StaleIncarnation | undefined;
  refusal: Refusal | undefined;
  /** Last verified status of the peer that was not meant for our present incarnation: it lives but does not hear us. */
  oneWayStatus: { readonly generation: number; readonly sequence: number; readonly atUs: Microseconds | undefined };
  /** The last word of a guardian that this incarnation cannot take for certain. */
  unconfirmedGuardianReport: UnconfirmedGuardianReport;
}

export function createAccounts(): Accounts {
  return {
    counters: {},
    logged: new Map(),
    admission: createAdmission(),
    lastStatus: createPacketMemo(),
    parts: new Map(),
    staleIncarnation: undefined,
    refusal: undefined,
    oneWayStatus: { generation: 0, sequence: 0, atUs: undefined },
    unconfirmedGuardianReport: { generation: 0, number: 0 },
  };
}

/** Of the peer: who is refused here. */
export interface StaleIncarnation {
  readonly uuid: string;
  readonly generation: number;
  readonly incarnationId: string;
  readonly firstUs: Microseconds;
  lastUs: Microseconds;
  /** What it must have read, to be alive, is numbered higher than this. */
  sequenceBeforeChallenge: number;
  aliveUs: Microseconds | undefined;
}

/** Of this node: what the peer has said of our refusal. */
export interface Refusal {
  readonly generation: number;
  readonly sequence: number;
  readonly atUs: Microseconds;
}
