/** The history as somebody reads it: which versions can be gone back to, who made them, and what became of them. */

import { entriesOf, fileOf, isLostFile, isRingFile } from './file-layout.ts';
import type { Candidate, StoreState } from './state.ts';
import { activeDigest, currentDigest } from './state.ts';
import { decodeDocument, verifiedVersion } from './verify.ts';
import type { Digest, Sha256, VersionEntry, VersionFile } from './version-file.ts';

export interface KnownVersion {
  readonly entry: VersionEntry;
  /** `lost`: it gave way when two histories had diverged. */
  readonly place: 'current' | 'earlier' | 'lost';
}

/** Newest first. */
export function versionsOf(state: StoreState): readonly KnownVersion[] {
  const lost = entriesOf(state.files, isLostFile);
  const ring = entriesOf(state.files, isRingFile).filter(({ digest }) => !lost.some((item) => item.digest === digest));
  const current = currentDigest(state);
  return [
    ...ring.map((entry): KnownVersion => ({ entry, place: entry.digest === current ? 'current' : 'earlier' })),
    ...lost.map((entry): KnownVersion => ({ entry, place: 'lost' })),
  ];
}

/** Name of the file that has it; `undefined`: this node does not have it (any more). */
export function fileOfVersion({ files }: StoreState, digest: Digest): string | undefined {
  return fileOf(files, digest, isLostFile) ?? fileOf(files, digest, isRingFile);
}

/** What the file holds, if it is still that version. */
export function readVersion(bytes: Uint8Array, digest: Digest, sha256: Sha256): VersionFile | undefined {
  const file = verifiedVersion(bytes, sha256);
  return file?.entry.digest === digest ? file : undefined;
}

/** The content of an earlier or lost version, as a commit that follows the current one. */
export function candidateFromVersion(
  { document }: VersionFile,
  state: StoreState,
  requester: { readonly who: string; readonly when: string; readonly tool: string },
): Candidate | undefined {
  const text = decodeDocument(document);
  return text === undefined ? undefined : { document: text, parent: activeDigest(state), ...requester };
}
