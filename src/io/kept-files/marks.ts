/**
 * Remembers that this host has been full, sick or patched, until each path that has changed has a doubt in its agreement.
 * A mark is a second name of the state file, because that needs neither a free block nor a free inode.
 */
import { existsSync, linkSync } from 'node:fs';
import { join } from 'node:path';
import { type Mark, marks } from '../../core/kept-files/direction.ts';
import { removeDurably, syncParent } from '../../durable/files.ts';
import { type Folders, keptFolder, stateFile } from './records.ts';

type State = Pick<Folders, 'stateDir'>;

const fileOf = (folders: State, mark: Mark): string => join(keptFolder(folders), `was-${mark}`);

export const readMarks = (folders: State): Mark[] => marks.filter((mark) => existsSync(fileOf(folders, mark)));

/** A host without a state has no agreement, and so sends nothing. */
export function setMark(folders: State, mark: Mark): void {
  if (!existsSync(stateFile(folders)) || existsSync(fileOf(folders, mark))) return;
  linkSync(stateFile(folders), fileOf(folders, mark));
  syncParent(fileOf(folders, mark));
}

export const clearMark = (folders: State, mark: Mark): void => removeDurably(fileOf(folders, mark));
