/** Tells the loss of files from their deliberate removal, and a failed write from an edit. */
import { byName, type Change, type Entry, filesIn, isWithin, parentOf } from './entries.ts';

const pageBytes = 4096;

export const isInGit = (name: string): boolean => /(^|\/)\.git\//.test(name);

const baseOf = (name: string): string => name.slice(name.lastIndexOf('/') + 1);
/** Releases are named by a number, a date or a commit. */
const shapeOf = (name: string): string => baseOf(name).replace(/[\da-f]{7,}|\d+/g, '0');

/** Returns the deleted folders that have a successor beside them, and to which no link leads, as with old releases. */
function retiredFolders(agreed: readonly Entry[], present: readonly Entry[]): string[] {
  const now = byName(present);
  const linked = new Set(present.flatMap(({ type, content }) => (type === 'link' ? content.split('/') : [])));
  const filled = new Set<string>();
  for (const { name, size } of present)
    for (let at = parentOf(name); size > 0 && at !== ''; at = parentOf(at)) filled.add(at);
  return agreed.flatMap(({ name, type }) => {
    if (type !== 'folder' || now.has(name) || !now.has(parentOf(name)) || linked.has(baseOf(name))) return [];
    const inner = filesIn(agreed).flatMap((one) => (isWithin(name, one.name) ? one.name.slice(name.length) : []));
    const isSuccessor = (other: string): boolean =>
      shapeOf(other) === shapeOf(name) || 2 * inner.filter((rest) => now.has(other + rest)).length > inner.length;
    const siblings = [...filled].filter((other) => parentOf(other) === parentOf(name));
    return siblings.some(isSuccessor) ? name : [];
  });
}

/** Returns whether most files are gone or empty. Git deletes its loose objects when it packs them. */
export function isWiped(agreed: readonly Entry[], present: readonly Entry[]): boolean {
  const now = byName(present);
  const retired = retiredFolders(agreed, present);
  const isPacked = (name: string): boolean => isInGit(name) && now.has(name.replace(/\.git\/.*/s, '.git/HEAD'));
  const files = filesIn(agreed).filter(({ name }) => !isPacked(name) && !retired.some((one) => isWithin(one, name)));
  const lost = files.filter(({ name, size }) => {
    const { type = 'folder', size: left } = now.get(name) ?? {};
    return type === 'folder' || (type === 'file' && left === 0 && size > 0);
  });
  return present.length === 0 || 2 * lost.length > files.length;
}

/** Services empty these files as part of their work. */
const journal = /[-._](wal|shm|journal|jnl|aof|log|pid|lock)$/;

/** A full disk ends a write at the end of a page, and may have room again before any check sees it. A database always ends there. */
export const isCutOff = ({ name, before, after }: Change): boolean =>
  before?.type === 'file' &&
  after?.type === 'file' &&
  (after.size === 0 ? before.size > 0 : after.size % pageBytes === 0 && before.size % pageBytes !== 0) &&
  !isInGit(name) &&
  !journal.test(name);
