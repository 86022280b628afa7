/** What even an unauthenticated packet may change: counters, log limits, the flood limiter, signs of somebody refused as old. */
import type { Problem } from '../base/result.ts';
import type { Microseconds } from '../base/types.ts';
import type { Admission } from './admission.ts';
import { createAdmission } from './admission.ts';
import type { GuardianHearsay } from './guardian-state.ts';
import type { PacketMemo } from './packet.ts';
import { createPacketMemo } from './packet.ts';
import type { Reassembly } from './reassembly.ts';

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
  refusedLife: RefusedLife | undefined;
  refusal: Refusal | undefined;
  /** Last verified status of the peer that was not meant for our present incarnation: it lives but does not hear us. */
  deafPeer: { readonly generation: number; readonly sequence: number; readonly atUs: Microseconds | undefined };
  /** The last word of a guardian that this incarnation cannot take for certain. */
  guardianHearsay: GuardianHearsay;
}

export function createAccounts(): Accounts {
  return {
    counters: {},
    logged: new Map(),
    admission: createAdmission(),
    lastStatus: createPacketMemo(),
    parts: new Map(),
    refusedLife: undefined,
    refusal: undefined,
    deafPeer: { generation: 0, sequence: 0, atUs: undefined },
    guardianHearsay: { generation: 0, number: 0 },
  };
}

/** Of the peer: who is refused here. */
export interface RefusedLife {
  readonly uuid: string;
  readonly generation: number;
  readonly life: string;
  readonly firstUs: Microseconds;
  lastUs: Microseconds;
  /** What it must have read, to be alive, is numbered higher than this. */
  writtenBefore: number;
  aliveUs: Microseconds | undefined;
}

/** Of this node: what the peer has said of our refusal. */
export interface Refusal {
  readonly generation: number;
  readonly sequence: number;
  readonly atUs: Microseconds;
}
