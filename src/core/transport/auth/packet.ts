/**
 * Converts between datagrams and messages, with authentication: `openPacket` verifies and decodes, and `encodePacket`
 * encodes and then signs or encrypts. It supports the netstring, classic and encrypted formats.
 *
 * Opening follows a fixed order: size, framing, key index, MAC or tag over the raw bytes, and only then the fields.
 * That is safety rule S15 (authenticate first).
 *
 * A status is a keepalive message.
 */
import { assert } from '../../base/assert.ts';
import { failure, type Result, success } from '../../base/result.ts';
import type { Authentication, AuthenticationKey } from '../../config/configuration.ts';
import { ByteBuilder, hasTextAt } from '../codec/bytes.ts';
import {
  appendClassicLines,
  classicStart,
  decodeClassic,
  encodeClassic,
  findClassicSignature,
} from '../codec/classic.ts';
import { wireLimits } from '../codec/limits.ts';
import type { Field, Message } from '../codec/message.ts';
import {
  appendNetstringBody,
  compareBytewise,
  createFieldMemo,
  decodeNetstring,
  type EncodedHead,
  encodeNetstringFields,
  encodeNetstringSignature,
  type FieldMemo,
  findNetstringSignature,
  netstringStart,
  type SameBytes,
} from '../codec/netstring.ts';
import type { VerifiedPacket } from '../codec/packet-header.ts';
import { decryptBytes, encryptBytes, encryptedStart, findEncrypted, type PacketNonce } from './encryption.ts';
import {
  computeMac,
  type Hashes,
  isEncryptionKey,
  isSigningKey,
  keyOf,
  macDigits,
  macMatches,
  type SigningKey,
} from './mac.ts';

/**
 * `netstring`: only the outer MAC. `netstring-with-auth`: also an inner `auth` field, as Heartbeat sends with `msgfmt
 * classic`. `classic`: the line format, which Heartbeat accepts but never sends over UDP.
 */
export type PacketFormat = 'netstring' | 'netstring-with-auth' | 'classic';

/** Every datagram that `openPacket` can read begins with one of these. */
export const packetStarts: readonly string[] = [netstringStart, classicStart, encryptedStart];

export interface OpenedPacket {
  readonly message: Message;
  readonly keyIndex: number;
  readonly format: 'netstring' | 'classic' | 'encrypted';
  /** The header of the last status, if this one differs from it only in its sequence number. */
  readonly again?: VerifiedPacket | undefined;
}

/** A cache of the last verified status and the keys that verified it. Its copy on another link needs no second MAC. */
export interface PacketMemo extends FieldMemo {
  authentication: Authentication | undefined;
  opened: OpenedPacket | undefined;
  /** The parsed header of `opened`. It is cleared here, and stored by the receiving code once that has read it. */
  header: VerifiedPacket | undefined;
}

export const createPacketMemo = (): PacketMemo => ({
  ...createFieldMemo(),
  authentication: undefined,
  opened: undefined,
  header: undefined,
});

/**
 * Verifies and decodes a datagram. Fails with oversized, truncated, malformed, too-many-fields, unknown-key or bad-mac.
 * `memo` is only a cache, and an unverified packet never changes it.
 */
export function openPacket(
  bytes: Uint8Array,
  authentication: Authentication,
  hashes: Hashes,
  memo?: PacketMemo,
): Result<OpenedPacket> {
  if (bytes.length > wireLimits.receivedBytes) return failure('oversized');
  if (hasTextAt(bytes, 0, netstringStart)) return openNetstring(bytes, authentication, hashes, memo);
  if (hasTextAt(bytes, 0, classicStart)) return openClassic(bytes, authentication, hashes);
  if (hasTextAt(bytes, 0, encryptedStart)) return openEncrypted(bytes, authentication, hashes);
  return failure(bytes.length < netstringStart.length ? 'truncated' : 'malformed');
}

function openNetstring(
  bytes: Uint8Array,
  authentication: Authentication,
  hashes: Hashes,
  memo: PacketMemo | undefined,
): Result<OpenedPacket> {
  const known = memo?.opened;
  const { sameBytes = compareBytewise } = hashes;
  if (known !== undefined && memo?.authentication === authentication && isSame(memo.bytes, bytes, sameBytes))
    return success(known);
  const signature = findNetstringSignature(bytes);
  if (!signature.ok) return signature;
  const { keyIndex, mac, coveredEnd } = signature.value;
  const key = keyOf(authentication, keyIndex);
  if (key === undefined) return failure('unknown-key');
  if (!macMatches(key, hashes, bytes.subarray(0, coveredEnd), mac)) return failure('bad-mac');
  const ends = memo?.ends;
  const decoded = decodeNetstring(bytes, coveredEnd, memo, sameBytes);
  if (!decoded.ok) return decoded;
  // `ends` is unchanged only if the decoder took its fast path for a renumbered status. That is one that differs from
  // the cached status only in its sequence number. `memo.bytes === bytes` means that the decoder has cached this
  // packet, which it does only for a status.
  const again = memo?.bytes === bytes && memo.ends === ends ? memo.header : undefined;
  const opened: OpenedPacket = { message: decoded.value, keyIndex, format: 'netstring', again };
  if (memo?.bytes === bytes) {
    memo.authentication = authentication;
    memo.opened = opened;
    memo.header = undefined;
  }
  return success(opened);
}

