/** The steps with which `replace`, `restore`, `patch` and `remove --all` take care of the kept paths. */
import { escapeLine } from '../../../core/base/control-characters.ts';
import { type Problem, type Result, success } from '../../../core/base/result.ts';
import { clashesOf, merge } from '../../../core/kept-files/merge.ts';
import { orElse } from '../../../io/health/kernel-files.ts';
import { parseSettings, pathsOf, readSets } from '../../../io/kept-files/records.ts';
import { shownName } from '../../../io/kept-files/walk.ts';
import { describe } from '../../../messages/catalogue.ts';
import { attemptOn } from '../runner/node-steps.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { filesOn } from './parcels.ts';
import { askBoth, type Choice, choiceOf, copyFrom, sidesOf } from './survey.ts';
import { syncNow } from './sync.ts';

const setsNote = 'kept paths';
const choicesMax = 3;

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

/** Hosts without an agreement cannot tell which of them was edited, so the first one must precede any edit. */
export const firstAgreementStep = ({ pair, warn }: TaskContext): TaskStep => ({
  title: 'Compare the paths of "pairbeat add files"',
  async perform() {
    const problems = await attemptOn(pair.nodes[0], () => syncNow(pair, [], []));
    for (const problem of problems.ok ? problems.value : [problems.problem]) {
      if (!problems.ok || problem.code === 'procedure-node-unavailable')
        warn({ code: 'restore-not-compared', fields: { reason: describe(problem).what } });
      // The plan has named each path that differs, and only the backup tells which host is right.
      else if (problem.code !== 'kept-files-doubt') warn(problem);
    }
    return success(undefined);
  },
});

/** The files of `tried` have served, so they win. `clashes` gets the files that the other host loses, by path. */
async function choicesAfterPatch(
  { pair }: TaskContext,
  tried: string,
  clashes: Map<string, string[]>,
): Promise<Choice[]> {
  const both = await askBoth(pair, (steps) => steps.inspect({}));
  if (!both.ok) return [];
  return pathsOf(both.value[0].sets).flatMap((path) => {
    const sides = sidesOf(both.value, path);
    if (!sides.ok) return [];
    const copy = copyFrom(path, sides.value, tried);
    const drifts = sides.value.map(({ since, refused }) => (refused === undefined && since?.drift) || '');
    const isPatched = drifts.includes('patched') && drifts.every((one) => /^(none|touched|edited|patched)$/.test(one));
    const choice = choiceOf(copy);
    if (!isPatched || !choice.ok || !merge(copy.from, copy.to, 'changes')) return [];
    clashes.set(path, clashesOf(copy.from, copy.to));
    return { ...choice.value, merges: 'changes' };
  });
}

async function copyAfterPatch(context: TaskContext, tried: string): Promise<Result<Problem[]>> {
  const { pair, warn } = context;
  const clashes = new Map<string, string[]>();
  let problems: Result<Problem[]> = success([]);
  const has = (kind: RegExp): boolean => problems.ok && problems.value.some(({ code }) => kind.test(code));
  try {
    // A write of the service outdates the choices.
    for (let made = 0; made === 0 || (made < choicesMax && has(/plan-outdated/)); made += 1)
      problems = await syncNow(pair, await choicesAfterPatch(context, tried, clashes), []);
  } finally {
    await askBoth(pair, (steps) => steps.forgetPatch({}));
  }
  const files = [...clashes].flatMap(([path, names]) => names.map((name) => escapeLine(shownName(path, name))));
  if (files.length > 0 && problems.ok && !has(/plan-outdated/))
    warn({ code: 'kept-files-clashed', fields: { node: tried, files: files.join(', ') } });
  return has(/plan-outdated|untried|conflict/) ? syncNow(pair, [], []) : problems;
}

/** Copies the pending edits before a patch, or its changes after `tried` has served with them. Trouble is a warning. */
export async function copyForPatch(context: TaskContext, tried?: string): Promise<void> {
  const { pair, warn } = context;
  if (orElse([], () => readSets(pair.directories)).length === 0) return;
  const problems = await attemptOn(pair.nodes[0], async () =>
    tried === undefined ? syncNow(pair, [], []) : copyAfterPatch(context, tried),
  );
  // A repeated patch is the remedy for the changes of a failed one.
  for (const problem of problems.ok ? problems.value : [problems.problem])
    if (tried !== undefined || problem.code !== 'kept-files-untried') warn(problem);
}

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
