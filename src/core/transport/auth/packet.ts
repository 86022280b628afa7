/**
 * Datagram to message and back. Opening follows one order that nothing may change: size, outer shape, key number, MAC
 * over the raw bytes (or the tag of a sealed packet), and only then the fields (S15).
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
 * `netstring`: the outer MAC alone. `netstring-with-auth`: what Heartbeat sends under `msgfmt classic`, an inner
 * `auth` field besides. `classic`: lines; never sent by Heartbeat over UDP, but accepted by it.
 */
export type PacketFormat = 'netstring' | 'netstring-with-auth' | 'classic';

/** Every datagram that `openPacket` can read begins with one of these. */
export const packetStarts: readonly string[] = [netstringStart, classicStart, encryptedStart];

export interface OpenedPacket {
  readonly message: Message;
  readonly keyIndex: number;
  readonly format: 'netstring' | 'classic' | 'sealed';
  /** The last status, as it was read, where this one differs from it in its number alone. */
  readonly again?: VerifiedPacket | undefined;
}

/** The last status that verified, and by which keys: its copy on the other link is the same packet. */
export interface PacketMemo extends FieldMemo {
  authentication: Authentication | undefined;
  opened: OpenedPacket | undefined;
  /** What `opened` says of itself. */
  header: VerifiedPacket | undefined;
}

export const createPacketMemo = (): PacketMemo => ({
  ...createFieldMemo(),
  authentication: undefined,
  opened: undefined,
  header: undefined,
});

/**
 * Problem codes: oversized, truncated, malformed, too-many-fields, unknown-key, bad-mac. `memo` only saves work
 * (`decodeNetstring`), and is not touched by a packet that does not verify.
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
  // Its fields are in the same places only if they were not read anew.
  const again = memo?.bytes === bytes && memo.ends === ends ? memo.header : undefined;
  const opened: OpenedPacket = { message: decoded.value, keyIndex, format: 'netstring', again };
  if (memo?.bytes === bytes) {
    memo.authentication = authentication;
    memo.opened = opened;
    memo.header = undefined;
  }
  return success(opened);
}

/** From the end, where the MAC stands: nothing but a copy has the same. */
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

/** What is inside is the netstring form without its MAC. */
function openEncrypted(bytes: Uint8Array, authentication: Authentication, hashes: Hashes): Result<OpenedPacket> {
  const found = findEncrypted(bytes);
  if (!found.ok) return found;
  const { keyIndex } = found.value;
  const key = keyOf(authentication, keyIndex);
  if (key === undefined) return failure('unknown-key');
  if (!isEncryptionKey(key)) return failure('bad-mac');
  const plain = decryptBytes(found.value, key, hashes);
  if (plain === undefined) return failure('bad-mac');
  const decoded = decodeNetstring(plain, plain.length);
  return decoded.ok ? success({ message: decoded.value, keyIndex, format: 'sealed' }) : decoded;
}

/**
 * Signs with the sending key. `message` must not contain `auth`; it is added where the format asks for it. A key that
 * seals decides the form by itself, and takes a `nonce` that it has never been given before. `head`: the first fields of
 * this very message, encoded already.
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

/** An upper bound of what `encodePacket` adds to the fields of a message in netstring form. */
export function envelopeBytes(authentication: Authentication, format: PacketFormat): number {
  const key = keyOf(authentication, authentication.sendIndex);
  if (key === undefined || !isSigningKey(key)) return 64;
  const macBytes = Math.max(8, macDigits[key.method]);
  return 16 + macBytes + (format === 'netstring' ? 0 : 16 + macBytes);
}

/** For everything that is said over and over: `encodePacket` takes it from there. */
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

/** A message that is encoded already, from `###\n` through `%%%\n`. */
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
  assert(isEncryptionKey(key) && nonce !== undefined, 'a sealed packet has a nonce');
  appendNetstringBody(scratch.clear(), message, head);
  return encryptBytes(scratch.view(), key, hashes, nonce);
}

/** Packets are put together here, one at a time, and copied out. */
const scratch = new ByteBuilder();

function signNetstring(message: Message, key: SigningKey, hashes: Hashes, head: EncodedHead | undefined): Uint8Array {
  appendNetstringBody(scratch.clear(), message, head);
  const signature = encodeNetstringSignature({ keyIndex: key.index, mac: computeMac(key, hashes, scratch.view()) });
  return scratch.text(signature).finish();
}

/** Value of the `auth` field over the classic text of the fields given. */
function innerAuth(fields: readonly Field[], key: SigningKey, hashes: Hashes, head: EncodedHead | undefined): Field {
  appendClassicLines(scratch.clear(), fields, head);
  return { name: 'auth', value: `${key.index} ${computeMac(key, hashes, scratch.view())}` };
}
