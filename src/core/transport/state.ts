/**
 * The complete state of the transport machine, which `step` (machine.ts) changes in place: this node's incarnation and
 * send history, and its knowledge of the peer and the links. An incarnation is one run of the daemon, or the time since
 * its last stall, and is numbered by its generation. An unauthenticated packet may change only `accounts`: S15
 * (authenticate first).
 *
 * Terms:
 * - A stall means that the daemon did not run for longer than the deadtime.
 * - A node's guardian is a separate process that stops its resources if its daemon dies or hangs.
 * - The detour is a route to the peer's other addresses, used when the heartbeat links fail.
 * - A status is a keepalive.
 * - Names that begin with `pb` are Pairbeat's fields in it (docs/internals/wire-protocol.md).
 * - The node machine decides on membership and resources.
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
  /** `options.localUuid` as the bytes on the wire. */
  readonly localUuid: Uint8Array;
  authentication: Authentication;
  /** The cached `pbkeys` field, which tells the peer which keys this node accepts, and its inputs. */
  ownKeyStatement: OwnKeyStatement | undefined;
  /** The current generation, and the first one of this process. Packets within that range are our own. */
  generation: number;
  readonly firstGeneration: number;
  /**
   * A random name for each incarnation. It distinguishes two machines that have the same generation from a copied state
   * directory.
   */
  incarnation: string;
  /** The first eight digits of `incarnation`, which every message carries in `pblife`. */
  incarnationId: string;
  started: boolean;
  /** True from a stall until `rejoin`. Nothing is sent or received. */
  paused: boolean;
  nowUs: Microseconds;
  /** The sequence number of the last message sent in this generation. */
  sequence: number;
  /** The salt and counter for encrypted packets, renewed with each generation. */
  nonces: NonceSequence;
  advertised: Advertised;
  /** Caches of the last keepalive, which save encoding. */
  keepaliveHead: KeepaliveHead | undefined;
  lastKeepalive: SentKeepalive | undefined;
  /** The deadtime by which this node judges its own stalls. */
  ownDeadtime: OwnDeadtime;
  environment: { readonly wallSeconds: number; readonly loadAverage: string };
  startedUs: Microseconds;
  lastKeepaliveUs: Microseconds;
  nextKeepaliveUs: Microseconds;
  /** A ring buffer of the last sent messages, indexed by sequence number modulo its length. */
  history: (SentMessage | undefined)[];
  sendBudget: SendBudget;
  outbox: Outbox;
  /** The datagram size that each link has been found to carry. */
  readonly paths: Map<LinkId, Path>;
  readonly peer: TransportPeer | undefined;
  readonly detour: Detour;
  /** The current or last link test that was requested on this node. */
  linkTest: LinkTest | undefined;
  /** The highest generation on disk for each peer UUID. Older packets are rejected. */
  readonly persistedGenerations: Map<string, number>;
  /**
   * The guardian needs this node's identity to report to the peer after the daemon has died. These are the values from
   * which it was last built, kept to detect a change.
   */
  guardianCredentials: IdentityInputs | undefined;
  /** Set while the driver drains the sockets before silence is declared. */
  drain: { readonly token: number; readonly askedUs: Microseconds } | undefined;
  /** The last IDs given to a `drainSockets` effect and to a write of the peer's generation. */
  lastToken: number;
  lastRequestId: number;
  /** Increases whenever the peer or a link goes up or down, so that the node machine can ignore outdated events. */
  linkViewVersion: number;
  readonly random: RandomState;
  /** This node acknowledges the sequence numbers that end in this decimal digit. */
  readonly acknowledgedDigit: number;
  readonly accounts: Accounts;
}

/** The node machine's content for every keepalive. */
export interface Advertised {
  readonly status: NodeStatus;
  readonly deadtimeMs: number;
  readonly fields: readonly Field[];
}

