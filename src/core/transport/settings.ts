/** What the transport is told to be, at the start and by a reload. */
import type { LinkId, NodeName } from '../base/types.ts';
import type { Authentication, CompressionConfiguration, Timing } from '../config/configuration.ts';
import type { Hashes } from './auth/mac.ts';
import type { Zlib } from './codec/compression.ts';

export interface TransportOptions extends TransportSettings {
  readonly localNode: NodeName;
  /** 32 lower-case hexadecimal digits. */
  readonly localUuid: string;
  /** Already durable, and higher than in any earlier life of this node. */
  readonly generation: number;
  /** The other node; absent when the configuration names only this one. */
  readonly peer?: NodeName;
  readonly authentication: Authentication;
  readonly seed: number;
  /** Highest generation on disk per uuid, oldest record first: the last one of the peer's name is its present uuid. */
  readonly persistedPeers: readonly PersistedPeer[];
  readonly hashes: Hashes;
  /** Random text of at least 128 bits, new in each process: sealed packets must never repeat a nonce. */
  readonly entropy: string;
  /** Absent: compressed messages are refused as malformed. */
  readonly zlib?: Zlib;
  /** Absent: nothing is compressed on its way out. */
  readonly compression?: CompressionConfiguration;
  /** What this version can do beyond Heartbeat, for the `pbcaps` field. */
  readonly capabilities: readonly string[];
  /** For `ts` and `ld` until the first `environment` event. */
  readonly wallSeconds: number;
  readonly loadAverage: string;
}

/** What a reload may change while the transport runs. */
export interface TransportSettings {
  readonly links: readonly LinkId[];
  /** Those of them that carry the classic form alone. */
  readonly serialLinks?: readonly LinkId[];
  readonly timing: Timing;
  readonly messageFormat: 'classic' | 'netstring';
  readonly hopfudge: number;
  /** How many ping nodes there are: Heartbeat counts them among the nodes when it sets a packet's hop limit. */
  readonly pingNodes?: number;
  readonly maxRexmitDelayMs: number;
  /** While no configured link carries, talk by unicast to the peer's own addresses, and answer a peer that does. */
  readonly detour?: boolean;
}

export interface PersistedPeer {
  readonly node: NodeName;
  readonly uuid: string;
  readonly generation: number;
  /** Which use of that generation was believed; a second one counts as old. */
  readonly life?: string;
}
