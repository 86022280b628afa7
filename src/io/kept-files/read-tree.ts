/** Reads a kept path, and refuses it if a copy would not be faithful or safe. */
import { constants, fstatSync, fsyncSync, lstatSync, readlinkSync, readSync } from 'node:fs';
import { type Access, type DatedEntry, type Entry, identityOf, isWithin } from '../../core/kept-files/entries.ts';
import { isDatabaseFile } from '../../core/kept-files/refusals.ts';
import { descriptorPath, otherWriter } from '../files/path-writers.ts';
import { libc } from '../system/libc.ts';
import { mounted } from '../system/mount-points.ts';
import { Owners } from './owners.ts';
import {
  codeOf,
  digestOf,
  inFolder,
  Obstacle,
  partsOf,
  shownName,
  stampLine,
  type Visited,
  walk,
  withOpen,
} from './walk.ts';

export interface Tree {
  /** It is empty if the path does not exist. */
  readonly entries: readonly DatedEntry[];
  readonly digest: string;
  readonly stamp: string;
  /** The folders above the path, for a host that lacks them. */
  readonly parents: readonly Access[];
}

/** The contents of files by their digests. */
export type Contents = Map<string, Buffer>;

export const digestOfEntries = (entries: readonly Entry[]): string => digestOf(entries.map(identityOf).join('\n'));

/** Adds the files to `contents`. With `syncs`, a power cut can no longer take back what was read. */
export function readTree(path: string, contents: Contents = new Map(), syncs = false): Tree {
  const mount = mounted().find((point) => point !== path && isWithin(path, point));
  if (mount !== undefined) throw new Obstacle('kept-files-entry-refused', { path: mount, reason: 'mount' });
  const owners = new Owners();
  const entries: DatedEntry[] = [];
  const lines: string[] = [];
  walk(path, (visited) => {
    const { name, place, status, parent } = visited;
    const type = status.isDirectory() ? 'folder' : status.isFile() ? 'file' : 'link';
    const content =
      type === 'link'
        ? readlinkSync(place, 'latin1')
        : withOpen(place, type === 'file' ? 'regular' : constants.O_DIRECTORY, (opened) => {
            const bytes = readOpened(shownName(path, name), visited, opened);
            if (syncs) for (const one of name === '' ? [opened, parent] : [opened]) fsyncSync(one);
            if (bytes === undefined) return '';
            const digest = digestOf(bytes);
            contents.set(digest, bytes);
            return digest;
          });
    const { size, mtimeMs, ctimeMs, birthtimeMs } = status;
    entries.push({
      name,
      type,
      content,
      size: type === 'file' ? size : 0,
      ...owners.accessOf(status),
      mtimeMs,
      ctimeMs,
      birthtimeMs,
    });
    lines.push(stampLine(visited));
  });
  return {
    entries,
    digest: digestOfEntries(entries),
    stamp: digestOf(lines.join('\n')),
    parents: parentsOf(path, owners),
  };
}

/** A default list of this size names no user or group, and only sets the mode of new files. */
const plainAclBytes = 28;

/** Returns undefined for a folder. */
function readOpened(path: string, { status, parent }: Visited, opened: number): Buffer | undefined {
  const refuse = (reason: string): Obstacle => new Obstacle('kept-files-entry-refused', { path, reason });
  const sizeOf = (attribute: string): number => libc()?.getxattr(descriptorPath(opened), attribute, null, 0) ?? 0;
  if (sizeOf('system.posix_acl_access') > 0) throw refuse('acl');
  if (status.isDirectory()) {
    if (sizeOf('system.posix_acl_default') > plainAclBytes) throw refuse('acl');
    return undefined;
  }
  if (sizeOf('security.capability') > 0) throw refuse('capability');
  if ((status.mode & 0o6000) !== 0) throw refuse('setuid');
  if (status.nlink > 1 && otherWriter(fstatSync(parent)) !== undefined) throw refuse('hardLink');
  const isSame = (): boolean => {
    const now = fstatSync(opened);
    return now.isFile() && now.ino === status.ino && now.ctimeMs === status.ctimeMs && now.size === status.size;
  };
  const bytes = Buffer.alloc(status.size);
  if (!isSame() || readSync(opened, bytes) !== bytes.length || !isSame())
    throw new Obstacle('kept-files-changing', { path });
  if (isDatabaseFile(path, bytes.toString('latin1', 0, 16))) throw refuse('database');
  return bytes;
}

function parentsOf(path: string, owners: Owners): Access[] {
  const parents: Access[] = [];
  try {
    inFolder(
      partsOf(path).slice(0, -1),
      () => {},
      (place) => parents.push(owners.accessOf(lstatSync(place))),
    );
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
  return parents;
}
