/**
 * Encodes and decodes `pbkeys`, the keepalive field that lists a node's keys so that they can be rotated safely. It has
 * the index of the signing key, and the index, method and fingerprint of each accepted key. A fingerprint is bound to
 * both nodes' current generations, so it reveals only whether they have the same secret now.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 */
import type { Authentication, AuthenticationKey } from '../../config/configuration.ts';
import { ByteBuilder } from '../codec/bytes.ts';
import type { Hashes } from './mac.ts';

export interface KeyStatement {
  readonly signsWith: number;
  readonly accepts: readonly StatedKey[];
}

export interface StatedKey {
  readonly index: number;
  /** The sender's name of the method, which this release may not know. */
  readonly method: string;
  readonly fingerprint: string;
}

/** The sender and receiver of a statement. A secret has a different fingerprint for each pair of incarnations. */
export interface FingerprintBinding {
  /** The sender's UUID and generation. */
  readonly uuid: string;
  readonly generation: number;
  /** The receiver's generation that the sender has accepted, or 0. */
  readonly receiverGeneration: number;
}

const fingerprintDigits = 12;
/** Key indexes run from 0 to 15. */
const keysMax = 16;

/** Returns text such as `2 1:sha1:0123456789ab 2:sha256:ba9876543210`, where key 2 is the one that signs. */
export function encodeKeyStatement(
  { sendIndex, keys }: Authentication,
  binding: FingerprintBinding,
  hashes: Hashes,
): string {
  const stated = keys.map((key) => `${key.index}:${key.method}:${fingerprintOf(key, binding, hashes)}`);
  return [String(sendIndex), ...stated].join(' ');
}

/** Returns `undefined` if the text is malformed. */
export function decodeKeyStatement(text: string): KeyStatement | undefined {
  const [first = '', ...entries] = text.split(' ');
  const accepts: StatedKey[] = [];
  for (const entry of entries) {
    const match = /^(\d{1,2}):([a-z0-9]{1,32}):([0-9a-f]{12})$/.exec(entry);
    if (match === null || accepts.length === keysMax) return undefined;
    accepts.push({ index: Number(match[1]), method: match[2]!, fingerprint: match[3]! });
  }
  return /^\d{1,2}$/.test(first) && accepts.length > 0 ? { signsWith: Number(first), accepts } : undefined;
}

export function fingerprintOf(key: AuthenticationKey, binding: FingerprintBinding, hashes: Hashes): string {
  const { uuid, generation, receiverGeneration } = binding;
  const bound = `pairbeat key ${key.index} ${key.method} ${uuid} ${generation} ${receiverGeneration}`;
  return hashes.hmac('sha256', key.secret, new ByteBuilder().text(bound).finish()).slice(0, fingerprintDigits);
}
