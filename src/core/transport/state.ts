/**
 * What the transport knows. One object, changed in place by `step`; every other file of this folder works on a part
 * of it. `accounts` holds what even an unauthenticated packet may change: counters, log limits, the flood limiter.
 * Nothing else may change before a MAC verifies (S15).
 */

import { createRandom, nextUint32, type RandomState } from '../base/random.ts';
import type { LinkId, Microseconds, NodeName } from '../base/types.ts';
import type { Authentication } from '../config/configuration.ts';
import { type Accounts, createAccounts } from './accounts-state.ts';
import { createNonceSequence, type NonceSequence } from './auth/encryption.ts';
import type { FingerprintBinding, KeyStatement } from './auth/key-statement.ts';
import { bytesFromHex } from './codec/bytes.ts';
import type { Field, Message } from './codec/message.ts';
import type { EncodedHead } from './codec/netstring.ts';
import type { VerifiedPacket } from './codec/packet-header.ts';
import { createDetour, type Detour, detourLink } from './detour-state.ts';
import type { TransportEffect } from './effects.ts';
import type { NodeStatus } from './events.ts';
import type { LinkTest, ProbeCount } from './links/link-test-state.ts';
import { type IdentityInputs, incarnationOf, type PeerIncarnation } from './liveness/guardian-state.ts';
import type { Path } from './reliability/path-state.ts';
import { fullSendBudget, type SendBudget } from './reliability/send-rate.ts';
import { createSequenceWindow, type SequenceWindow } from './reliability/sequence-window.ts';
import type { TransportOptions } from './settings.ts';

export interface TransportState {
  options: TransportOptions;
  /** `options.localUuid` as it goes on the wire. */
  readonly localUuid: Uint8Array;
  authentication: Authentication;
  /** The last `pbkeys` and what it was made from. */
  ownKeyStatement: OwnKeyStatement | undefined;
  /** Present incarnation of this node, and the first one of this process: both name packets that are our own. */
  generation: number;
  readonly firstGeneration: number;
  /** Random, another one for each incarnation: two machines with one state directory have the same generation. */
  incarnation: string;
  /** Its beginning. */
  incarnationId: string;
  started: boolean;
  /** After an own pause, until `rejoin`: silent and deaf. */
  paused: boolean;
  nowUs: Microseconds;
  /** Sequence number of the last message sent in this generation. */
  sequence: number;
  /** Salt and numbers of sealed packets; of this generation as well. */
  nonces: NonceSequence;
  advertised: Advertised;
  /** What the last keepalive said and the next one says again; only there to save work. */
  keepaliveHead: KeepaliveHead | undefined;
  lastKeepalive: SentKeepalive | undefined;
  /** By which this node judges its own silence. */
  ownDeadtime: OwnDeadtime;
  environment: { readonly wallSeconds: number; readonly loadAverage: string };
  startedUs: Microseconds;
  lastKeepaliveUs: Microseconds;
  nextKeepaliveUs: Microseconds;
  /** Ring of the last messages sent; the place of a message is its sequence number modulo the length. */
  history: (SentMessage | undefined)[];
  sendBudget: SendBudget;
  outbox: Outbox;
  readonly paths: Map<LinkId, Path>;
  readonly peer: TransportPeer | undefined;
  readonly detour: Detour;
  /** The last test of the links that this node was asked for; it stays when it is over. */
  linkTest: LinkTest | undefined;
  readonly persistedGenerations: Map<string, number>;
  /** What the guardian was last given to speak with. */
  guardianCredentials: IdentityInputs | undefined;
  /** Sockets are being read empty before silence is judged. */
  drain: { readonly token: number; readonly askedUs: Microseconds } | undefined;
  lastToken: number;
  lastRequestId: number;
  /** Grows whenever the peer or one of its links goes up or down. */
  linkViewVersion: number;
  readonly random: RandomState;
  /** Last decimal digit of the sequence numbers that this node acknowledges. */
  readonly acknowledgedDigit: number;
  readonly accounts: Accounts;
}

/** What the node wants every keepalive to say. */
export interface Advertised {
  readonly status: NodeStatus;
  readonly deadtimeMs: number;
  readonly fields: readonly Field[];
}

/** Waits for the send budget (outbox.ts). */
export interface Outbox {
  isStatusDue: boolean;
  /** The last status was sent ahead of waiting messages, so a message is next. */
  hasStatusOvertaken: boolean;
  readonly messages: {
    readonly message: Message;
    readonly dest: NodeName | undefined;
    readonly peerGeneration: number;
  }[];
  /** The latest period in which sending was delayed. */
  delayed: { readonly sinceUs: Microseconds; readonly lastUs: Microseconds } | undefined;
}