/** The output that waits for the send budget (reliability/outbox.ts). */
export interface Outbox {
  isStatusDue: boolean;
  /** The last status was sent ahead of waiting messages, so a message is next. */
  hasStatusOvertaken: boolean;
  readonly messages: {
    readonly message: Message;
    readonly dest: NodeName | undefined;
    /** The peer's generation when the message was queued. The message is dropped if the peer has restarted since. */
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
  /** When it was last retransmitted. */
  resentUs: Microseconds | undefined;
  /** How often it was retransmitted; absent until the first time. */
  resends?: number;
}

export interface TransportPeer {
  readonly name: NodeName;
  /** `never`: not heard since this node's current incarnation began. */
  heard: 'never' | 'up' | 'silent';
  uuid: string | undefined;
  generation: number;
  /** The accepted incarnation's ID. It is unknown before its first status, and if the peer sends none. */
  incarnationId: string | undefined;
  /** When contact was last established. */
  contactSinceUs: Microseconds;
  /** This process has accepted a status of this generation, so our packets are addressed to it (`pbto`). */
  accepted: boolean;
  /** A status may be a replay unless it names our current generation. */
  confirmationRequired: boolean;
  /** The peer runs Pairbeat: it sent `pbver` in this generation. */
  pairbeat: boolean;
  /** The key index of its last status. */
  signsWith: number | undefined;
  /** Its statement of the keys that it accepts. */
  keys: PeerKeyStatement | undefined;
  /** Its capabilities (`pbcaps`), as sent. */
  capabilities: string;
  /**
   * Whether the peer can reassemble a message that is split into several datagrams. It is `undefined` until contact has
   * been established.
   */
  readsParts: boolean | undefined;
  /** Its last status said that it receives our packets. */
  hearsUs: boolean;
  status: string;
  deadtimeMs: number;
  lastStatusUs: Microseconds;
  /** The value of `lastStatusUs` when the peer was last reported as late. */
  lateAfterStatusUs?: Microseconds;
  lastStatusSequence: number;
  /** When its last full status arrived. A short status lacks the resource states, and shows only that it is alive. */
  completeStatusUs: Microseconds;
  /** Its highest sequence number, and the skipped ones that are still awaited. */
  window: SequenceWindow;
  /** The lowest message that was rejected because no status had arrived yet. It is requested again after one has. */
  refused: RefusedMessage | undefined;
  acknowledgementDue: boolean;
  /** When this node last sent an acknowledgement. */
  acknowledgedHereUs: Microseconds;
  /** The probes received in the peer's link test. */
  probes: ProbeCount | undefined;
  /** The highest of our sequence numbers that the peer has acknowledged. */
  acknowledged: number;
  readonly links: Map<LinkId, PeerLink>;
  /** The detour's sequence tracking. It is not a real link, and never counts as up. */
  readonly detour: PeerLink;
  /** Its `pbaddr` field, and the addresses in it as `address:port`. */
  addressesText: string;
  addresses: readonly string[];
  /**
   * The size of its last full status, without padding. Requests on the detour are padded to allow a reply that large.
   */
  statusBytes: number;
  /** A restarted peer is accepted only once its generation is on disk, so that its older packets stay rejected. */
  pending: PendingGeneration | undefined;
  /** The accepted incarnation's name, and whether its guardian has reported its end. */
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
  /** Only a higher sequence number is new for this link, so a replay cannot keep the link up. */
  highestSequence: number;
  /** The nonce of the last new encrypted packet on this link. */
  lastNonce?: { readonly salt: Uint8Array; readonly counter: number };
}

/** A higher generation of the peer that waits until it is on disk. */
export interface PendingGeneration {
  readonly requestId: number;
  readonly uuid: string;
  readonly generation: number;
  /** Its latest status. */
  held: VerifiedPacket;
  readonly sinceUs: Microseconds;
  /** When the write was last requested. That happens only after the accepted incarnation has ended. */
  askedUs: Microseconds | undefined;
  /** When the last status of this generation arrived. It keeps the peer from being declared silent during the wait. */
  heardUs: Microseconds;
  /** The lowest message that was rejected during the wait, to be requested again afterwards. */
  refused: RefusedMessage | undefined;
  /** The disk hangs or fails, so the generation is stored only until the next boot. */
  isVolatile?: true;
}

/** The context of one call of `step`: the state, the time, and the effects collected so far. */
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

/** Returns the incarnation's name and its ID. The ID is a prefix that is long enough to tell two incarnations apart. */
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
    incarnationId: record?.incarnationId,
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

/** The leading fields of a keepalive, which rarely change and are therefore cached. */
export interface KeepaliveHead {
  readonly fields: readonly Field[];
  /** Encoded only when the head is sent a second time. */
  encoded: EncodedHead | undefined;
  /** Size of the fields in netstring form. */
  readonly bytes: number;
  /** The inputs from which the fields were built, to detect a change. */
  readonly from: {
    readonly advertised: Advertised;
    readonly options: TransportOptions;
    /** The generation of the peer that this node has accepted. */
    readonly accepted: number;
    readonly seen: PeerVisibility;
    /** The text of the `pbkeys` field. */
    readonly keys: string;
    readonly generation: number;
    readonly incarnationIds: string;
  };
}

/** This node's view of the peer, for the `pbsees` field. */
export type PeerVisibility = 'init' | 'up' | 'dead';

/**
 * The deadtime that the peer applies to this node. A longer one counts only once the peer has acknowledged a status
 * that announced it. `sinceSequence` is the number of the first such status.
 */
export interface OwnDeadtime {
  readonly deadtimeMs: number;
  /** A longer deadtime that the peer has not acknowledged yet. */
  readonly longer: { readonly deadtimeMs: number; readonly sinceSequence: number | undefined } | undefined;
}

/**
 * The peer's last `pbkeys`, which lists a fingerprint of each key that it accepts. `binding` has the generations that
 * went into the fingerprints, and is needed to compare them with our own keys.
 */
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

/** The fields of the last keepalive, and its inputs. */
export interface SentKeepalive {
  readonly head: KeepaliveHead;
  readonly environment: TransportState['environment'];
  readonly fields: readonly Field[];
  /** The encoded body, cached once the keepalive is repeated. */
  body: Uint8Array | undefined;
}
