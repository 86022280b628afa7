/** `pairbeat files keep` and `pairbeat files sync`: copy now, and in the chosen direction where Pairbeat cannot decide. */

import { escapeLine } from '../../../core/base/control-characters.ts';
import { failure, success } from '../../../core/base/result.ts';
import { filesIn } from '../../../core/kept-files/entries.ts';
import { readTroubles } from '../../../io/kept-files/records.ts';
import { shownName } from '../../../io/kept-files/walk.ts';
import type { Task } from '../runner/task.ts';
import { copyPaths } from './steps.ts';
import { askBoth, type Choice, type Copy, choiceOf, copyFrom, copyLines, statesOf } from './survey.ts';

interface Request {
  /** The node whose files win. */
  readonly node?: string;
  /** Without any, the choice applies to the held paths, or else to all that differ. */
  readonly paths: readonly string[];
}

interface Plan {
  readonly paths: readonly string[];
  readonly choices: readonly Choice[];
  readonly lines: readonly string[];
}

const namesShown = 5;

/** Against an unchanged host, or against changes that are doubted or have failed, a choice is meant to discard them. */
const keepsAdditions = ({ path, from, to }: Copy, failed: readonly string[]): boolean =>
  to.since?.drift === 'edited' &&
  (from.edits?.changed.length ?? 0) > 0 &&
  from.refused === undefined &&
  !failed.includes(path);

/** Returns the files that a copy deletes, although the sender has never had them. */
function lostFiles({ path, from, to, merged }: Copy): string[] {
  const left = new Set((merged ?? from.entries).map(({ name }) => name));
  const isNew = (name: string): boolean => from.refused !== undefined || (to.edits?.added.includes(name) ?? true);
  return filesIn(to.entries).flatMap(({ name }) =>
    !left.has(name) && isNew(name) ? escapeLine(shownName(path, name)) : [],
  );
}

const copyTask = (name: string): Task<Request, Plan> => ({
  name,
  question: 'Copy these files?',
  undoneText: 'A host that could not take all of its files has kept the former ones.',
  async check({ node, paths: named }, { pair, warn }) {
    const both = await askBoth(pair, (steps) => steps.inspect({}));
    if (!both.ok) return both;
    const before = statesOf(both.value);
    const unknown = named.find((path) => !before.some((state) => state.path === path));
    if (unknown !== undefined) return failure('kept-files-not-added', { node: pair.nodes[0], path: unknown });
    const choices: Choice[] = [];
    const failed = readTroubles(pair.directories).flatMap((trouble) => trouble.failed ?? []);
    const isAnyHeld = before.some(({ kind }) => kind === 'held');
    for (const state of before) {
      const sides = state.kind === 'copy' ? ([state.from, state.to] as const) : state.sides;
      // A choice may also go against the direction of a copy, and so discard an edit.
      const isMeant = named.length > 0 ? named.includes(state.path) : state.kind === 'held' || !isAnyHeld;
      if (node === undefined || sides === undefined || state.kind === 'equal' || !isMeant) continue;
      const copy = copyFrom(state.path, sides, node);
      const choice = choiceOf(copy);
      if (!choice.ok) return choice;
      choices.push({ ...choice.value, ...(keepsAdditions(copy, failed) && { merges: 'additions' }) });
    }
    const states = statesOf(both.value, choices);
    const copies = states.flatMap((state) => (state.kind === 'copy' ? [state] : []));
    const held = states.flatMap((state) =>
      state.kind === 'held' && (named.length === 0 || named.includes(state.path)) ? [state] : [],
    );
    if (copies.length === 0 && held[0] !== undefined) return { ok: false, problem: held[0].problem };
    for (const copy of copies) {
      const lost = choices.some(({ path }) => path === copy.path) ? lostFiles(copy) : [];
      const files = [...lost.slice(0, namesShown), ...(lost.length > namesShown ? ['and more'] : [])].join(', ');
      if (lost.length > 0) warn({ code: 'kept-files-deletes-new', fields: { node: copy.to.node, files } });
    }
    // The hosts still have to record that a file which was changed on both is equal.
    const isOpen = states.some((state) => state.kind === 'equal' && state.sides.some(({ isSettled }) => !isSettled));
    if (copies.length === 0 && !isOpen && both.value.every(({ unloaded }) => unloaded.length === 0))
      return success({ unchanged: { lines: ['The files are equal, so nothing was changed.'], data: { paths: [] } } });
    const lines =
      copies.length > 0
        ? copies.flatMap(copyLines)
        : ['The files are equal. Both hosts will record that, and make any pending reload.'];
    return success({ plan: { paths: copies.map(({ path }) => path), choices, lines } });
  },
  describe: ({ lines, paths }) => ({ lines, data: { paths } }),
  steps: ({ choices, paths }, context) => [
    { title: 'Test and copy the files', perform: () => copyPaths(context, choices, paths) },
  ],
  report: async ({ paths }) => ({
    lines: [
      paths.length > 0
        ? `Both hosts have the same ${paths.join(', ')}. "pairbeat files revert" brings the replaced files back.`
        : 'The files are equal.',
    ],
    data: {},
  }),
});

export const keepFiles: Task<Request, Plan> = copyTask('files keep');
export const syncFiles: Task<Request, Plan> = copyTask('files sync');
