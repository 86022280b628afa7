/**
 * The only part of the transport's state that an unauthenticated packet may change: counters, log rate limits and the
 * flood limiter. It also holds what verified but unaccepted packets leave behind, such as incomplete messages and signs
 * of a stale incarnation. Keeping it apart lets tests check safety rule S15 (authenticate first) for the rest.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run. A node's guardian is
 * a separate process that stops its resources if its daemon dies or hangs. A status is a keepalive message.
 */
import type { Problem } from '../base/result.ts';
import type { Microseconds } from '../base/types.ts';
import type { Admission } from './auth/admission.ts';
import { createAdmission } from './auth/admission.ts';
import type { PacketMemo } from './auth/packet.ts';
import { createPacketMemo } from './auth/packet.ts';
import type { UnconfirmedGuardianReport } from './liveness/guardian-state.ts';
import type { Reassembly } from './reliability/reassembly.ts';

/** All packet counters, in the order in which the status shows them. */
// biome-ignore format: groups read better than one name a line
export const counterNames = [
  'received', 'accepted', 'transmitted', 'keepalives', 'acknowledgements', 'retransmit-requests', 'retransmitted',
  'detours', 'send-delayed',
  // Rejected before authentication:
  'rate-limited', 'oversized', 'truncated', 'malformed', 'too-many-fields', 'unknown-key', 'bad-mac',
  // Authenticated, but without effect. `reflection`: our own packet. `stale-generation`: from an earlier run of the
  // peer. `stale-incarnation`: meant for an earlier run of ours. `generation-waiting`: the peer's generation is not on
  // disk yet. `unconfirmed`: may be a replay. `unheard`: came before the first status. `superseded`: a newer status has
  // arrived.
  'reflection', 'cloned-machine', 'unknown-node', 'stale-generation', 'generation-waiting', 'stale-incarnation',
  'unconfirmed', 'unheard', 'duplicate', 'replay', 'superseded', 'while-paused',
  // Lost or late. `lost-track`: too many sequence numbers were skipped. `given-up`: a retransmission never came.
  'lost-track', 'given-up', 'not-sent', 'late',
] as const;

export type CounterName = (typeof counterNames)[number];

export interface Accounts {
  readonly counters: Partial<Record<CounterName, number>>;
  /** The rate limit of each log key. `seenUs` is the last occurrence, logged or not. */
  readonly logged: Map<string, { lastUs: Microseconds; seenUs: Microseconds; suppressed: number; problem: Problem }>;
  /** The flood limiter, which decides whether a packet is worth a MAC computation. */
  readonly admission: Admission;
  /** A cache of the last status packet, which saves decoding. */
  readonly lastStatus: PacketMemo;
  /** Authenticated parts of incomplete messages, which have had no effect yet. */
  readonly parts: Reassembly;
  /** An incarnation of the peer that this node rejects as outdated, as after a restore from backup. */
  staleIncarnation: StaleIncarnation | undefined;
  /** The opposite case: the peer rejects this node. */
  refusal: Refusal | undefined;
  /**
   * The last verified status that was not addressed to our current incarnation. Its sender is alive but does not
   * receive our packets.
   */
  oneWayStatus: { readonly generation: number; readonly sequence: number; readonly atUs: Microseconds | undefined };
  /** The last report of the peer's guardian that may have been a replay. */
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

/** An incarnation of the peer that this node rejects as outdated (liveness/stale-incarnation.ts). */
export interface StaleIncarnation {
  readonly uuid: string;
  readonly generation: number;
  readonly incarnationId: string;
  readonly firstUs: Microseconds;
  lastUs: Microseconds;
  /** To prove that it is alive, it must echo one of our sequence numbers above this. */
  sequenceBeforeChallenge: number;
  /** When it last gave that proof. A replay cannot give it. */
  aliveUs: Microseconds | undefined;
}

/** The status in which the peer last announced that it rejects this node. */
export interface Refusal {
  readonly generation: number;
  readonly sequence: number;
  readonly atUs: Microseconds;
}
