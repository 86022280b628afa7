/**
 * Tests the cryptographic functions against known results, once before the daemon sends its first packet. It also
 * checks that a wrong key and an altered packet are rejected. A broken library can accept everything (as in
 * CVE-2013-0250), which would go unnoticed if both nodes had the same fault.
 */

import { failure, type Result, success } from '../../base/result.ts';
import type { Authentication, AuthenticationMethod } from '../../config/configuration.ts';
import { hexOf } from '../codec/bytes.ts';
import { messageOf } from '../codec/message.ts';
import type { Hashes } from './mac.ts';
import { encodePacket, openPacket } from './packet.ts';

const message = messageOf('status');
const secret = 'a key that nobody can guess';
const nonce = { salt: Uint8Array.from({ length: 16 }, (_, index) => index), counter: 1 };

/** The expected end of the packet `t=status` under key 1 with the secret above: its MAC, or its ciphertext. */
const knownEnds: Readonly<Record<AuthenticationMethod, string>> = {
  crc: 'cd751c0',
  md5: '7ce642e6d12877a44a75891b2d235008',
  sha1: 'a7224ca7c7970ff257ee51b229948f91c67147bf',
  sha256: '0b37c7a8d01b308c14cd7082d10175be37be5856994deecc3e9c8baa8caa9ea3',
  sha512:
    '19156cb521de489ca36d4c9f44ba13ea01d3f0be9438532577826e478d2dbeeafca64b892217a309fb13524968df603b2640641a47a64ae25369324eeff53e4b',
  aes256gcm: '07bb7ea08f36115425ea2486b83b2f4de6f4b26cf12baa12b3dbe7182c04c0b1b947bb98bad8a2',
  chacha20poly1305: '46eabdc9fe1bd48003f2fc35c0afe936ee628dfc63b0229ff82fe05ab7316d111b04122bc7ed43',
};

/** Tests every method that `authentication` uses. Fails with authentication-self-test-failed. */
export function testAuthentication(authentication: Authentication, hashes: Hashes): Result<void> {
  for (const method of new Set(authentication.keys.map((key) => key.method))) {
    const reason = faultOf(method, hashes);
    if (reason !== undefined) return failure('authentication-self-test-failed', { method, reason });
  }
  return success(undefined);
}

/** Returns what is wrong with the method, or `undefined`. crc has no secret, so it cannot reject a wrong key. */
function faultOf(method: AuthenticationMethod, hashes: Hashes): string | undefined {
  const right = authenticationWith(method, secret);
  const encoded = encodePacket(message, right, hashes, 'netstring', nonce);
  if (!encoded.ok) return encoded.problem.code;
  const bytes = encoded.value;
  if (endOf(method, bytes) !== knownEnds[method]) return 'wrong-result';
  if (!openPacket(bytes, right, hashes).ok) return 'right-key-rejected';
  if (method !== 'crc' && openPacket(bytes, authenticationWith(method, `${secret}!`), hashes).ok) {
    return 'wrong-key-accepted';
  }
  const changed = bytes.slice();
  // The last byte is the comma that ends a netstring, so this flips a bit of the MAC or of the cipher's tag.
  changed[changed.length - 2]! ^= 1;
  return openPacket(changed, right, hashes).ok ? 'changed-packet-accepted' : undefined;
}

/** Returns an authkeys configuration with one key. `weaknesses` holds only warnings for display, so it stays empty. */
function authenticationWith(method: AuthenticationMethod, keySecret: string): Authentication {
  return { sendIndex: 1, keys: [{ index: 1, method, secret: method === 'crc' ? '' : keySecret }], weaknesses: [] };
}

/** Returns the part of the packet that `knownEnds` describes, just before its final comma. */
function endOf(method: AuthenticationMethod, bytes: Uint8Array): string {
  const length = knownEnds[method].length;
  const isText = method !== 'aes256gcm' && method !== 'chacha20poly1305';
  if (!isText) return hexOf(bytes.subarray(bytes.length - 1 - length / 2, bytes.length - 1));
  return String.fromCharCode(...bytes.subarray(bytes.length - 1 - length, bytes.length - 1));
}
