/**
 * Encrypts and decrypts packets between Pairbeat nodes, with AES-256-GCM or ChaCha20-Poly1305. packet.ts uses it if
 * authkeys names such a method, and store-messages.ts always does, because the CIB that it replicates contains
 * passwords. Only the version, the key index and the nonce are in the clear:
 *
 *      @@@⏎
 *      <length>:<version 1><key index 1><salt 16><counter 8><ciphertext><tag 16>,
 *
 * The netstring framing lets a stream be cut into packets. A nonce must never repeat under one key. So each incarnation
 * has a new salt from which its keys are derived, and every packet takes the next counter, including retransmissions
 * and control messages. A machine that resumes from a memory snapshot repeats both, so the second half of each packet's
 * salt is a keyed hash of its content: only an identical packet gets the same key and nonce again.
 *
 * An incarnation is one run of a daemon, and its generation is the increasing number of that run.
 */
import { failure, type Result, success } from '../../base/result.ts';
import { ByteBuilder, bytesFromHex, hasTextAt } from '../codec/bytes.ts';
import { wireLimits } from '../codec/limits.ts';
import type { CipherFunctions, EncryptionKey, Hashes } from './mac.ts';

export const encryptedStart = '@@@\n';

const encryptionVersion = 1;
const saltBytes = 16;
const constantSaltBytes = saltBytes / 2;
const counterBytes = 8;
const clearBytes = 2 + saltBytes + counterBytes;
const tagBytes = 16;
const keyBytes = 32;
const nonceBytes = 12;
const comma = 0x2c;
const hashed = new ByteBuilder();

export interface PacketNonce {
  /** Unique to the sender's incarnation. */
  readonly salt: Uint8Array;
  /** Never repeats with one salt. */
  readonly counter: number;
}

export interface EncryptedPacket {
  readonly keyIndex: number;
  /** Authenticated but not encrypted: version, key index, salt and counter. */
  readonly clear: Uint8Array;
  /** The ciphertext, followed by the tag. */
  readonly ciphertext: Uint8Array;
}

/** The source of this incarnation's nonces. `counter` only grows. */
export interface NonceSequence {
  readonly salt: Uint8Array;
  counter: number;
}

/**
 * Creates a new salt. `entropy` comes from the system's random generator, once per process. The other inputs
 * distinguish the incarnations of one process, and a machine that was reverted to a snapshot, whose clocks have moved
 * on.
 */
export function createNonceSequence(
  hashes: Hashes,
  entropy: string,
  incarnation: { readonly generation: number; readonly nowUs: number; readonly wallSeconds: number },
): NonceSequence {
  const { generation, nowUs, wallSeconds } = incarnation;
  const text = new ByteBuilder().text(`pairbeat salt ${generation} ${nowUs} ${wallSeconds}`).finish();
  return { salt: bytesFromHex(hashes.hmac('sha256', entropy, text).slice(0, 2 * saltBytes)), counter: 0 };
}

export function nextNonce(nonces: NonceSequence): PacketNonce {
  return { salt: nonces.salt, counter: ++nonces.counter };
}

/** Checks the framing and the version, without decrypting. */
export function findEncrypted(bytes: Uint8Array): Result<EncryptedPacket> {
  const length = readLength(bytes);
  if (length === undefined) return failure(bytes.length < encryptedStart.length + 3 ? 'truncated' : 'malformed');
  const end = length.contentStart + length.bytes;
  if (bytes.length < end + 1 || length.bytes < clearBytes + tagBytes) return failure('truncated');
  if (bytes.length > end + 1 || bytes[end] !== comma) return failure('malformed');
  if (bytes[length.contentStart] !== encryptionVersion) return failure('malformed');
  const clear = bytes.subarray(length.contentStart, length.contentStart + clearBytes);
  return success({ keyIndex: clear[1]!, clear, ciphertext: bytes.subarray(length.contentStart + clearBytes, end) });
}

/** Returns the unverified counter of a packet with valid framing, and the half of its salt that names the incarnation. */
export function clearPartOf(bytes: Uint8Array): { readonly salt: Uint8Array; readonly counter: number } | undefined {
  const found = findEncrypted(bytes);
  if (!found.ok) return undefined;
  const { clear } = found.value;
  const view = new DataView(clear.buffer, clear.byteOffset + 2 + saltBytes, counterBytes);
  return { salt: clear.slice(2, 2 + constantSaltBytes), counter: Number(view.getBigUint64(0)) };
}

/** Returns the plaintext, or `undefined` if the secret or method differs or the packet was altered. */
export function decryptBytes(packet: EncryptedPacket, key: EncryptionKey, hashes: Hashes): Uint8Array | undefined {
  const salt = packet.clear.subarray(2, 2 + saltBytes);
  const nonce = nonceOf(packet.clear.subarray(2 + saltBytes));
  // `hashes` supplies the cryptographic functions. `open` checks the tag, which also covers `clear`, and decrypts.
  return hashes.open(key.method, deriveKey(key, salt, hashes), nonce, packet.ciphertext, packet.clear);
}

export function encryptBytes(plain: Uint8Array, key: EncryptionKey, hashes: Hashes, nonce: PacketNonce): Uint8Array {
  const clear = new Uint8Array(clearBytes);
  clear.set([encryptionVersion, key.index]);
  clear.set(nonce.salt, 2);
  new DataView(clear.buffer).setBigUint64(2 + saltBytes, BigInt(nonce.counter));
  const hash = hashes.hmac('sha256', `pairbeat salt ${key.secret}`, hashed.clear().raw(clear).raw(plain).view());
  clear.set(bytesFromHex(hash.slice(0, 2 * (saltBytes - constantSaltBytes))), 2 + constantSaltBytes);
  const [salt, counter] = [clear.subarray(2, 2 + saltBytes), nonceOf(clear.subarray(2 + saltBytes))];
  const ciphertext = hashes.seal(key.method, deriveKey(key, salt, hashes), counter, plain, clear);
  const length = clear.length + ciphertext.length;
  return new ByteBuilder().text(`${encryptedStart}${length}:`).raw(clear).raw(ciphertext).text(',').finish();
}

/** Derives a key for this secret, method, purpose and salt only. */
function deriveKey(key: EncryptionKey, salt: Uint8Array, hashes: CipherFunctions): Uint8Array {
  const info = new ByteBuilder().text(`pairbeat sealed packet 1 ${key.method} `).raw(salt).finish();
  return hashes.derive(key.secret, info, keyBytes);
}

function nonceOf(counter: Uint8Array): Uint8Array {
  const nonce = new Uint8Array(nonceBytes);
  nonce.set(counter, nonceBytes - counterBytes);
  return nonce;
}

/** Parses `@@@\n`, up to five digits without a leading zero, and a colon. */
function readLength(bytes: Uint8Array): { readonly bytes: number; readonly contentStart: number } | undefined {
  if (!hasTextAt(bytes, 0, encryptedStart)) return undefined;
  let value = 0;
  for (let at = encryptedStart.length; at <= encryptedStart.length + wireLimits.lengthDigits; at++) {
    const byte = bytes[at];
    if (byte === 0x3a) return value > 0 ? { bytes: value, contentStart: at + 1 } : undefined;
    const leadingZero = byte === 0x30 && value === 0;
    if (byte === undefined || byte < 0x30 || byte > 0x39 || leadingZero) return undefined;
    value = value * 10 + byte - 0x30;
  }
  return undefined;
}
