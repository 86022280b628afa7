/**
 * The daemon masks the secrets in the peer's configuration lines before it hands them to a command. A command that
 * compares them with the local files must not take the stars for a difference.
 */
import { maskEmbeddedSecrets } from '../base/secret.ts';

/** Replaces each of the peer's lines that is the masked form of one of this node's by that line. */
export function withOwnSecrets(peerLines: readonly string[], ownLines: readonly string[]): string[] {
  const unmasked = new Map(ownLines.map((line) => [maskEmbeddedSecrets(line), line]));
  return peerLines.map((line) => unmasked.get(line) ?? line);
}
