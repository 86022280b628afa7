/**
 * Wraps and unwraps the messages by which the two configuration stores replicate the CIB. Each travels as a `pbcib`
 * message with one binary field that holds an encrypted packet (encryption.ts).
 *
 * A CIB contains passwords, and writing it gives root on both nodes. So these messages are encrypted even if other
 * packets are only signed, and they require a strong key: sha256, sha512 or an encryption method.
 */
import type { Authentication, AuthenticationKey } from '../../config/configuration.ts';
import { bytesOf, type Message, textOf } from '../codec/message.ts';
import { decryptBytes, encryptBytes, findEncrypted, type PacketNonce } from './encryption.ts';
import { type EncryptionKey, type Hashes, isEncryptionMethod, keyOf } from './mac.ts';

export const storeMessageType = 'pbcib';

export function isStoreMessage(message: Message): boolean {
  return textOf(message, 't') === storeMessageType;
}

/** Returns whether the sending key is strong enough for store messages. */
export function hasStrongSendingKey(authentication: Authentication): boolean {
  return strongKey(keyOf(authentication, authentication.sendIndex)) !== undefined;
}

/** Returns `undefined` if the sending key is too weak. */
export function wrapStoreMessage(
  body: Uint8Array,
  authentication: Authentication,
  hashes: Hashes,
  nonce: PacketNonce,
): Message | undefined {
  const key = strongKey(keyOf(authentication, authentication.sendIndex));
  if (key === undefined) return undefined;
  const data = encryptBytes(body, key, hashes, nonce);
  return {
    fields: [
      { name: 't', value: storeMessageType },
      { name: 'data', value: data },
    ],
  };
}

/**
 * Returns the decrypted body, or `undefined` if the message is malformed, names an unknown or weak key, or fails
 * authentication.
 */
export function unwrapStoreMessage(
  message: Message,
  authentication: Authentication,
  hashes: Hashes,
): Uint8Array | undefined {
  // `findEncrypted` checks the framing and reads the key index, without decrypting.
  const packet = findEncrypted(bytesOf(message, 'data') ?? new Uint8Array(0));
  if (!packet.ok) return undefined;
  const key = strongKey(keyOf(authentication, packet.value.keyIndex));
  return key === undefined ? undefined : decryptBytes(packet.value, key, hashes);
}

/**
 * Returns an encryption key with the same secret, or `undefined` for a weak method. The cipher never uses the secret
 * itself, but a key derived from it, the method and the sender's salt. So one secret can safely serve for both signing
 * and encryption.
 */
function strongKey(key: AuthenticationKey | undefined): EncryptionKey | undefined {
  if (key === undefined) return undefined;
  const { method } = key;
  if (isEncryptionMethod(method)) return { ...key, method };
  return method === 'sha256' || method === 'sha512' ? { ...key, method: 'aes256gcm' } : undefined;
}
