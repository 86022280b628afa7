/** Changes this host's records of the kept paths, keeps previous versions, and undoes a copy that has not ended. */
import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Lineage } from '../../../core/kept-files/direction.ts';
import { byName, changesBetween, type Entry, identityOf, keptLimits } from '../../../core/kept-files/entries.ts';
import { makeDirectoryDurably, removeDurably, replaceDurably } from '../../../durable/files.ts';
import { lockDirectory } from '../../../io/files/directory-lock.ts';
import { type Contents, readTree, type Tree } from '../../../io/kept-files/read-tree.ts';
import * as records from '../../../io/kept-files/records.ts';
import { Obstacle } from '../../../io/kept-files/walk.ts';
import { TreeWriter } from '../../../io/kept-files/write-tree.ts';

type Folders = Pick<records.Folders, 'stateDir'>;

const lockWaitMs = 120_000;

/** A revert keeps the files that it replaces, but a second revert must not return to them. */
export const revertedSuffix = '-reverted';

export const versionName = (isRevert: boolean): string =>
  new Date().toISOString().replace(/[-:Z]/g, '').replace('T', '-') + (isRevert ? revertedSuffix : '');

export async function withLock<Value>(folder: string, use: () => Promise<Value> | Value): Promise<Value> {
  makeDirectoryDurably(folder, 0o700);
  const lock = await lockDirectory(folder, lockWaitMs);
  if (lock === undefined) throw new Obstacle('kept-files-busy', {});
  try {
    return await use();
  } finally {
    lock.release();
  }
}

/** Waits for a copy that is under way, and undoes one that was interrupted. */
export const withWholeFiles = <Value>(folders: Folders, use: () => Promise<Value> | Value): Promise<Value> =>
  withLock(records.keptFolder(folders), () => {
    endCopy(folders);
    return use();
  });

export function changeState(folders: Folders, change: (state: records.KeptState) => Partial<records.KeptState>): void {
  const state = records.readState(folders);
  const text = JSON.stringify({ ...state, ...change(state) });
  if (text !== JSON.stringify(state)) replaceDurably(records.stateFile(folders), text, 0o600);
}

/** The state directory may lie behind a link of the administrator's. */
export const versionsFolder = (folders: Folders): string => join(realpathSync(records.keptFolder(folders)), 'previous');

export function saveVersion(folders: Folders, version: string, path: string, tree: Tree, contents: Contents): void {
  const copy = join(versionsFolder(folders), version, path);
  makeDirectoryDurably(dirname(copy), 0o700);
  new TreeWriter(copy, contents).apply(changesBetween([], tree.entries));
}

export const readVersion = (folders: Folders, version: string, path: string, contents: Contents): Tree =>
  readTree(join(versionsFolder(folders), version, path), contents);

/** An agreement ends the proposal for its path. */
export const withAgreed = (state: records.KeptState, agreed: records.Agreements): Partial<records.KeptState> => ({
  agreed: { ...state.agreed, ...agreed },
  proposed: Object.fromEntries(Object.entries(state.proposed).filter(([path]) => !(path in agreed))),
});

/** A proposal is the agreement once the peer has recorded it, which the lineage of the next copy shows. */
export const recordedProposal = (
  { proposed }: records.KeptState,
  path: string,
  next?: Lineage,
): records.Agreements[string] => (next?.earlier.includes(proposed[path]?.id ?? '') ? proposed[path] : undefined);

/** The latest version of each path stays, however often other paths change. */
export const withVersion = ({ versions }: records.KeptState, version: records.Version): records.Version[] =>
  [version, ...versions].filter(
    ({ paths }, at, all) =>
      at < keptLimits.versions || paths.some((path) => all.findIndex((one) => one.paths.includes(path)) === at),
  );

/** Undoes the copy in the journal unless the state lists its version. */
export function endCopy(folders: Folders): void {
  const journal = records.readJournal(folders);
  const isUndone =
    journal !== undefined && !records.readState(folders).versions.some(({ name }) => name === journal.version);
  if (isUndone) for (const change of journal.paths) undo(folders, journal.version, change);
  if (existsSync(records.journalFile(folders))) removeDurably(records.journalFile(folders));
  if (isUndone) removeVersion(folders, journal.version);
}

export const removeVersion = (folders: Folders, version: string): void =>
  removeDurably(join(versionsFolder(folders), version), { recursive: true });

/** A host that has lost its list keeps the former versions until the list is full again. */
export function removeOldVersions(folders: Folders): void {
  const listed = records.readState(folders).versions.map(({ name }) => name);
  if (listed.length < keptLimits.versions) return;
  for (const name of readdirSync(versionsFolder(folders))) if (!listed.includes(name)) removeVersion(folders, name);
}

function undo(folders: Folders, version: string, { path, changes }: records.Journal['paths'][number]): void {
  const contents: Contents = new Map();
  readVersion(folders, version, path, contents);
  const present = presentEntries(path);
  const needed = changes.filter(({ name, before, after }) => {
    const now = present?.get(name);
    const isEdited = now?.type === 'file' && ![before?.content, after?.content].includes(now.content);
    // An added entry is removed in any case, because that also removes its temporary file.
    return !isEdited && (present === undefined || before === undefined || identityOf(now) !== identityOf(before));
  });
  new TreeWriter(path, contents).apply(
    needed.map(({ name, before, after }) => ({ name, before: after, after: before })),
  );
}

/** A mixture of two versions may be above the limits. */
function presentEntries(path: string): Map<string, Entry> | undefined {
  try {
    return byName(readTree(path).entries);
  } catch {
    return undefined;
  }
}
