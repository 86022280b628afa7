/**
 * The configuration of the transport machine, which the daemon passes to `createTransport`. `TransportOptions` adds
 * this node's identity, its keys, the stored peer generations and the cryptographic functions to the settings that a
 * reload may change.
 *
 * The transport is the daemon's pure state machine for packets, which takes events and returns effects. An incarnation
 * is one run of a daemon, and its generation is the increasing number of that run.
 */
import type { LinkId, NodeName } from '../base/types.ts';
import type { Authentication, CompressionConfiguration, Timing } from '../config/configuration.ts';
import type { Hashes } from './auth/mac.ts';
import type { Zlib } from './codec/compression.ts';

export interface TransportOptions extends TransportSettings {
  readonly localNode: NodeName;
  /** 32 lower-case hexadecimal digits. */
  readonly localUuid: string;
  /** Already on disk, and higher than any generation that this node has used. */
  readonly generation: number;
  /** The peer's name. It is absent if the configuration names only this node. */
  readonly peer?: NodeName;
  readonly authentication: Authentication;
  /** Seeds the random delays, so that a run can be replayed. */
  readonly seed: number;
  /**
   * The highest stored generation of each UUID, oldest record first. The last record with the peer's name has its
   * current UUID.
   */
  readonly persistedPeers: readonly PersistedPeer[];
  readonly hashes: Hashes;
  /** Random text of at least 128 bits, new in each process, so that encrypted packets never repeat a nonce. */
  readonly entropy: string;
  /** If absent, compressed messages are rejected as malformed. */
  readonly zlib?: Zlib;
  /** If absent, outgoing messages are not compressed. */
  readonly compression?: CompressionConfiguration;
  /** The features of this release beyond Heartbeat's, for the `pbcaps` field. */
  readonly capabilities: readonly string[];
  /** The time and the load average that packets carry, until the first `environment` event. */
  readonly wallSeconds: number;
  readonly loadAverage: string;
}

/** The settings that a reload may change. */
export interface TransportSettings {
  readonly links: readonly LinkId[];
  /** The links that are serial lines, which carry only the classic format. */
  readonly serialLinks?: readonly LinkId[];
  readonly timing: Timing;
  readonly messageFormat: 'classic' | 'netstring';
  /** As in ha.cf: added to the number of nodes to give a packet's hop limit. */
  readonly hopfudge: number;
  /** The number of ping nodes. Heartbeat counts them as nodes when it sets a packet's hop limit. */
  readonly pingNodes?: number;
  /** The longest random delay before a lost message is requested from a Heartbeat 3 peer. */
  readonly maxRexmitDelayMs: number;
  /** Enables the detour: while no configured link works, packets also go by unicast to the peer's own addresses. */
  readonly detour?: boolean;
  /** The hosts that `pairbeat replace` has retired, and the port on which they receive. */
  readonly replaced?: { readonly uuids: readonly string[]; readonly port: number };
}

export interface PersistedPeer {
  readonly node: NodeName;
  readonly uuid: string;
  readonly generation: number;
  /** The accepted incarnation ID. The same generation with another ID counts as outdated. */
  readonly incarnationId?: string;
}
