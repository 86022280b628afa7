/**
 * Implements the core's `Hashes` interface with `node:crypto`: HMAC for signed packets, HKDF for key derivation, and
 * the two ciphers for encrypted packets. The pure core cannot import Node's modules, so the daemon and the guardian
 * pass this object to it. The guardian stops the resources if the daemon dies or hangs, and sends packets of its own to
 * tell the peer.
 */
import { createCipheriv, createDecipheriv, createHmac, createSecretKey, type KeyObject } from 'node:crypto';
import type { EncryptionMethod } from '../../core/config/configuration.ts';
import type { Hashes } from '../../core/transport/auth/mac.ts';

const cipherNames: Readonly<Record<EncryptionMethod, 'aes-256-gcm' | 'chacha20-poly1305'>> = {
  aes256gcm: 'aes-256-gcm',
  chacha20poly1305: 'chacha20-poly1305',
};
const tagBytes = 16;

/** The size limit of each cache, enough for two nodes with a full authkeys file. */
const rememberedMax = 64;
/**
 * Caches the first half of HKDF, which depends only on the secret. Forged packets with new salts then cost only the
 * second half.
 */
const extracted = new Map<string, Buffer>();
const derived = new Map<string, Uint8Array>();
const secrets = new Map<string, KeyObject>();

export const nodeHashes: Hashes = {
  hmac: (method, secret, bytes) => createHmac(method, keyFor(secret)).update(bytes).digest('hex'),
  // A fast comparison that recognizes repeated packet content. It does not run in constant time, so it is not for MACs.
  sameBytes: (left, right, start, end) => Buffer.prototype.compare.call(left, right, start, end, start, end) === 0,
  // Returns a key of length `bytes`, derived with HKDF-SHA256. Each value of `info` gives an independent key.
  derive(secret, info, bytes) {
    const name = `${bytes} ${Buffer.from(info).toString('latin1')} ${secret}`;
    const known = derived.get(name);
    if (known !== undefined) return known;
    return remember(derived, name, expand(extract(secret), info, bytes));
  },
  // Encrypts `plain`, and appends a tag that also authenticates the unencrypted `clear`. `open` is the reverse.
  seal(method, key, nonce, plain, clear) {
    // The cast only selects one of Node's typed overloads. Both ciphers have the same methods.
    const cipher = createCipheriv(cipherNames[method] as 'aes-256-gcm', key, nonce, { authTagLength: tagBytes });
    cipher.setAAD(clear, { plaintextLength: plain.length });
    return Buffer.concat([cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
  },
  open(method, key, nonce, encrypted, clear) {
    if (encrypted.length < tagBytes) return undefined;
    const decipher = createDecipheriv(cipherNames[method] as 'aes-256-gcm', key, nonce, { authTagLength: tagBytes });
    decipher.setAAD(clear, { plaintextLength: encrypted.length - tagBytes });
    decipher.setAuthTag(encrypted.subarray(encrypted.length - tagBytes));
    const plain = decipher.update(encrypted.subarray(0, encrypted.length - tagBytes));
    try {
      return Buffer.concat([plain, decipher.final()]);
    } catch {
      // The tag does not match: the packet was changed, or was encrypted with another key.
      return undefined;
    }
  },
};

/** Caches the key object, because up to a hundred keepalives are signed per second. */
function keyFor(secret: string): KeyObject {
  const known = secrets.get(secret);
  return known ?? remember(secrets, secret, createSecretKey(Buffer.from(secret)));
}

/** HKDF-Extract (RFC 5869, 2.2) with the default salt, which is as many zero bytes as the hash is long. */
function extract(secret: string): Buffer {
  const known = extracted.get(secret);
  return known ?? remember(extracted, secret, createHmac('sha256', Buffer.alloc(32)).update(secret).digest());
}

/** HKDF-Expand (RFC 5869, 2.3). */
function expand(pseudorandomKey: Buffer, info: Uint8Array, bytes: number): Uint8Array {
  const output = new Uint8Array(bytes);
  let block = Buffer.alloc(0);
  for (let at = 0, number = 1; at < bytes; at += block.length, number++) {
    block = createHmac('sha256', pseudorandomKey).update(block).update(info).update(Uint8Array.of(number)).digest();
    output.set(block.subarray(0, bytes - at), at);
  }
  return output;
}

function remember<Value>(memory: Map<string, Value>, name: string, value: Value): Value {
  const [oldest] = memory.keys();
  if (memory.size >= rememberedMax && oldest !== undefined) memory.delete(oldest);
  memory.set(name, value);
  return value;
}
