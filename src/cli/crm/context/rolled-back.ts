/**
 * Finds the commits in a user's undo history that are no longer in effect, because the cluster rolled them back when
 * `crm confirm` did not come. The shell is not told of a rollback, so it compares the configurations.
 */

import type { Cib } from '../../../core/cib/model.ts';
import { parseCib } from '../../../core/cib/xml.ts';
import { comparableConfiguration } from './comparable-configuration.ts';
import type { UndoEntry } from './undo-stack.ts';

/** `entries` are oldest first. A rollback reverts the unconfirmed commit together with all later ones. */
export function rolledBackEntries(entries: readonly UndoEntry[], current: Cib): ReadonlySet<UndoEntry> {
  const befores = entries.map(({ before }) => configurationIn(before));
  const rolledBack = new Set<UndoEntry>();
  // Going backwards, this is the configuration that followed the entry at `index`.
  let following: string | undefined = comparableConfiguration(current);
  for (let index = entries.length - 1; index >= 0; index--) {
    const isKept = following === undefined || configurationIn(entries[index]!.after) === following;
    const first = isKept ? -1 : befores.lastIndexOf(following, index);
    if (first >= 0) {
      for (const entry of entries.slice(first, index + 1)) rolledBack.add(entry);
      index = first;
    }
    following = befores[index];
  }
  return rolledBack;
}

function configurationIn(document: string): string | undefined {
  const parsed = parseCib(document);
  return parsed.ok ? comparableConfiguration(parsed.value.cib) : undefined;
}
