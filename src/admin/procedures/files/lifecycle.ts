/** The steps with which `pairbeat replace` and `pairbeat remove --all` take care of the kept paths. */
import { success } from '../../../core/base/result.ts';
import { parseSettings, pathsOf } from '../../../io/kept-files/records.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { filesOn } from './parcels.ts';
import { askBoth, choiceOf, copyFrom, sidesOf } from './survey.ts';
import { syncNow } from './sync.ts';

const setsNote = 'kept paths';

/** Trouble with a path is a warning, because the pair needs its second host even so. */
export const restoreStep = ({ pair, warn }: TaskContext, node: string): TaskStep => ({
  title: `Copy the paths of "pairbeat add files" to ${node}`,
  async perform() {
    const own = await filesOn(pair, pair.nodes[0]).inspect({});
    if (!own.ok) return own;
    const { sets } = own.value;
    if (sets.length === 0) return success(undefined);
    const configured = await filesOn(pair, node).configure({ sets });
    const both = configured.ok ? await askBoth(pair, (steps) => steps.inspect({})) : configured;
    if (!both.ok) return both;
    const choices = pathsOf(sets).flatMap((path) => {
      const sides = sidesOf(both.value, path);
      const choice = sides.ok ? choiceOf(copyFrom(path, sides.value, pair.nodes[0])) : sides;
      return choice.ok ? [choice.value] : [];
    });
    const problems = await syncNow(pair, choices, []);
    if (!problems.ok) return problems;
    const lost = problems.value.find(({ code }) => code === 'procedure-node-unavailable');
    if (lost !== undefined) return { ok: false, problem: lost };
    problems.value.forEach(warn);
    return problems;
  },
});

/** The files and their previous versions stay. */
export const dissolveStep = ({ pair }: TaskContext): TaskStep => ({
  title: 'Stop copying the paths of "pairbeat add files"',
  async perform(notes) {
    const own = await filesOn(pair, pair.nodes[0]).inspect({});
    if (!own.ok) return own;
    const { sets } = own.value;
    if (sets.length > 0) notes.set(setsNote, JSON.stringify({ sets }));
    return notes.get(setsNote) === undefined
      ? success(undefined)
      : askBoth(pair, (steps) => steps.configure({ sets: [] }));
  },
  async undo(notes) {
    const settings = parseSettings(notes.get(setsNote) ?? '');
    return settings.ok ? askBoth(pair, (steps) => steps.configure(settings.value)) : success(undefined);
  },
});
