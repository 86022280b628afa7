/** Finds the users who could become root through a copy or a rehearsal, because they can write a file that a unit loads as root. */
import { resolve } from 'node:path';
import type { PathSet } from '../../../io/kept-files/records.ts';
import { Obstacle, shownName, walk } from '../../../io/kept-files/walk.ts';
import { configurationOf } from '../../../readiness/servers/configuration.ts';
import { serverOf } from '../../../readiness/servers/table.ts';
import { untrustedInput } from '../../../readiness/trusted-run.ts';
import { commandsOf, environmentOf, environmentPathsOf, scriptOf } from '../../../readiness/units/commands.ts';
import { locate } from '../../../readiness/units/programs.ts';
import type { Unit } from '../../../readiness/units/unit.ts';
import { unitFilesOf } from '../../../readiness/units/unit-files.ts';
import type { Reader } from './services.ts';

function entriesIn(path: string): string[] {
  const names: string[] = [];
  walk(path, ({ name }) => names.push(shownName(path, name)));
  return names;
}

const runsAsRoot = ({ account }: Unit): boolean => account.kind === 'found' && account.user.uid === 0;
const acceptedIn = (sets: readonly PathSet[]): string[] => sets.flatMap(({ trustedWriters = [] }) => trustedWriters);

const commandsOfRoot = (unit: Unit): ReturnType<typeof commandsOf> =>
  ['Condition', 'StartPre', 'Start', 'StartPost', 'Reload', 'Stop', 'StopPost']
    .flatMap((setting) => commandsOf(unit.properties, `Exec${setting}`))
    .filter(({ isPrivileged }) => runsAsRoot(unit) || isPrivileged);

function loadedByRoot({ unit, server, paths }: Omit<Reader, 'host'>): string[] {
  const { properties, workingDirectory } = unit;
  const programs = commandsOfRoot(unit)
    .flatMap((command) => [locate(unit, command.program), scriptOf(command) ?? []].flat())
    .map((file) => resolve(workingDirectory, file));
  const own = programs.length > 0 ? [...programs, ...environmentPathsOf(properties)] : [];
  if (!runsAsRoot(unit) || server?.reader !== undefined) return own;
  const { files = [], modules = [], isWhole = false } = server === undefined ? {} : configurationOf(unit, server);
  // Unless the whole configuration is known, the unit may load any of the copied files.
  return [...files, ...modules, ...own, ...(isWhole ? [] : paths.flatMap(entriesIn))];
}

/** A user whom one of the `sets` trusts can become root in any case, and so counts as trusted for all of them. */
export function requireTrustedWriters(readers: readonly Reader[], sets: readonly PathSet[]): void {
  for (const reader of readers) {
    const refusal = untrustedInput({ paths: loadedByRoot(reader), acceptedWriters: acceptedIn(sets) });
    if (refusal === undefined) continue;
    const [{ input: file, writer }, unit] = [refusal, reader.unit.name];
    throw new Obstacle('kept-files-writer-gets-root', { unit, file, writer, paths: reader.paths.join(' ') });
  }
}

/** Returns why a rehearsal must not start the unit. */
export function obstacleToStart(unit: Unit, sets: readonly PathSet[]): string | undefined {
  const { name, properties } = unit;
  const [env, cwd] = [environmentOf(properties), runsAsRoot(unit) ? unit.workingDirectory : '/'];
  const paths = [...unitFilesOf(properties), ...loadedByRoot({ unit, server: serverOf(unit), paths: [] })];
  const commands = commandsOfRoot(unit).map(({ program, args }) => ({ command: [program, ...args], env, cwd }));
  const acceptedWriters = acceptedIn(sets);
  const all = [{ paths }, ...commands.map((one) => ({ ...one, unit: properties }))];
  const refusal = all.map((one) => untrustedInput({ ...one, acceptedWriters })).find(Boolean);
  return refusal && `${refusal.reason}, which root uses to start ${name}`;
}
