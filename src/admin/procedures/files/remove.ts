/** `pairbeat remove files`: ends the copying of paths, and leaves the files as they are. */
import { failure, success } from '../../../core/base/result.ts';
import { isWithin } from '../../../core/kept-files/entries.ts';
import { pathsOf } from '../../../io/kept-files/records.ts';
import { checkReadiness } from '../../readiness.ts';
import type { Task } from '../runner/task.ts';
import { mergedSets, type SettingsChange, settingsStep, withoutPaths } from './steps.ts';
import { askBoth } from './survey.ts';

/** A request without paths means all. */
export const removeFiles: Task<
  { readonly paths: readonly string[] },
  SettingsChange & { readonly paths: readonly string[] }
> = {
  name: 'remove files',
  question: 'Stop copying these paths?',
  async check({ paths: named }, { pair }) {
    const both = await askBoth(pair, (steps) => steps.inspect({}));
    if (!both.ok) return both;
    const before = [both.value[0].sets, both.value[1].sets] as const;
    const sets = mergedSets(before);
    for (const path of named) {
      const other = pathsOf(sets).find((one) => one !== path && isWithin(one, path));
      if (other !== undefined) return failure('kept-files-part-of-path', { path, other });
    }
    const paths = pathsOf(sets).filter((path) => named.length === 0 || named.some((one) => isWithin(one, path)));
    if (paths.length > 0) return success({ plan: { before, after: withoutPaths(sets, paths), paths } });
    const line = `Pairbeat does not copy ${named.join(', ') || 'any files'}, so nothing was changed.`;
    return success({ unchanged: { lines: [line], data: { paths } } });
  },
  describe: ({ paths }) => ({
    lines: [
      `Pairbeat will no longer copy ${paths.join(', ')}. The files and their previous versions stay on both hosts.`,
    ],
    data: { paths },
  }),
  steps: (plan, context) => [settingsStep(context, 'Remove the paths from the list on both hosts', plan)],
  async report({ paths }, { pair }) {
    await checkReadiness(pair.directories.runDir, 10_000);
    return { lines: [`Pairbeat no longer copies ${paths.join(', ')}.`], data: {} };
  },
};
