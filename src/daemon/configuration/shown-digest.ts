/**
 * The digest of the configuration files covers `env` values and the arguments in haresources. A reader who knows the
 * other settings could test guesses of a password against it. Its definition is part of the wire protocol, so outputs
 * show a keyed form instead.
 */
import { createHmac, randomBytes } from 'node:crypto';
import { maskEmbeddedSecrets, maskedValue } from '../../core/base/secret.ts';
import type { Authentication, Configuration } from '../../core/config/configuration.ts';

export type DigestedFiles = Pick<Configuration, 'digest' | 'digestLines' | 'authentication'>;

/** A shorter cluster key could itself be guessed from a digest that was made with it. */
const keyLengthMin = 20;
const processKey = randomBytes(32).toString('hex');

const keyed = (key: string, text: string): string =>
  createHmac('sha256', key).update(`pairbeat shown digest ${text}`).digest('hex');

const signingKeyOf = ({ keys, sendIndex }: Authentication): string =>
  keys.find(({ index }) => index === sendIndex)?.secret ?? '';

/** Returns a digest that is equal on nodes with the same settings and signing key. Without secrets it is the real one. */
export function shownDigest({ digest, digestLines, authentication }: DigestedFiles): string {
  const text = digestLines.join('\n');
  const masked = maskEmbeddedSecrets(text);
  if (masked === text) return digest;
  const key = signingKeyOf(authentication);
  return key.length >= keyLengthMin ? keyed(key, digest) : keyed('', masked);
}

/** Returns the digits of the peer's digest to show. They match this node's exactly if the real ones do. */
export function shownPeerDigest(own: DigestedFiles, theirs: string, peerLines: readonly string[] | undefined): string {
  if (own.digest.startsWith(theirs)) return shownDigest(own).slice(0, theirs.length);
  const hasNoSecret = peerLines?.every((line) => maskEmbeddedSecrets(line) === line) === true;
  return hasNoSecret ? theirs : keyed(processKey, theirs).slice(0, theirs.length);
}

/** Returns the lines to compare with the peer's. Packets may be only signed, so keyed hashes replace the secrets. */
export const linesForPeer = ({ digestLines, authentication }: DigestedFiles): readonly string[] =>
  digestLines.map((line) => {
    const masked = maskEmbeddedSecrets(line);
    if (masked === line) return line;
    return masked.replaceAll(maskedValue, `sha256:${keyed(signingKeyOf(authentication), line).slice(0, 16)}`);
  });
