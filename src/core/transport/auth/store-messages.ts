/**
 * Messages of the configuration store as they travel: one type, one binary field, in it a sealed packet (encryption.ts) with the store's
 * own message. A configuration has passwords, and whoever can write one has root on both nodes. So it is encrypted even where the
 * cluster's packets are only signed, and nobody believes one that does not come under a strong key.
 */
import type { Authentication, AuthenticationKey } from '../../config/configuration.ts';
import { bytesOf, type Message, textOf } from '../codec/message.ts';
import { decryptBytes, encryptBytes, findEncrypted, type PacketNonce } from './encryption.ts';
import { type EncryptionKey, type Hashes, isEncryptionMethod, keyOf } from './mac.ts';

export const storeMessageType = 'pbcib';

export function isStoreMessage(message: Message): boolean {
  return textOf(message, 't') === storeMessageType;
}

/** Whether what this node sends is worth believing. */
export function hasStrongSendingKey(authentication: Authentication): boolean {
  return strongKey(keyOf(authentication, authentication.sendIndex)) !== undefined;
}

/** `undefined`: not under this key. */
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

export function unwrapStoreMessage(
  message: Message,
  authentication: Authentication,
  hashes: Hashes,
): Uint8Array | undefined {
  const packet = findEncrypted(bytesOf(message, 'data') ?? new Uint8Array(0));
  if (!packet.ok) return undefined;
  const key = strongKey(keyOf(authentication, packet.value.keyIndex));
  return key === undefined ? undefined : decryptBytes(packet.value, key, hashes);
}

/** The same secret, for another purpose: what is derived from it depends on the method and the sender's salt. */
function strongKey(key: AuthenticationKey | undefined): EncryptionKey | undefined {
  if (key === undefined) return undefined;
  const { method } = key;
  if (isEncryptionMethod(method)) return { ...key, method };
  return method === 'sha256' || method === 'sha512' ? { ...key, method: 'aes256gcm' } : undefined;
}
