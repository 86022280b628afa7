/** Finds the folders for which an administrator has not chosen what a failover does, and words the choices. */
import { dirname } from 'node:path';
import { publicText } from '../../core/base/public-text.ts';
import { isWithin } from '../../core/kept-files/entries.ts';
import { refusalOf } from '../../core/kept-files/refusals.ts';
import { isAnonymousVolume } from '../../core/volume/engine-volume.ts';
import { orElse } from '../../io/health/kernel-files.ts';
import { mountOf } from '../../io/health/volumes.ts';
import { pathsOf, readSets } from '../../io/kept-files/records.ts';
import { mountPointsIn } from '../../io/system/mount-points.ts';
import { type Acceptance, isNamedBy } from '../../protocol/readiness.ts';
import { ignoredAfter, readRecord } from '../compare/record.ts';
import { mountsFor, type SandboxHost } from '../sandbox/sandbox.ts';
import { untrustedInput } from '../trusted-run.ts';
import { parseProperties } from '../unit-properties.ts';
import { textOf } from '../units/unit-files.ts';
import { entryAt, type IsLocal, isData, mountedData } from './data-files.ts';
import { hasDatabase, presentData, stateFoldersOf } from './present-data.ts';

/** Further folders are named when these are settled. */
export const namedFoldersMax: number = 8;

export interface LocalDisks {
  /** A disk that a backup job mounts is not among them, because observing it would make its unmount fail. */
  readonly mountPoints: readonly string[];
  readonly isLocal: IsLocal;
  readonly isCopied: (path: string) => boolean;
  /** The path is replicated, shared or accepted. One whose disk has only failed is not. */
  readonly isSettled: (path: string) => boolean;
}

export const staysMounted = (path: string, fstab: string): boolean =>
  /^\/((var|srv|home|opt)(\/|$)|$)/.test(path) || mountPointsIn(fstab).includes(path);

/** Returns the file systems that stay with this host. Accepted paths do not count as local. */
export function localDisks(host: SandboxHost, acceptance?: Acceptance): LocalDisks {
  const accepted = ignoredAfter(acceptance, readRecord(host.directories.stateDir).ignored);
  // A disk with `noauto` is local too, but it is not observed.
  const [{ shown, hidden }, observable] = [mountsFor(host, ''), mountsFor(host).shown];
  // A pooler runs as the user of a replicated database.
  const databases = (host.resources ?? []).flatMap(({ parameters }) => parameters['pgdata'] ?? []);
  const copied = orElse([], () => pathsOf(readSets(host.directories)));
  const isSettled = (path: string): boolean =>
    [...hidden, ...databases].some((top) => isWithin(top, path)) ||
    host.isOnClusterMount(path) ||
    accepted.some((name) => isNamedBy(name, path));
  const disks = shown.filter(({ type, isWritable }) => isWritable && !/^(tmpfs|ramfs)$/.test(type));
  const fstab = textOf('/etc/fstab');
  return {
    mountPoints: disks
      .map(({ path }) => path)
      .filter((path) => staysMounted(path, fstab) && observable.some((one) => one.path === path)),
    isLocal: (path) => disks.some((disk) => disk === mountOf(shown, path)) && !isSettled(path),
    isCopied: (path) => copied.some((top) => isWithin(top, path)),
    isSettled,
  };
}

/** Leaves out each folder that lies in another one, or repeats it. */
export const outermost = <One extends { readonly folder: string }>(all: readonly One[]): One[] =>
  all.filter(({ folder }, at) =>
    all.every((other, otherAt) => (other.folder === folder ? otherAt >= at : !isWithin(other.folder, folder))),
  );

/**
 * Returns the folders for the plan of a command. A unit that has never run has only declared its folders.
 * `sources` are the writable mounts of its containers, and the engine creates a folder for each that is missing.
 */
export function plannedFolders(shown: string, host: SandboxHost, sources: readonly string[] = []): string[] {
  const disks = localDisks(host);
  const isLocal: IsLocal = (path) => disks.isLocal(path) && !disks.isCopied(path);
  const properties = parseProperties(shown);
  const declared = stateFoldersOf(properties).flatMap((folder) =>
    isLocal(folder) && entryAt(folder) === undefined ? { folder } : [],
  );
  const mounted = sources
    .filter(isLocal)
    .flatMap((source) =>
      entryAt(source) === undefined && isData(`${source}/`) ? { folder: source } : mountedData(source),
    )
    .filter(({ folder }) => isLocal(folder));
  return outermost([...declared, ...mounted, ...presentData(properties, isLocal)])
    .slice(0, namedFoldersMax)
    .map(({ folder }) => folder);
}

/** The service has chosen the name, and root may paste the command into a shell. */
const asArgument = (path: string): string => (/^[\w./@+-]+$/.test(path) ? path : 'FOLDER');

/** Returns where the data must go first, if `add volume` would refuse its present place. */
function betterPlace(folder: string): string | undefined {
  if (isAnonymousVolume(folder)) return 'a named volume';
  if (entryAt(folder)?.isFile()) return 'a folder of its own';
  return untrustedInput({ paths: [dirname(folder)] }) ? 'a folder whose parents only root can change' : undefined;
}

/** A copy of a database that is in use is damaged. */
export const canCopy = (folder: string, isLocal: IsLocal): boolean =>
  refusalOf(folder, []) === undefined && !isAnonymousVolume(folder) && !hasDatabase(folder, isLocal);

export function choicesText(unit: string, folder: string, isLocal: IsLocal): string {
  const path = folder.length <= 70 ? asArgument(folder) : 'FOLDER';
  const place = betterPlace(folder);
  const replicate = place
    ? `Move it into ${place} and replicate that with "pairbeat add volume"`
    : `Replicate it with "pairbeat add volume ${path} --device DEVICE"`;
  const copy = canCopy(folder, isLocal) ? `, copy files that rarely change with "pairbeat add files ${path}",` : '';
  return `${unit} keeps data in ${publicText(folder, 200)}, which no failover takes along. ${replicate}${copy} or let the peer start without it with "pairbeat readiness accept --always ${path}".`;
}
