/**
 * Finds out who else can change a file, or what its path leads to. Root, the user of this process and the user `uid` do
 * not count. The path is walked one name at a time through open directories, so the facts are those of the opened file.
 */
import { closeSync, constants, fstatSync, lstatSync, openSync, readlinkSync, type Stats } from 'node:fs';
import { join, resolve } from 'node:path';
import { libc } from '../system/libc.ts';
import { O_PATH } from './plain-file.ts';

export type Permissions = Pick<Stats, 'uid' | 'gid' | 'mode'>;

export type Writable = Permissions & { readonly path: string; readonly hasAccessList: boolean };

interface PathFacts {
  /** Why another user can make the path lead elsewhere. */
  exposure?: string;
  /** Why another user has chosen what the path leads to, or its content. */
  influence?: string;
  /** The directories on the way, and the file itself, to which another user can write. */
  writable: Writable[];
  /** The owner of the first link on the way that another user may have made. */
  linkOwner?: number;
}

export type OpenedPath = Readonly<PathFacts> &
  ({ readonly descriptor: number; readonly status: Stats } | { readonly error: string });

/** The kernel's own limit for the links in one path. */
const linksMax = 40;
const entryFlags = O_PATH | constants.O_NOFOLLOW;
const sticky = 0o1000;

export const descriptorPath = (descriptor: number): string => `/proc/self/fd/${descriptor}`;

const isTrustedOwner = (owner: number, uid?: number): boolean => [0, process.geteuid?.(), uid].includes(owner);

/** Returns why another user can write to the file or directory that the text calls `name`. */
export function otherWriter(status: Permissions, uid?: number, name = 'it'): string | undefined {
  if (!isTrustedOwner(status.uid, uid)) return `${name} belongs to uid ${status.uid}`;
  if ((status.mode & 0o002) !== 0) return `every user may write to ${name}`;
  const isForeignGroup = status.gid !== 0 && status.gid !== process.getegid?.();
  return (status.mode & 0o020) !== 0 && isForeignGroup ? `group ${status.gid} may write to ${name}` : undefined;
}

/** With an access control list, the group's bits are the most that any listed user may do. */
function listedWriter(descriptor: number, { mode }: Stats, name: string): string | undefined {
  if ((mode & 0o020) === 0) return undefined;
  const bytes = libc()?.getxattr(descriptorPath(descriptor), 'system.posix_acl_access', null, 0) ?? 0;
  return bytes > 0 ? `an access control list may let other users write to ${name}` : undefined;
}

/** The caller closes the descriptor. */
export function openPath(path: string, uid?: number): OpenedPath {
  const facts: PathFacts = { writable: [] };
  const names = namesOf(path);
  const held: number[] = [];
  try {
    const root = openSync('/', entryFlags);
    held.push(root);
    // In a user namespace, root's directories belong to an unmapped user.
    const rootUid = fstatSync(root).uid;
    let [current, place, links] = [root, '/', 0];
    for (let name = names.shift(); name !== undefined; name = names.shift()) {
      const { uid: owner, gid, mode } = fstatSync(current);
      const folder = { uid: owner === rootUid ? 0 : owner, gid, mode };
      const label = `the directory ${place}`;
      const listed = listedWriter(current, fstatSync(current), label);
      const writer = otherWriter(folder, uid, label) ?? listed;
      const expose = (by: Writable = { ...folder, path: place, hasAccessList: listed !== undefined }): void => {
        if (writer === undefined) return;
        facts.exposure ??= writer;
        facts.writable.push(by);
      };
      const entry = `${descriptorPath(current)}/${name}`;
      let next: number;
      try {
        next = openEntry(entry, names.length > 0);
      } catch (error) {
        expose();
        throw error;
      }
      held.push(next);
      const status = fstatSync(next);
      // In a sticky directory, only its owner and the owner of an entry can replace that entry.
      if ((mode & sticky) === 0 || !isTrustedOwner(folder.uid, uid)) expose();
      else if (!isTrustedOwner(status.uid, uid))
        expose({ uid: status.uid, gid: 0, mode: 0, path: join(place, name), hasAccessList: false });
      if (!status.isSymbolicLink()) {
        [current, place] = [next, resolve(place, name)];
        continue;
      }
      if (++links > linksMax) return { ...facts, error: 'ELOOP' };
      const target = readlinkSync(entry);
      // The link was read by its name, so it must still be the one that was opened.
      const again = lstatSync(entry);
      if (again.ino !== status.ino || again.ctimeMs !== status.ctimeMs) return { ...facts, error: 'EAGAIN' };
      if (facts.exposure !== undefined && !isTrustedOwner(status.uid, uid)) {
        facts.influence ??= `the link ${join(place, name)} belongs to uid ${status.uid}`;
        facts.linkOwner ??= status.uid;
      }
      names.unshift(...namesOf(target));
      if (target.startsWith('/')) [current, place] = [root, '/'];
    }
    const status = fstatSync(current);
    const writer = status.uid === rootUid && rootUid !== 0 ? undefined : otherWriter(status, uid, place);
    const listed = listedWriter(current, status, place);
    const influence = writer ?? listed;
    if (influence !== undefined) {
      facts.influence = influence;
      facts.writable.push({ ...status, path: place, hasAccessList: listed !== undefined });
    }
    held.splice(held.indexOf(current), 1);
    return { ...facts, descriptor: current, status };
  } catch (error) {
    return { ...facts, error: (error as NodeJS.ErrnoException).code ?? String(error) };
  } finally {
    for (const descriptor of held) closeSync(descriptor);
  }
}

/** Only O_DIRECTORY makes the kernel mount an automounted directory. */
function openEntry(entry: string, hasMoreNames: boolean): number {
  const isDirectory = hasMoreNames && lstatSync(entry).isDirectory();
  return openSync(entry, entryFlags | (isDirectory ? constants.O_DIRECTORY : 0));
}

const namesOf = (path: string): string[] => path.split('/').filter((name) => name !== '');
