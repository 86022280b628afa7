/** Decides from a file's path and kind whether it is data, and which folder an administrator would replicate for it. */

import { lstatSync, realpathSync, type Stats } from 'node:fs';
import { dirname } from 'node:path';
import { isDatabaseFile } from '../../core/kept-files/refusals.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import { orElse } from '../../io/health/kernel-files.ts';
import { isLog, isVolatile } from '../units/provided-paths.ts';

export interface WrittenFile {
  readonly file: string;
  readonly folder: string;
}

/** It returns false for a path that follows the service, or that both hosts share. Nobody enters such a path. */
export type IsLocal = (path: string) => boolean;

/** A container engine's own files follow from its images, but those of its volumes do not. */
const ofTheHost =
  /^\/(proc|sys|dev|var\/(log|lib\/(systemd|sss|heartbeat|docker|containerd|containers|cni)))\/(?!(storage\/)?volumes\/[^/]+\/_data\/)/;
/** Each host fetches or computes these again: Postfix's TLS state and chroot, the DNS root's key, a clock's drift, and caches. */
const regenerated =
  /^\/var\/(lib\/(postfix|varnish|chrony|ntp\w*)\/|lib\/unbound\/root\.key|cache\/samba\/|spool\/(squid|postfix\/(pid|etc|lib|usr))\/)/;
/** A service's own folder may have any name. */
const ownFolder = /^\/var\/(lib(\/private)?|spool)\/[^/]+(?=\/)/;
/** A folder of logs counts only for the files directly in it, because Kafka keeps its topics below one. */
const dispensableFolder = /\/([^/]*[._-])?((py)?caches?([._-][^/]*)?|te?mp|sessions?)\/|\/logs?\/[^/]*$/i;
const dispensableFile = /[._-](log[.-][^/]*|pid|lo?ck|te?mp|swp|cache)$|\/(lock|pid)$/i;
/** Kafka, LevelDB and RocksDB give their write-ahead logs only a number. */
const databaseFile = /\.(sqlite3?|db3?|rdb|aof|[lmt]db|ibd|wal)(-wal)?$|\/(?!20\d{6}\.)\d{6,}\.log$/i;

export const isDatabase = (file: string): boolean =>
  databaseFile.test(file) || orElse(false, () => isDatabaseFile(file, readPlainFile(file, 16)?.toString() ?? ''));

/** It may read the file, so ask `IsLocal` first. */
export function isData(file: string): boolean {
  if (!file.startsWith('/') || isVolatile(file) || ofTheHost.test(file) || regenerated.test(file)) return false;
  const isDispensable =
    isLog(file) || dispensableFile.test(file) || dispensableFolder.test(file.replace(ownFolder, ''));
  return !isDispensable || isDatabase(file);
}

export const entryAt = (path: string): Stats | undefined =>
  orElse(undefined, () => lstatSync(path, { throwIfNoEntry: false }));

/** Returns the service's own folder below /var, or else the highest one that has the owner of the file's folder. */
function folderOf(file: string): string {
  const conventional = /^\/var\/(lib\/.*\/volumes\/[^/]+|lib\/private|lib|spool|opt|local)\/[^/]+(?=\/)/.exec(
    file,
  )?.[0];
  if (conventional !== undefined) return conventional;
  let folder = dirname(file);
  const owner = entryAt(folder)?.uid;
  while (owner && folder !== '/' && entryAt(dirname(folder))?.uid === owner) folder = dirname(folder);
  // Nobody would replicate all of /etc or /var/lib.
  return /^\/([^/]*|var\/(lib|spool))$/.test(folder) && !owner ? file : folder;
}

export const withFolder = (file: string): WrittenFile => ({ file, folder: folderOf(file) });

/** A project often mounts its settings without `:ro`. */
const settingsFile = /^\/(etc|usr)\/|\.(conf|cfg|cnf|ini|toml|ya?ml|env|sh|pem|crt|key)$/;

/** Returns the folder or file that a container may write through a mount of this path, if it counts as data. */
export function mountedData(source: string): WrittenFile[] {
  const path = orElse('', () => realpathSync.native(source));
  const entry = entryAt(path);
  const counts = entry?.isDirectory()
    ? isData(`${path}/`)
    : entry?.isFile() && isData(path) && !settingsFile.test(path);
  return counts ? [{ folder: path, file: path }] : [];
}
