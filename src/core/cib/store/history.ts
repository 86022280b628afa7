/**
 * Read access to the history of the configuration store: lists the versions on disk, and prepares an earlier one for a
 * new commit.
 *
 * Going back never rewinds the history. The old content is committed again as a new version, for example when a commit
 * is not confirmed in time.
 */

import { entriesOf, fileOf, isLostFile, isRingFile } from './file-layout.ts';
import type { Candidate, StoreState } from './state.ts';
import { activeDigest, currentDigest } from './state.ts';
import { decodeDocument, verifiedVersion } from './verify.ts';
import type { Digest, Sha256, VersionEntry, VersionFile } from './version-file.ts';

export interface KnownVersion {
  readonly entry: VersionEntry;
  /**
   * `lost` marks a version in one of the `lost-NN.xml` files. Such a version was typically overruled by the other
   * node's after both nodes had committed during a partition.
   */
  readonly place: 'current' | 'earlier' | 'lost';
}

/** Returns the versions of the ring (the files of the last 64 versions), newest first, followed by the lost ones. */
export function versionsOf(state: StoreState): readonly KnownVersion[] {
  const lost = entriesOf(state.files, isLostFile);
  // A lost version may still have its file in the ring. It is listed only once, as lost.
  const ring = entriesOf(state.files, isRingFile).filter(({ digest }) => !lost.some((item) => item.digest === digest));
  // The current version is the newest one on this node's disk.
  const current = currentDigest(state);
  return [
    ...ring.map((entry): KnownVersion => ({ entry, place: entry.digest === current ? 'current' : 'earlier' })),
    ...lost.map((entry): KnownVersion => ({ entry, place: 'lost' })),
  ];
}

/** Returns the name of the file with this version, or undefined if this node does not have it. */
export function fileOfVersion({ files }: StoreState, digest: Digest): string | undefined {
  return fileOf(files, digest, isLostFile) ?? fileOf(files, digest, isRingFile);
}

/** Decodes a file if it is valid and still holds the version with this digest. */
export function readVersion(bytes: Uint8Array, digest: Digest, sha256: Sha256): VersionFile | undefined {
  const file = verifiedVersion(bytes, sha256);
  return file?.entry.digest === digest ? file : undefined;
}

/**
 * Returns a commit that restores the content of an earlier or lost version on top of the active one. The active version
 * is the current one, unless a newer one from the peer is used from memory because it could not be written. Returns
 * undefined if the document is not valid UTF-8.
 */
export function candidateFromVersion(
  { document }: VersionFile,
  state: StoreState,
  requester: { readonly who: string; readonly when: string; readonly tool: string },
): Candidate | undefined {
  const text = decodeDocument(document);
  return text === undefined ? undefined : { document: text, parent: activeDigest(state), ...requester };
}
