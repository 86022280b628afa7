/** Finds the data of a unit that is visible at one moment: the files that it has open for writing, and those in its own folders. */
import { type Dirent, lstatSync, opendirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { orElse, textAt } from '../../io/health/kernel-files.ts';
import { propertyOf, type UnitProperties } from '../unit-properties.ts';
import { listOf } from '../units/unit-files.ts';
import { entryAt, type IsLocal, isData, isDatabase, type WrittenFile, withFolder } from './data-files.ts';

const processesMax = 32;
/** A server opens its data before its clients' sockets. */
const descriptorsMax = 256;
const entriesMax = 500;

function processesIn(group: string): string[] {
  const below = orElse([], () => firstEntries(group, entriesMax)).filter((entry) => entry.isDirectory());
  const own = textAt(join(group, 'cgroup.procs')).match(/\d+/g) ?? [];
  return [...own, ...below.flatMap(({ name }) => processesIn(join(group, name)))];
}

export function processesOf(properties: UnitProperties): string[] {
  const group = propertyOf(properties, 'ControlGroup');
  const found = group === '' ? [] : ['', '/unified'].flatMap((root) => processesIn(`/sys/fs/cgroup${root}${group}`));
  return [...new Set([...listOf(properties, 'MainPID').filter(Number), ...found])].slice(0, processesMax);
}

/** Returns the users other than root as whom the processes run. */
export const usersOf = (pids: readonly string[]): number[] =>
  pids.flatMap((pid) => Number(/^Uid:\s+\d+\s+(\d+)/m.exec(textAt(`/proc/${pid}/status`))?.[1]) || []);

function firstEntries(folder: string, count: number): Dirent[] {
  const listing = opendirSync(folder);
  const entries: Dirent[] = [];
  try {
    for (let entry = listing.readSync(); entry !== null && entries.length < count; entry = listing.readSync())
      entries.push(entry);
    return entries;
  } finally {
    listing.closeSync();
  }
}

/** systemd has opened the first three descriptors. The path of a process in a container names no file of the host. */
function filesOpenForWriting(pid: string, isLocal: IsLocal): string[] {
  const folder = `/proc/${pid}/fd`;
  return orElse([], () => firstEntries(folder, descriptorsMax)).flatMap(({ name }) =>
    orElse([], () => {
      const path = readlinkSync(join(folder, name));
      const isWritten = Number(name) > 2 && path.startsWith('/') && (lstatSync(join(folder, name)).mode & 0o200) !== 0;
      return isWritten && isLocal(path) && isData(path) && entryAt(path)?.isFile() ? [path] : [];
    }),
  );
}

/** Returns whether one of the processes listens on a Unix socket. */
export function hasUnixListener(pids: readonly string[]): boolean {
  const table = orElse('', () => readFileSync('/proc/net/unix', 'latin1'));
  const listening = new Set([...table.matchAll(/ 00010000 \w+ \w+ +(\d+)/g)].map(([, inode]) => `socket:[${inode}]`));
  return pids.some((pid) =>
    orElse([], () => firstEntries(`/proc/${pid}/fd`, descriptorsMax)).some(({ name }) =>
      listening.has(orElse('', () => readlinkSync(`/proc/${pid}/fd/${name}`))),
    ),
  );
}

/** A mapping outlasts its descriptor, and fanotify reports none of its writes. */
const mappedFiles = (pid: string, isLocal: IsLocal): string[] =>
  [...orElse('', () => readFileSync(`/proc/${pid}/maps`, 'utf8')).matchAll(/^\S+ .w.s [^/\n]*(\/.*)/gm)]
    .map(([, path = '']) => path)
    .filter((path) => isLocal(path) && isData(path) && entryAt(path)?.isFile());

/** With `DynamicUser=`, the folder in /var/lib is a link. */
export const stateFoldersOf = (properties: UnitProperties): string[] =>
  listOf(properties, 'StateDirectory').map(
    (name) => `/var/lib${propertyOf(properties, 'DynamicUser') === 'yes' ? '/private' : ''}/${name.split(':')[0]}`,
  );

/** Returns one data file of the folder. It follows no link. */
function dataIn(top: string, isLocal: IsLocal, counts: (file: string) => boolean): WrittenFile[] {
  const folders = isLocal(top) && entryAt(top)?.isDirectory() ? [top] : [];
  let left = entriesMax;
  for (const folder of folders)
    for (const entry of orElse([], () => firstEntries(folder, left))) {
      const file = join(folder, entry.name);
      left -= 1;
      if (entry.isDirectory() && isLocal(file)) folders.push(file);
      else if (entry.isFile() && isLocal(file) && isData(file) && counts(file)) return [{ folder: top, file }];
    }
  return [];
}

const isOfUser = (file: string): boolean => Boolean(entryAt(file)?.uid);

export const hasData = (folder: string, isLocal: IsLocal, countsRoot: boolean): boolean =>
  dataIn(folder, isLocal, (file) => countsRoot || isOfUser(file)).length > 0;

export const hasDatabase = (path: string, isLocal: IsLocal): boolean =>
  isDatabase(path) || dataIn(path, isLocal, isDatabase).length > 0;

/** A server that keeps its data in memory may first save it at its stop. Its package has made the folder for that. */
function awaitedIn(folder: string, isLocal: IsLocal, isDeclared = false): WrittenFile[] {
  const isEmpty = (): boolean => orElse(false, () => firstEntries(folder, 1).length === 0);
  const entry = isLocal(folder) ? entryAt(folder) : undefined;
  return entry?.isDirectory() && (isDeclared || entry.uid !== 0) && isEmpty() ? [{ folder, file: folder }] : [];
}

export function presentData(properties: UnitProperties, isLocal: IsLocal): WrittenFile[] {
  const name = propertyOf(properties, 'Id').replace(/(@.*)?\.\w+$/, '');
  if (name === '') return [];
  // A package keeps files of root there too.
  const conventional = [`/var/lib/${name}`, `/var/spool/${name}`].flatMap((top) => dataIn(top, isLocal, isOfUser));
  const declared = stateFoldersOf(properties).flatMap((top) => dataIn(top, isLocal, () => true));
  const pids = processesOf(properties);
  const isChroot = (): boolean =>
    pids.some((pid) => orElse('', () => readlinkSync(`/proc/${pid}/root`)) === `/var/lib/${name}`);
  const awaited = properties.get('StateDirectory')?.join()
    ? stateFoldersOf(properties).flatMap((top) => awaitedIn(top, isLocal, true))
    : awaitedIn(`/var/lib/${name}`, isLocal).filter(() => !isChroot());
  const open = pids.flatMap((pid) => [...filesOpenForWriting(pid, isLocal), ...mappedFiles(pid, isLocal)]);
  return [...declared, ...conventional, ...awaited, ...[...new Set(open)].map(withFolder)];
}
