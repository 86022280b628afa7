/**
 * Applies changes to a kept path, and syncs them. A file is always replaced by a new one, so no write passes through a
 * hard link. Each change may be repeated, and may find its work done.
 */
import * as fs from 'node:fs';
import type { Access, Change, DatedEntry, Entry } from '../../core/kept-files/entries.ts';
import { descriptorPath } from '../files/path-writers.ts';
import { O_PATH } from '../files/plain-file.ts';
import { Owners } from './owners.ts';
import type { Contents } from './read-tree.ts';
import { codeOf, inFolder, Obstacle, partsOf, placeIn, shownName, temporaryName, withOpen } from './walk.ts';

const { O_CREAT, O_DIRECTORY, O_EXCL, O_WRONLY } = fs.constants;

function unless(codes: readonly string[], action: () => void): void {
  try {
    action();
  } catch (error) {
    if (!codes.includes(codeOf(error))) throw error;
  }
}

export class TreeWriter {
  readonly #path: string;
  readonly #contents: Contents;
  readonly #owners = new Owners();

  constructor(path: string, contents: Contents) {
    this.#path = path;
    this.#contents = contents;
  }

  /** Throws if this host lacks an owner. */
  checkOwners(changes: readonly Change[]): void {
    for (const { name, after } of changes) if (after) this.#owners.idsOf(after, shownName(this.#path, name));
  }

  makeParents(parents: readonly Access[]): void {
    inFolder(partsOf(this.#path).slice(0, -1), fs.fsyncSync, (place, at) => {
      if (!fs.lstatSync(place, { throwIfNoEntry: false })) this.#putFolder(place, parents[at]!, undefined);
    });
  }

  /**
   * Removes first, so that a folder gets a new owner only after its former files are gone. With `known`,
   * it throws before it would replace a file that was written since those entries were read.
   */
  apply(changes: readonly Change[], known?: ReadonlyMap<string, DatedEntry>): void {
    const requireUnedited = (name: string, place: Buffer): void => {
      const status = known && fs.lstatSync(place, { throwIfNoEntry: false });
      if (status?.isFile() && status.mtimeMs !== known?.get(name)?.mtimeMs)
        throw new Obstacle('kept-files-changing', { path: this.#path });
    };
    const isFolder = (entry: Entry): boolean => entry.type === 'folder';
    for (const { name, before, after } of changes.toReversed()) {
      if (before === undefined || (after !== undefined && isFolder(before) === isFolder(after))) continue;
      // An entry of the other type is the result of this change. The caller notices a folder that stays.
      unless(['ENOENT', 'ENOTDIR', 'EISDIR', 'ENOTEMPTY'], () =>
        this.#at(name, (place) => {
          requireUnedited(name, place);
          if (isFolder(before)) fs.rmdirSync(place);
          else fs.unlinkSync(place);
        }),
      );
    }
    for (const { name, before, after } of changes) {
      if (after === undefined) continue;
      this.#at(name, (place, temporary) => {
        if (isFolder(after)) return this.#putFolder(place, after, before);
        if (after.type === 'file') this.#createFile(temporary, after);
        else this.#createLink(temporary, after);
        requireUnedited(name, place);
        fs.renameSync(temporary, place);
      });
    }
  }

  #at(name: string, change: (place: Buffer, temporary: Buffer) => void): void {
    const parts = [...partsOf(this.#path), ...(name === '' ? [] : name.split('/'))];
    inFolder(parts.slice(0, -1), (folder) => {
      const temporary = placeIn(folder, temporaryName);
      const clear = (): void => unless(['ENOENT'], () => fs.unlinkSync(temporary));
      clear();
      try {
        change(placeIn(folder, parts.at(-1)!), temporary);
      } finally {
        clear();
      }
      fs.fsyncSync(folder);
    });
  }

  #give(descriptor: number, access: Access): void {
    fs.fchownSync(descriptor, ...this.#owners.idsOf(access, this.#path));
    fs.fchmodSync(descriptor, access.mode);
    fs.fsyncSync(descriptor);
  }

  #putFolder(place: Buffer, after: Access, before: Access | undefined): void {
    unless(['EEXIST'], () => fs.mkdirSync(place, 0o700));
    withOpen(place, O_DIRECTORY, (folder) => {
      // The owner of the parent may have moved another user's folder to this name.
      const { owner } = this.#owners.accessOf(fs.fstatSync(folder));
      if (![before?.owner, after.owner].includes(owner) && fs.readdirSync(descriptorPath(folder)).length > 0)
        throw new Obstacle('kept-files-changing', { path: this.#path });
      this.#give(folder, after);
    });
  }

  #createFile(place: Buffer, entry: Entry): void {
    withOpen(place, O_WRONLY | O_CREAT | O_EXCL, (file) => {
      fs.writeFileSync(file, this.#contents.get(entry.content)!);
      this.#give(file, entry);
    });
  }

  #createLink(place: Buffer, entry: Entry): void {
    fs.symlinkSync(Buffer.from(entry.content, 'latin1'), place);
    // By its name, the link could have been swapped for a hard link to another file.
    withOpen(place, O_PATH, (link) => {
      if (!fs.fstatSync(link).isSymbolicLink()) throw new Obstacle('kept-files-changing', { path: this.#path });
      fs.chownSync(descriptorPath(link), ...this.#owners.idsOf(entry, this.#path));
    });
  }
}
