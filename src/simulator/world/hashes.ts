/**
 * Fast fake cryptography for the simulator. The keyed hash detects every bit that the simulator flips, at a tenth of
 * the cost of HMAC, and is not secure. `--real-mac` selects the real functions. Both give the same run, because a run
 * depends only on whether a packet verifies.
 */
import type { Hashes } from '../../core/transport/auth/mac.ts';

export const fakeHashes: Hashes = {
  hmac(method, secret, bytes) {
    let low = 0x811c9dc5;
    let high = secret.length;
    for (let index = 0; index < secret.length; index++) low = Math.imul(low ^ secret.charCodeAt(index), 0x01000193);
    const end = bytes.length - 3;
    let index = 0;
    // Hash 32 bits at a time. A difference in any of them changes `low`, whatever follows.
    for (; index < end; index += 4) {
      const value = bytes[index]! | (bytes[index + 1]! << 8) | (bytes[index + 2]! << 16) | (bytes[index + 3]! << 24);
      low = Math.imul(low ^ value, 0x01000193);
      high = (high + (low >>> 7)) | 0;
    }
    for (; index < bytes.length; index++) {
      low = Math.imul(low ^ bytes[index]!, 0x01000193);
      high = (high + (low >>> 7)) | 0;
    }
    // Repeat the 16 hex digits to the length of the real digest: 64 for SHA-256, otherwise 32.
    const half = eightDigits(low) + eightDigits(high);
    const digits = half + half;
    return method === 'sha256' ? digits + digits : digits;
  },
  derive: (_secret, info, bytes) => Uint8Array.from({ length: bytes }, (_, index) => info[index % info.length]!),
  /** Appends a tag without encrypting. The tag is enough to detect a flipped bit. */
  seal: (_method, key, nonce, plain, clear) => new Uint8Array([...plain, ...tagOf(key, nonce, plain, clear)]),
  open(_method, key, nonce, encrypted, clear) {
    const plain = encrypted.slice(0, Math.max(0, encrypted.length - 16));
    const tag = tagOf(key, nonce, plain, clear);
    return tag.every((byte, index) => byte === encrypted[plain.length + index]) ? plain : undefined;
  },
};

function eightDigits(value: number): string {
  return pairs[value >>> 24]! + pairs[(value >>> 16) & 0xff]! + pairs[(value >>> 8) & 0xff]! + pairs[value & 0xff]!;
}

const pairs: readonly string[] = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

function tagOf(...parts: readonly Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.flatMap((part) => [...part]));
  return new TextEncoder().encode(fakeHashes.hmac('sha256', '', all).slice(0, 16));
}
