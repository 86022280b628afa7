/**
 * Where the versions lie in the state directory. All of them are files of the same kind (version-file.ts):
 *
 *     cib.xml                    the current version; what people and stock tools read
 *     cib-00.xml ... cib-63.xml  the last versions, the current one among them; a new one replaces the oldest
 *     lost-00.xml ... lost-15.xml  what lost when two histories had diverged, to go back to
 *     cib.xml.rejected           a cib.xml that this store did not write, kept for whoever did
 *
 * A version is committed once it lies in the ring; then it replaces cib.xml. So the current version is there twice, and one
 * rotten file loses nothing. The number of files is fixed, so that nothing has to be cleared away after a crash.
 */

import { compareVersions, isAbove } from './version.ts';
import type { Digest, VersionEntry } from './version-file.ts';

export const currentFile = 'cib.xml';
export const rejectedFile = 'cib.xml.rejected';
export const ringFiles: readonly string[] = numbered('cib', 64);
export const lostFiles: readonly string[] = numbered('lost', 16);
/** In the order in which they are read at start. */
export const allFiles: readonly string[] = [...ringFiles, ...lostFiles, currentFile];

/** The ring is emptied from its old end beyond this, but keeps the last few whatever their size. */
const ringBytesMax = 256 * 1024 * 1024;
const alwaysKept = 4;

export interface StoredFile {
  readonly entry: VersionEntry;
  /** Of the file. */
  readonly bytes: number;
}

/** What is on the disk, by file name: `ringFiles` and `lostFiles` only. */
export type StoredFiles = Map<string, StoredFile>;

function numbered(name: string, count: number): readonly string[] {
  return Array.from({ length: count }, (_, number) => `${name}-${String(number).padStart(2, '0')}.xml`);
}

export function isRingFile(name: string): boolean {
  return name.startsWith('cib-');
}

export function isLostFile(name: string): boolean {
  return name.startsWith('lost-');
}

/** Newest first. */
export function entriesOf(files: StoredFiles, belongs: (name: string) => boolean): readonly VersionEntry[] {
  return [...files]
    .filter(([name]) => belongs(name))
    .map(([, { entry }]) => entry)
    .sort((left, right) => compareVersions(right.version, left.version));
}

/** An unused one, else the oldest; never one of `kept`. */
export function nextFile(files: StoredFiles, names: readonly string[], kept: readonly Digest[]): string {
  const free = names.find((name) => !files.has(name));
  if (free !== undefined) return free;
  return names
    .filter((name) => !kept.includes(files.get(name)!.entry.digest))
    .reduce((oldest, name) =>
      isAbove(files.get(oldest)!.entry.version, files.get(name)!.entry.version) ? name : oldest,
    );
}

export function fileOf(files: StoredFiles, digest: Digest, belongs: (name: string) => boolean): string | undefined {
  for (const [name, { entry }] of files) if (entry.digest === digest && belongs(name)) return name;
  return undefined;
}

/** The oldest of the ring that should go because all of it takes too much; never one of `kept`. */
export function surplusFile(files: StoredFiles, kept: readonly Digest[]): string | undefined {
  const ring = [...files].filter(([name]) => isRingFile(name));
  const bytes = ring.reduce((sum, [, stored]) => sum + stored.bytes, 0);
  if (bytes <= ringBytesMax || ring.length <= alwaysKept) return undefined;
  return ring
    .filter(([, { entry }]) => !kept.includes(entry.digest))
    .reduce((oldest, item) => (isAbove(oldest[1].entry.version, item[1].entry.version) ? item : oldest))[0];
}
