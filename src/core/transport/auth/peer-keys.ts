/**
 * Stores the peer's statement of its keys (the keepalive field `pbkeys`, with a fingerprint of each), compares it with
 * this node's authkeys, and builds this node's own statement. The status and the check before a key change
 * (key-change.ts) use the comparison. It plays no part in verifying packets.
 *
 * A generation is the increasing number of one run of a daemon.
 *
 * A fingerprint is computed from the secret and a `binding`: the sender's UUID and both nodes' generations. It
 * therefore reveals only whether both nodes have the same secret now. A status is a keepalive, and `peer.accepted`
 * means that one has been accepted from the peer's current generation.
 */

import type { AuthenticationKey } from '../../config/configuration.ts';
import { textOf } from '../codec/message.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { statusReceiverOf } from '../receiver.ts';
import type { PeerKeyStatement, TransportPeer, TransportState } from '../state.ts';
import { decodeKeyStatement, encodeKeyStatement, fingerprintOf } from './key-statement.ts';
import { keyOf } from './mac.ts';

/**
 * `same`: this node has the same key under that index. `other`: the method or the secret differs. `unknown`: authkeys
 * lacks the index.
 */
export type KeyAgreement = 'same' | 'other' | 'unknown';

export interface PeerKeysView {
  /** The index of the key that signs the peer's packets. */
  readonly signsWith: number;
  /** Absent if the peer sends no statement, as Heartbeat 3 does not. */
  readonly accepts?: readonly { readonly index: number; readonly method: string; readonly agreement: KeyAgreement }[];
}

/**
 * Stores which key signed an accepted status, and the statement in it. A missing or malformed statement leaves the
 * previous one in place.
 */
export function noteKeysOf(peer: TransportPeer, packet: VerifiedPacket): void {
  peer.signsWith = packet.keyIndex;
  const text = textOf(packet.message, 'pbkeys');
  if (text === undefined || text === peer.keys?.text) return;
  const statement = decodeKeyStatement(text);
  if (statement === undefined) return;
  const { uuid, generation, forPairbeat } = packet;
  // The peer computed its fingerprints with the generation of ours that it has accepted, or 0 if there is none.
  const receiverGeneration = forPairbeat?.acceptedGeneration ?? 0;
  peer.keys = { text, statement, binding: { uuid, generation, receiverGeneration } };
}

export function peerKeysView({ peer, authentication, options }: TransportState): PeerKeysView | undefined {
  if (peer?.signsWith === undefined) return undefined;
  const { signsWith, keys: statement } = peer;
  if (statement === undefined) return { signsWith };
  const accepts = statement.statement.accepts.map(({ index, method }) => {
    const ours = keyOf(authentication, index);
    const agreement: KeyAgreement =
      ours === undefined ? 'unknown' : isSameKey(statement, ours, options.hashes) ? 'same' : 'other';
    return { index, method, agreement };
  });
  return { signsWith, accepts };
}

/** The only methods that Heartbeat 3 can verify. */
export const heartbeatMethods: readonly string[] = ['sha1', 'md5', 'crc'];

/** Returns whether the peer runs Heartbeat 3 and cannot verify the method of our sending key. */
export function cannotReadUs({ peer, authentication }: TransportState): boolean {
  const isHeartbeat = peer?.accepted === true && !peer.pairbeat;
  return isHeartbeat && !heartbeatMethods.includes(keyOf(authentication, authentication.sendIndex)?.method ?? '');
}

/** Returns whether the peer's statement lists this key with the same method and secret. */
export function isSameKey(
  { statement, binding }: PeerKeyStatement,
  key: AuthenticationKey,
  hashes: TransportState['options']['hashes'],
): boolean {
  const stated = statement.accepts.find(({ index }) => index === key.index);
  if (stated === undefined || stated.method !== key.method) return false;
  return stated.fingerprint === fingerprintOf(key, binding, hashes);
}

/** Returns the value of `pbkeys`. It is cached, because every keepalive needs it and fingerprints are costly. */
export function ownKeyStatement(state: TransportState): string {
  const { authentication, generation, options } = state;
  const receiverGeneration = statusReceiverOf(state).generation;
  const statement = state.ownKeyStatement;
  if (
    statement?.authentication === authentication &&
    statement.generation === generation &&
    statement.receiverGeneration === receiverGeneration
  ) {
    return statement.text;
  }
  const binding = { uuid: options.localUuid, generation, receiverGeneration };
  const text = encodeKeyStatement(authentication, binding, options.hashes);
  state.ownKeyStatement = { authentication, generation, receiverGeneration, text };
  return text;
}
