/** Finds the users who could become root through a copy, because they can write a file that a unit loads as root. */
import { closeSync } from 'node:fs';
import { resolve } from 'node:path';
import { openPath, otherWriter, type Permissions } from '../../../io/files/path-writers.ts';
import type { PathSet } from '../../../io/kept-files/records.ts';
import { Obstacle, shownName, walk } from '../../../io/kept-files/walk.ts';
import { findUserName } from '../../../io/system/users.ts';
import { configurationOf } from '../../../readiness/servers/configuration.ts';
import { commandsOf, environmentFilesOf, scriptOf } from '../../../readiness/units/commands.ts';
import { locate } from '../../../readiness/units/programs.ts';
import type { Reader } from './services.ts';

const everyUser = 'ALL';

/** Names the writer as sudoers does. The users of an access control list are not read, and so count as all. */
function nameOf({ uid, gid, mode }: Permissions): string {
  if (otherWriter({ uid, gid, mode: 0 }) !== undefined) return findUserName(uid) ?? String(uid);
  const isGroup = (mode & 0o002) === 0 && otherWriter({ uid, gid, mode }) !== undefined;
  return isGroup ? `%${findUserName(gid, '/etc/group') ?? gid}` : everyUser;
}

function entriesIn(path: string): string[] {
  const names: string[] = [];
  walk(path, ({ name }) => names.push(shownName(path, name)));
  return names;
}

function loadedByRoot({ unit, server, paths }: Reader): string[] {
  const { properties, account, workingDirectory } = unit;
  const isRoot = account.kind === 'found' && account.user.uid === 0;
  const programs = ['ExecCondition', 'ExecStartPre', 'ExecStart', 'ExecStartPost', 'ExecReload', 'ExecStop']
    .flatMap((setting) => commandsOf(properties, setting))
    .filter(({ isPrivileged }) => isRoot || isPrivileged)
    .flatMap((command) => [locate(unit, command.program), scriptOf(command) ?? []].flat())
    .map((file) => resolve(workingDirectory, file));
  const own = programs.length > 0 ? [...programs, ...environmentFilesOf(properties).map(({ path }) => path)] : [];
  if (!isRoot || server?.reader !== undefined) return own;
  const { files = [], modules = [], isWhole = false } = server === undefined ? {} : configurationOf(unit, server);
  // Unless the whole configuration is known, the unit may load any of the copied files.
  return [...files, ...modules, ...own, ...(isWhole ? [] : paths.flatMap(entriesIn))];
}

/** A user whom one of the `sets` trusts can become root in any case, and so counts as trusted for all of them. */
export function requireTrustedWriters(readers: readonly Reader[], sets: readonly PathSet[]): void {
  const trusted = sets.flatMap(({ trustedWriters = [] }) => trustedWriters);
  if (trusted.includes(everyUser)) return;
  for (const reader of readers)
    for (const file of loadedByRoot(reader)) {
      const opened = openPath(file);
      if ('descriptor' in opened) closeSync(opened.descriptor);
      const writer = opened.writable.map(nameOf).find((name) => !trusted.includes(name));
      if (writer === undefined) continue;
      const fields = { unit: reader.unit.name, file, writer, paths: reader.paths.join(' ') };
      throw new Obstacle('kept-files-writer-gets-root', fields);
    }
}
