/**
 * Computes and verifies message authentication codes in Heartbeat's form, `<key index> <lower-case hex>`. The code is
 * an HMAC (RFC 2104) under the secret in authkeys, or a CRC. The daemon passes in the cryptographic functions
 * (`Hashes`), because the core imports nothing from Node.js. The file also declares the cipher functions, and tells
 * keys that only sign from keys that encrypt.
 */
import type {
  Authentication,
  AuthenticationKey,
  AuthenticationMethod,
  EncryptionMethod,
  HmacMethod,
} from '../../config/configuration.ts';

export interface Hashes extends CipherFunctions {
  /** Returns the HMAC of `bytes` under the UTF-8 bytes of `secret`, in lower-case hex. */
  hmac(method: HmacMethod, secret: string, bytes: Uint8Array): string;
  /** An optional, faster comparison of the range from `start` to `end`. Both arrays are at least that long. */
  sameBytes?(left: Uint8Array, right: Uint8Array, start: number, end: number): boolean;
}

/** The functions for encrypted packets (encryption.ts). */
export interface CipherFunctions {
  /** HKDF-SHA256 (RFC 5869) of `secret` (its UTF-8 bytes), without a salt, bound to `info`. */
  derive(secret: string, info: Uint8Array, bytes: number): Uint8Array;
  /**
   * Encrypts, and returns the ciphertext followed by a 16-byte tag. `key` has 32 bytes, and `nonce` 12. `clear` is data
   * that is authenticated but not encrypted.
   */
  seal(method: EncryptionMethod, key: Uint8Array, nonce: Uint8Array, plain: Uint8Array, clear: Uint8Array): Uint8Array;
  /** Decrypts. Returns `undefined`, and no plaintext, if the tag is wrong. */
  open(
    method: EncryptionMethod,
    key: Uint8Array,
    nonce: Uint8Array,
    ciphertext: Uint8Array,
    clear: Uint8Array,
  ): Uint8Array | undefined;
}

/** A key whose method signs without encrypting. */
export type SigningKey = AuthenticationKey & { readonly method: Exclude<AuthenticationMethod, EncryptionMethod> };

export function isEncryptionMethod(method: AuthenticationMethod): method is EncryptionMethod {
  return method === 'aes256gcm' || method === 'chacha20poly1305';
}

export type EncryptionKey = AuthenticationKey & { readonly method: EncryptionMethod };

export function isEncryptionKey(key: AuthenticationKey): key is EncryptionKey {
  return isEncryptionMethod(key.method);
}

export function isSigningKey(key: AuthenticationKey): key is SigningKey {
  return !isEncryptionMethod(key.method);
}

/** The number of hexadecimal digits of a MAC. It is 0 for crc, which is printed without leading zeros. */
export const macDigits: Readonly<Record<SigningKey['method'], number>> = {
  crc: 0,
  md5: 32,
  sha1: 40,
  sha256: 64,
  sha512: 128,
};

/** Returns the key with this index in authkeys. */
export function keyOf(authentication: Authentication, index: number): AuthenticationKey | undefined {
  return authentication.keys.find((key) => key.index === index);
}

export function computeMac(key: SigningKey, hashes: Hashes, bytes: Uint8Array): string {
  return key.method === 'crc' ? crcOf(bytes).toString(16) : hashes.hmac(key.method, key.secret, bytes);
}

/** Checks the length first, which saves the hash, and then compares in constant time. */
export function macMatches(key: AuthenticationKey, hashes: Hashes, bytes: Uint8Array, claimed: string): boolean {
  // A key that is configured for encryption never verifies a merely signed packet.
  if (!isSigningKey(key)) return false;
  const digits = macDigits[key.method];
  if (digits === 0 ? claimed.length < 1 || claimed.length > 8 : claimed.length !== digits) return false;
  return sameText(computeMac(key, hashes, bytes), claimed);
}

function sameText(left: string, right: string): boolean {
  if (left.length !== right.length) return false;
  let difference = 0;
  for (let index = 0; index < left.length; index++) difference |= left.charCodeAt(index) ^ right.charCodeAt(index);
  return difference === 0;
}

/** CRC-32 with polynomial 0x04C11DB7, most significant bit first, initial value 0, and a final complement. */
export function crcOf(bytes: Uint8Array): number {
  let crc = 0;
  for (const byte of bytes) crc = (crc << 8) ^ crcTable[(crc >>> 24) ^ byte]!;
  return ~crc >>> 0;
}

const crcTable: Int32Array = Int32Array.from({ length: 256 }, (_, byte) => {
  let crc = byte << 24;
  for (let bit = 0; bit < 8; bit++) crc = crc < 0 ? (crc << 1) ^ 0x04c11db7 : crc << 1;
  return crc;
});
