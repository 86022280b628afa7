/** Combines the changes that both hosts have made to a path since the same agreement. */
import { compareText } from '../base/types.ts';
import { byName, changesBetween, type Entry, isSound, parentOf } from './entries.ts';

/** The names that a host has changed since its agreement. */
export interface Edits {
  /** It is equal on both hosts if they have started from the same files. */
  readonly base: string;
  readonly changed: readonly string[];
  readonly added: readonly string[];
}

export interface Edited {
  readonly entries: readonly Entry[];
  /** Release 1.2.0 does not send them. */
  readonly edits?: Edits | undefined;
}

/**
 * `disjoint` fails if the hosts have changed the same file differently. With `changes`, the first host wins there.
 * `additions` takes only the new files of the second host.
 */
export type MergeRule = 'disjoint' | 'changes' | 'additions';

/** These files of Git hold times and inode numbers, so the same command writes them differently on each host. */
const gitCache = /(^|\/)\.git\/(.*\/)?(index|(FETCH|ORIG)_HEAD|COMMIT_EDITMSG|gc\.log|(logs|info|objects)\/.*)$/s;

/** The order in which a path is read, on which its digest depends. */
const inWalkOrder = (left: Entry, right: Entry): number =>
  compareText(left.name.replaceAll('/', '\0'), right.name.replaceAll('/', '\0'));

export function editsBetween(former: readonly Entry[], present: readonly Entry[], base = ''): Edits {
  const changes = changesBetween(former, present);
  const added = changes.flatMap(({ name, before }) => (before === undefined ? name : []));
  return { base, changed: changes.map(({ name }) => name), added };
}

/** Returns the names that both hosts have changed differently. */
export function clashesOf(first: Edited, second: Edited): string[] {
  return changesBetween(first.entries, second.entries).flatMap(({ name }) =>
    [first, second].every(({ edits }) => edits?.changed.includes(name)) && !gitCache.test(name) ? name : [],
  );
}

export function merge(first: Edited, second: Edited, rule: MergeRule): Entry[] | undefined {
  if (first.edits === undefined || first.edits.base !== second.edits?.base) return undefined;
  const own = new Set(first.edits.changed);
  const offered = new Set(rule === 'additions' ? second.edits.added : second.edits.changed);
  const merged = byName(first.entries);
  for (const { name, after } of changesBetween(first.entries, second.entries)) {
    if (!offered.has(name)) continue;
    if (own.has(name)) {
      if (rule === 'disjoint' && !gitCache.test(name)) return undefined;
    } else if (after === undefined) merged.delete(name);
    else merged.set(name, after);
  }
  // One host may have added a file to a folder that the other has deleted. The loop also visits the restored folders.
  const known = byName([...second.entries, ...first.entries]);
  for (const name of merged.keys()) {
    const folder = parentOf(name);
    if (!merged.has(folder) && (rule !== 'disjoint' || gitCache.test(name))) merged.set(folder, known.get(folder)!);
  }
  const entries = [...merged.values()].sort(inWalkOrder);
  return isSound(entries) ? entries : undefined;
}
