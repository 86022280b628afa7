/** Describes the content of a path that `pairbeat add files` keeps equal on both hosts. */
import { compareText } from '../base/types.ts';

/** The first two apply to all paths together. */
export const keptLimits = { entries: 2000, bytes: 8 << 20, paths: 32, depth: 20, versions: 10 } as const;

export interface Access {
  /** A name, or the number if the host has no name for it. */
  readonly owner: string;
  readonly group: string;
  readonly mode: number;
}

export interface Entry extends Access {
  /** The bytes of the name below the path, as Latin-1. The path itself has the empty name. */
  readonly name: string;
  readonly type: 'folder' | 'file' | 'link';
  /** The digest of a file, or the target of a link. */
  readonly content: string;
  readonly size: number;
}

/** The times belong to one host, and are never compared with the peer's. */
export interface DatedEntry extends Entry {
  readonly mtimeMs: number;
  readonly ctimeMs: number;
  readonly birthtimeMs: number;
}

export interface Change<One extends Entry = Entry> {
  readonly name: string;
  readonly before?: One | undefined;
  readonly after?: One | undefined;
}

export const parentOf = (name: string): string => name.slice(0, Math.max(name.lastIndexOf('/'), 0));

export const isWithin = (folder: string, path: string): boolean => `${path}/`.startsWith(`${folder}/`);

export const filesIn = <One extends Entry>(entries: readonly One[]): One[] =>
  entries.filter(({ type }) => type !== 'folder');

export const byName = <One extends Entry>(entries: readonly One[]): Map<string, One> =>
  new Map(entries.map((entry) => [entry.name, entry]));

/** Returns a text that is equal for equal entries. */
export const identityOf = (entry: Entry | undefined): string =>
  entry === undefined
    ? ''
    : JSON.stringify([entry.name, entry.type, entry.content, entry.owner, entry.group, entry.mode]);

/** A folder comes before its entries. */
export function changesBetween<One extends Entry>(before: readonly One[], after: readonly One[]): Change<One>[] {
  const [former, present] = [byName(before), byName(after)];
  return [...new Set([...former.keys(), ...present.keys()])]
    .sort(compareText)
    .map((name) => ({ name, before: former.get(name), after: present.get(name) }))
    .filter((change) => identityOf(change.before) !== identityOf(change.after));
}

/** Returns whether the peer's entries stay below their path, and give no program more rights. */
export function isSound(entries: readonly Entry[]): boolean {
  const known = byName(entries);
  const isPlaced = (name: string): boolean =>
    name === '' ||
    (known.get(parentOf(name))?.type === 'folder' &&
      name.split('/').every((part) => /^(?!\.\.?$)[^\0\u0100-\uffff]+$/.test(part)));
  const isPlain = ({ type, mode }: Entry): boolean => (mode & ~(type === 'folder' ? 0o7777 : 0o1777)) === 0;
  return (
    known.size === entries.length &&
    entries.length <= keptLimits.entries &&
    known.get('')?.type !== 'link' &&
    entries.every((entry) => isPlaced(entry.name) && isPlain(entry))
  );
}
