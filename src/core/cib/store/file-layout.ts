/**
 * The names of the configuration store's files in the state directory, and the choice of the file to write next. Apart
 * from the last, all have the format of version-file.ts:
 *     cib.xml                      the current version, for users and other tools to read
 *     cib-00.xml ... cib-63.xml    the ring of recent versions, including the current one
 *     lost-00.xml ... lost-15.xml  versions that lost after a divergence, or that a commit may be reverted to
 *     cib.xml.rejected             a cib.xml that another program wrote, saved before it was replaced
 *
 * A new version replaces the oldest file of the ring, and is committed from then on. It then also replaces cib.xml, so
 * one damaged file loses nothing. The set of names is fixed, so there is nothing to clean up after a crash.
 *
 * A divergence arises if both nodes commit while they are separated; one version then wins. A digest is the hash that
 * identifies a version.
 */

import { compareVersions, isAbove } from './version.ts';
import type { Digest, VersionEntry } from './version-file.ts';

export const currentFile = 'cib.xml';
export const rejectedFile = 'cib.xml.rejected';
export const ringFiles: readonly string[] = numbered('cib', 64);
export const lostFiles: readonly string[] = numbered('lost', 16);
/** All version files, in the order in which they are read at startup. */
export const allFiles: readonly string[] = [...ringFiles, ...lostFiles, currentFile];

/**
 * Above this total size, the oldest files of the ring are removed. The newest `alwaysKept` files stay whatever their
 * size.
 */
const ringBytesMax = 256 * 1024 * 1024;
const alwaysKept = 4;

export interface StoredFile {
  readonly entry: VersionEntry;
  /** The size of the file. */
  readonly bytes: number;
}

/** The valid version files on disk, by name. It covers `ringFiles` and `lostFiles`, but not cib.xml. */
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

/** Returns the entries of the files that `belongs` selects, newest first. */
export function entriesOf(files: StoredFiles, belongs: (name: string) => boolean): readonly VersionEntry[] {
  return [...files]
    .filter(([name]) => belongs(name))
    .map(([, { entry }]) => entry)
    .sort((left, right) => compareVersions(right.version, left.version));
}

/**
 * Returns the file to write next: an unused name, or else the oldest version that is not in `kept`. For the ring,
 * `kept` has the digests of the versions that are still needed, such as the current one, the peer's, and the one to
 * restore if a commit is not confirmed.
 */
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

/** Returns the oldest file of the ring that is not in `kept`, if the ring exceeds its size limit. */
export function surplusFile(files: StoredFiles, kept: readonly Digest[]): string | undefined {
  const ring = [...files].filter(([name]) => isRingFile(name));
  const bytes = ring.reduce((sum, [, stored]) => sum + stored.bytes, 0);
  if (bytes <= ringBytesMax || ring.length <= alwaysKept) return undefined;
  const removable = ring.filter(([, { entry }]) => !kept.includes(entry.digest));
  if (removable.length === 0) return undefined;
  return removable.reduce((oldest, item) =>
    isAbove(oldest[1].entry.version, item[1].entry.version) ? item : oldest,
  )[0];
}
