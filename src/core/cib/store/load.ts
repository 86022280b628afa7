/**
 * Determines the state of the configuration store from the files in the state directory. It runs at the start of the
 * planner, the process that stores the CIB and runs the scheduler.
 *
 * The caller passes in each file once, and only the newest document is kept in memory. The current version is the
 * newest valid file of the ring (cib-00.xml to cib-63.xml, the recent versions), or cib.xml if that is newer, which
 * means that its copy in the ring is damaged. A damaged file is reported and never treated as empty. It may have held a
 * newer version, so the next commit skips version numbers, and no number is ever used for two configurations.
 */
import type { Problem } from '../../base/result.ts';
import { currentFile, isRingFile, type StoredFiles } from './file-layout.ts';
import { isAbove, versionText } from './version.ts';
import { decodeVersionFile, type Sha256, type VersionFile } from './version-file.ts';

/** The result of reading one file. `unreadable` means an I/O error. */
export type FileContent = Uint8Array | 'missing' | 'unreadable';

/**
 * `empty`: this node never had a configuration. `foreign`: there is only a cib.xml from another program, which a commit
 * must adopt. `unreadable`: there are version files, but none is valid.
 */
export type Condition = 'loaded' | 'empty' | 'foreign' | 'unreadable';

export interface LoadedVersion extends VersionFile {
  /** The whole version file, which is identical on both nodes. */
  readonly bytes: Uint8Array;
}

export interface Loaded {
  readonly condition: Condition;
  /** The valid version files by name: the ring, and the versions that are kept apart from it (lost-NN.xml). */
  readonly files: StoredFiles;
  readonly current: LoadedVersion | undefined;
  /** The contents of cib.xml, if it is not a valid version file. They are saved before cib.xml is replaced. */
  readonly rejected: Uint8Array | undefined;
  /** Whether cib.xml differs from the current version. */
  readonly isCurrentFileStale: boolean;
  /** The number of damaged files in the ring, each of which may have held a version. */
  readonly skipped: number;
  readonly problems: readonly Problem[];
}

export interface Loader {
  add(name: string, content: FileContent): void;
  finish(): Loaded;
}

export function createLoader(sha256: Sha256): Loader {
  const files: StoredFiles = new Map();
  const damaged: string[] = [];
  let newest: LoadedVersion | undefined;
  /** The decoded cib.xml if it is a valid version file, and otherwise what reading it returned. */
  let cibXml: FileContent | VersionFile = 'missing';

  const keepIfNewest = (file: VersionFile, bytes: Uint8Array): void => {
    if (isAbove(file.entry.version, newest?.entry.version)) newest = { ...file, bytes };
  };

  return {
    add(name, content) {
      const file = content instanceof Uint8Array ? decodeVersionFile(content, sha256) : undefined;
      if (name === currentFile) {
        cibXml = file ?? content;
        if (file !== undefined) keepIfNewest(file, content as Uint8Array);
      } else if (file !== undefined) {
        files.set(name, { entry: file.entry, bytes: (content as Uint8Array).length });
        // The other files are kept only so that a user can go back to them, and must never become current by
        // themselves.
        if (isRingFile(name)) keepIfNewest(file, content as Uint8Array);
      } else if (content !== 'missing') damaged.push(name);
    },
    finish() {
      const isVerified = typeof cibXml === 'object' && !(cibXml instanceof Uint8Array);
      const isDamaged = !isVerified && cibXml !== 'missing';
      const isForeignOnly = cibXml instanceof Uint8Array && files.size === 0 && damaged.length === 0;
      const condition =
        newest !== undefined ? 'loaded' : conditionWithoutVersion(isForeignOnly, isDamaged || damaged.length > 0);
      // The messages name the version that is used in place of the damaged file.
      const used = newest === undefined ? '' : versionText(newest.entry.version);
      const problems = damaged.map((file) => damagedVersion(file, used));
      if (isDamaged && condition === 'loaded') problems.push(rejectedCurrent(used));
      return {
        condition,
        files,
        current: newest,
        rejected: cibXml instanceof Uint8Array ? cibXml : undefined,
        isCurrentFileStale: !isVerified || (cibXml as VersionFile).entry.digest !== newest?.entry.digest,
        skipped: damaged.filter(isRingFile).length,
        problems,
      };
    },
  };
}

function conditionWithoutVersion(isForeign: boolean, isDamaged: boolean): Condition {
  if (isForeign) return 'foreign';
  return isDamaged ? 'unreadable' : 'empty';
}

function damagedVersion(file: string, used: string): Problem {
  return { code: 'configuration-version-damaged', fields: { file, used } };
}

function rejectedCurrent(used: string): Problem {
  return { code: 'configuration-file-changed', fields: { used } };
}