export const emptyOutbox = (): Outbox => ({
  isStatusDue: false,
  hasStatusOvertaken: false,
  messages: [],
  delayed: undefined,
});

export interface SentMessage {
  readonly sequence: number;
  readonly message: Message;
  /** When it last left as a repetition. */
  resentUs: Microseconds | undefined;
  /** How often it was retransmitted; absent until the first time. */
  resends?: number;
}

export interface TransportPeer {
  readonly name: NodeName;
  /** `never`: not since this node became the present incarnation. */
  heard: 'never' | 'up' | 'silent';
  uuid: string | undefined;
  generation: number;
  /** Of the incarnation that is believed; unknown until a status of it was, and of a peer that does not say. */
  incarnationId: string | undefined;
  /** When it was last heard anew. */
  contactSinceUs: Microseconds;
  /** A status of this generation has been believed in this process: what `pbto` tells the peer. */
  accepted: boolean;
  /** Only a status that names our present generation proves that the peer is not a recording. */
  confirmationRequired: boolean;
  /** The peer sent `pbver` in this generation. */
  pairbeat: boolean;
  /** Number of the key that its last status carried, in this process. */
  signsWith: number | undefined;
  /** What it said of the keys that it accepts. */
  keys: PeerKeyStatement | undefined;
  /** Its `pbcaps`, as sent. */
  capabilities: string;
  /** Whether `pbcaps` of the last believed status had `parts`; `undefined` until there was one in this process. */
  readsParts: boolean | undefined;
  /** Its last status had `pbsees=up`. */
  hearsUs: boolean;
  status: string;
  deadtimeMs: number;
  lastStatusUs: Microseconds;
  lastStatusSequence: number;
  /** When the last status arrived that was not a short one. */
  completeStatusUs: Microseconds;
  window: SequenceWindow;
  /** Lowest message refused because no status had been heard yet; asked for again once one is. */
  refused: RefusedMessage | undefined;
  acknowledgementDue: boolean;
  /** When this node acknowledged something last. */
  acknowledgedHereUs: Microseconds;
  /** What has arrived of the peer's test of the links. */
  probes: ProbeCount | undefined;
  /** Highest of our sequence numbers that the peer has acknowledged. */
  acknowledged: number;
  readonly links: Map<LinkId, PeerLink>;
  /** Never up: it is no link. */
  readonly detour: PeerLink;
  /** Its own addresses as it says them (`pbaddr`), and as `address:port`. */
  addressesText: string;
  addresses: readonly string[];
  /** How large its last status was, without padding. */
  statusBytes: number;
  pending: PendingGeneration | undefined;
  /** Of the generation that is believed, and whether its guardian has ended it. */
  incarnation: PeerIncarnation | undefined;
}

export interface RefusedMessage {
  readonly sequence: number;
  readonly atUs: Microseconds;
}

export interface PeerLink {
  readonly link: LinkId;
  up: boolean;
  lastHeardUs: Microseconds;
  /** Only a sequence number above this is news from this link: a recording keeps no link up. */
  highestSequence: number;
  /** Of the last sealed packet that was news from this link. */
  lastNonce?: { readonly salt: Uint8Array; readonly counter: number };
}

/** A higher generation waits here until it is durable. */
export interface PendingGeneration {
  readonly requestId: number;
  readonly uuid: string;
  readonly generation: number;
  /** Latest status of it. */
  held: VerifiedPacket;
  readonly sinceUs: Microseconds;
  /** When the disk was last asked; not before the incarnation that is believed has ended. */
  askedUs: Microseconds | undefined;
  heardUs: Microseconds;
  refused: RefusedMessage | undefined;
}

/** One call of `step`: the state, the time, and what is to be done. */
export interface StepContext {
  readonly state: TransportState;
  readonly nowUs: Microseconds;
  readonly effects: TransportEffect[];
}

export const historyLength = 500;

