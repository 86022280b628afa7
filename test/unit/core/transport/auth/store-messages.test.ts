/** Tests that the messages of the configuration stores are encrypted and require a strong key. */
import { expect, it } from 'vitest';
import type { Authentication, AuthenticationMethod } from '../../../../../src/core/config/configuration.ts';
import {
  hasStrongSendingKey,
  unwrapStoreMessage,
  wrapStoreMessage,
} from '../../../../../src/core/transport/auth/store-messages.ts';
import { bytesOf } from '../../../../../src/core/transport/codec/message.ts';
import { nodeHashes } from '../../../../../src/io/system/hashes.ts';

const keys = (method: AuthenticationMethod, secret = 'known-to-both-7e21'): Authentication => ({
  sendIndex: 1,
  keys: [{ index: 1, method, secret }],
  weaknesses: [],
});
const body = new TextEncoder().encode('passwd=s3cret');
const nonce = { salt: new Uint8Array(16).fill(7), counter: 1 };

it.each(['sha256', 'sha512', 'aes256gcm', 'chacha20poly1305'] as const)('is encrypted under a %s key', (method) => {
  const message = wrapStoreMessage(body, keys(method), nodeHashes, nonce)!;
  expect(Buffer.from(bytesOf(message, 'data')!).includes('s3cret')).toBe(false);
  expect(unwrapStoreMessage(message, keys(method), nodeHashes)).toEqual(Buffer.from(body));
  expect(unwrapStoreMessage(message, keys(method, 'another'), nodeHashes)).toBeUndefined();
});

it.each(['crc', 'md5', 'sha1'] as const)('is neither sent nor accepted under a %s key', (method) => {
  expect(hasStrongSendingKey(keys(method))).toBe(false);
  expect(wrapStoreMessage(body, keys(method), nodeHashes, nonce)).toBeUndefined();
  const message = wrapStoreMessage(body, keys('sha256'), nodeHashes, nonce)!;
  expect(unwrapStoreMessage(message, keys(method), nodeHashes)).toBeUndefined();
});

it('is rejected when one bit has changed', () => {
  const message = wrapStoreMessage(body, keys('sha256'), nodeHashes, nonce)!;
  const data = bytesOf(message, 'data')!;
  data[data.length - 5]! ^= 1;
  expect(unwrapStoreMessage(message, keys('sha256'), nodeHashes)).toBeUndefined();
});