/** Compares the end of the MAC first, where different packets nearly always differ. */
function isSame(left: Uint8Array, right: Uint8Array, sameBytes: SameBytes): boolean {
  const { length } = left;
  if (left === right) return true;
  if (length !== right.length || left[length - 2] !== right[length - 2] || left[length - 3] !== right[length - 3])
    return false;
  return sameBytes(left, right, 0, length);
}

function openClassic(bytes: Uint8Array, authentication: Authentication, hashes: Hashes): Result<OpenedPacket> {
  const signature = findClassicSignature(bytes);
  if (!signature.ok) return signature;
  const { keyIndex, mac, covered } = signature.value;
  const key = keyOf(authentication, keyIndex);
  if (key === undefined) return failure('unknown-key');
  if (!macMatches(key, hashes, covered, mac)) return failure('bad-mac');
  const decoded = decodeClassic(bytes);
  return decoded.ok ? success({ message: decoded.value, keyIndex, format: 'classic' }) : decoded;
}

/** The plaintext is the netstring format without a MAC. */
function openEncrypted(bytes: Uint8Array, authentication: Authentication, hashes: Hashes): Result<OpenedPacket> {
  const found = findEncrypted(bytes);
  if (!found.ok) return found;
  const { keyIndex } = found.value;
  const key = keyOf(authentication, keyIndex);
  if (key === undefined) return failure('unknown-key');
  // The sender encrypts under an index that is a signing key here, so the two authkeys files disagree.
  if (!isEncryptionKey(key)) return failure('bad-mac');
  const plain = decryptBytes(found.value, key, hashes);
  if (plain === undefined) return failure('bad-mac');
  const decoded = decodeNetstring(plain, plain.length);
  return decoded.ok ? success({ message: decoded.value, keyIndex, format: 'encrypted' }) : decoded;
}

/**
 * Encodes a message and authenticates it with the sending key. `message` must not contain `auth`. An encryption key
 * ignores `format`, and needs a `nonce` that has never been used. `head` holds the message's first fields already
 * encoded.
 */
export function encodePacket(
  message: Message,
  authentication: Authentication,
  hashes: Hashes,
  format: PacketFormat,
  nonce?: PacketNonce,
  head?: EncodedHead,
): Result<Uint8Array> {
  const key = keyOf(authentication, authentication.sendIndex);
  if (key === undefined) return failure('no-sending-key');
  if (message.fields.length >= wireLimits.fields) return failure('message-too-large');
  const bytes = isSigningKey(key)
    ? sign(message, key, hashes, format, head)
    : encrypt(message, key, hashes, nonce, head);
  return bytes.length > wireLimits.sentBytes ? failure('message-too-large') : success(bytes);
}

/** Returns an upper bound of the bytes that `encodePacket` adds to the netstring fields. */
export function envelopeBytes(authentication: Authentication, format: PacketFormat): number {
  const key = keyOf(authentication, authentication.sendIndex);
  // Encryption adds a nonce, a tag and framing. A signature adds its MAC and framing, twice with an inner `auth`.
  if (key === undefined || !isSigningKey(key)) return 64;
  const macBytes = Math.max(8, macDigits[key.method]);
  return 16 + macBytes + (format === 'netstring' ? 0 : 16 + macBytes);
}

/** Encodes the first fields of a repeated message once, for `encodePacket`. */
export function encodeHead(fields: readonly Field[]): EncodedHead {
  return { fields, netstring: encodeNetstringFields(fields), classic: undefined };
}

function sign(
  message: Message,
  key: SigningKey,
  hashes: Hashes,
  format: PacketFormat,
  head: EncodedHead | undefined,
): Uint8Array {
  const withAuth: Message =
    format === 'netstring' ? message : { fields: [...message.fields, innerAuth(message.fields, key, hashes, head)] };
  return format === 'classic' ? encodeClassic(withAuth) : signNetstring(withAuth, key, hashes, head);
}

/** Signs a body that is already encoded, from `###\n` through `%%%\n`. */
export function signBody(body: Uint8Array, key: SigningKey, hashes: Hashes): Uint8Array {
  const signature = encodeNetstringSignature({ keyIndex: key.index, mac: computeMac(key, hashes, body) });
  return scratch.clear().raw(body).text(signature).finish();
}

function encrypt(
  message: Message,
  key: AuthenticationKey,
  hashes: Hashes,
  nonce: PacketNonce | undefined,
  head: EncodedHead | undefined,
): Uint8Array {
  assert(isEncryptionKey(key) && nonce !== undefined, 'an encrypted packet needs a nonce');
  appendNetstringBody(scratch.clear(), message, head);
  return encryptBytes(scratch.view(), key, hashes, nonce);
}

/** The buffer in which each packet is built before it is copied out. */
const scratch = new ByteBuilder();

function signNetstring(message: Message, key: SigningKey, hashes: Hashes, head: EncodedHead | undefined): Uint8Array {
  appendNetstringBody(scratch.clear(), message, head);
  const signature = encodeNetstringSignature({ keyIndex: key.index, mac: computeMac(key, hashes, scratch.view()) });
  return scratch.text(signature).finish();
}

/** Returns the `auth` field, a MAC over the classic encoding of the fields. */
function innerAuth(fields: readonly Field[], key: SigningKey, hashes: Hashes, head: EncodedHead | undefined): Field {
  appendClassicLines(scratch.clear(), fields, head);
  return { name: 'auth', value: `${key.index} ${computeMac(key, hashes, scratch.view())}` };
}