export function createTransport(options: TransportOptions): TransportState {
  const random = createRandom(options.seed);
  const persisted = new Map<string, number>();
  for (const { uuid, generation } of options.persistedPeers) {
    persisted.set(uuid, Math.max(generation, persisted.get(uuid) ?? 0));
  }
  return {
    options,
    localUuid: bytesFromHex(options.localUuid),
    authentication: options.authentication,
    ownKeyStatement: undefined,
    generation: options.generation,
    firstGeneration: options.generation,
    ...incarnationNames({ options, generation: options.generation }),
    started: false,
    paused: false,
    nowUs: 0,
    sequence: 0,
    nonces: createNonceSequence(options.hashes, options.entropy, {
      generation: options.generation,
      nowUs: 0,
      wallSeconds: options.wallSeconds,
    }),
    advertised: { status: 'init', deadtimeMs: options.timing.deadtimeMs, fields: [] },
    keepaliveHead: undefined,
    lastKeepalive: undefined,
    ownDeadtime: { deadtimeMs: options.timing.deadtimeMs, longer: undefined },
    environment: { wallSeconds: options.wallSeconds, loadAverage: options.loadAverage },
    startedUs: 0,
    lastKeepaliveUs: 0,
    nextKeepaliveUs: 0,
    history: new Array(historyLength).fill(undefined),
    sendBudget: fullSendBudget(),
    outbox: emptyOutbox(),
    paths: new Map(),
    peer: options.peer === undefined ? undefined : createPeer(options, options.peer, persisted),
    persistedGenerations: persisted,
    guardianCredentials: undefined,
    detour: createDetour(),
    linkTest: undefined,
    drain: undefined,
    lastToken: 0,
    lastRequestId: 0,
    linkViewVersion: 0,
    acknowledgedDigit: nextUint32(random) % 10,
    random,
    accounts: createAccounts(),
  };
}

/** The beginning of its name is enough to tell two lives with one generation apart. */
export function incarnationNames(
  node: Parameters<typeof incarnationOf>[0],
): Pick<TransportState, 'incarnation' | 'incarnationId'> {
  const incarnation = incarnationOf(node);
  return { incarnation, incarnationId: incarnation.slice(0, 8) };
}

function createPeer(options: TransportOptions, name: NodeName, persisted: ReadonlyMap<string, number>): TransportPeer {
  const record = options.persistedPeers.findLast(({ node }) => node === name);
  return {
    name,
    heard: 'never',
    uuid: record?.uuid,
    generation: record === undefined ? 0 : persisted.get(record.uuid)!,
    incarnationId: record?.life,
    contactSinceUs: 0,
    accepted: false,
    confirmationRequired: record !== undefined,
    pairbeat: false,
    signsWith: undefined,
    keys: undefined,
    capabilities: '',
    readsParts: undefined,
    hearsUs: false,
    status: 'unknown',
    deadtimeMs: options.timing.deadtimeMs,
    lastStatusUs: 0,
    lastStatusSequence: 0,
    completeStatusUs: Number.NEGATIVE_INFINITY,
    window: createSequenceWindow(0),
    refused: undefined,
    acknowledgementDue: false,
    acknowledgedHereUs: Number.NEGATIVE_INFINITY,
    probes: undefined,
    acknowledged: 0,
    links: new Map(options.links.map((link) => [link, { link, up: false, lastHeardUs: 0, highestSequence: 0 }])),
    detour: { link: detourLink, up: false, lastHeardUs: 0, highestSequence: 0 },
    addressesText: '',
    addresses: [],
    statusBytes: 0,
    pending: undefined,
    incarnation: undefined,
  };
}

export interface KeepaliveHead {
  readonly fields: readonly Field[];
  /** Once it has been said twice: what is said once need not be kept. */
  encoded: EncodedHead | undefined;
  /** Size of the fields in netstring form. */
  readonly bytes: number;
  readonly from: {
    readonly advertised: Advertised;
    readonly options: TransportOptions;
    readonly accepted: number;
    readonly seen: PeerVisibility;
    readonly keys: string;
    readonly generation: number;
    readonly incarnationIds: string;
  };
}

/** What this node has heard of the peer, for `pbsees`. */
export type PeerVisibility = 'init' | 'up' | 'dead';

export interface OwnDeadtime {
  readonly deadtimeMs: number;
  /** Said, or about to be, and not yet known to have arrived. */
  readonly longer: { readonly deadtimeMs: number; readonly sinceSequence: number | undefined } | undefined;
}

/** What the peer said last, with what its fingerprints are bound to. */
export interface PeerKeyStatement {
  readonly text: string;
  readonly statement: KeyStatement;
  readonly binding: FingerprintBinding;
}

export interface OwnKeyStatement {
  readonly authentication: Authentication;
  readonly generation: number;
  readonly receiverGeneration: number;
  readonly text: string;
}

/** What the last keepalive was made from, and what it said. */
export interface SentKeepalive {
  readonly head: KeepaliveHead;
  readonly environment: TransportState['environment'];
  readonly fields: readonly Field[];
  /** As they are signed, once they are said again. */
  body: Uint8Array | undefined;
}
