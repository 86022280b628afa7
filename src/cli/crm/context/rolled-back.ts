/**
 * Finds the commits in a user's undo history that are no longer in effect, because the cluster rolled them back when
 * `crm confirm` did not come. The shell is not told of a rollback, so it compares the configurations.
 */

import type { Cib } from '../../../core/cib/model.ts';
import { type CibChange, haveSameConfiguration, revertChanges } from '../../../core/cib/revert/revert-changes.ts';
import { changeOf, type UndoEntry } from './undo-stack.ts';

/** `entries` are oldest first. */
export function rolledBackEntries(entries: readonly UndoEntry[], current: Cib): ReadonlySet<UndoEntry> {
  const rolledBack = new Set<UndoEntry>();
  if (!entries.some(({ hadDeadline }) => hadDeadline)) return rolledBack;
  const newestFirst = entries.toReversed().flatMap((entry) => {
    const change = changeOf(entry);
    return change.ok ? [{ entry, ...change.value }] : [];
  });
  // This is the configuration without the newer entries.
  let state = current;
  const isReverted = (change: CibChange): boolean => {
    const reverted = revertChanges(state, [change]);
    return reverted.ok && haveSameConfiguration(reverted.value, state);
  };
  for (const [index, { entry, before, after }] of newestFirst.entries()) {
    if (rolledBack.has(entry)) continue;
    const reverted = revertChanges(state, [{ before, after }]);
    // Commits that changed the same setting and were rolled back together can only be recognized together.
    const run = newestFirst.slice(index, reverted.ok ? index + 1 : undefined);
    const gone = run.slice(0, run.findIndex((oldest) => isReverted({ before: oldest.before, after })) + 1);
    if (gone.length > 0 && gone.every((each) => each.entry.hadDeadline))
      for (const each of gone) rolledBack.add(each.entry);
    else state = reverted.ok ? reverted.value : before;
  }
  return rolledBack;
}
