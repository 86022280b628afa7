/** `pairbeat files revert`: brings a previous version back on both hosts. */
import { failure, success } from '../../../core/base/result.ts';
import { compareText } from '../../../core/base/types.ts';
import { filesIn } from '../../../core/kept-files/entries.ts';
import type { Version } from '../../../io/kept-files/records.ts';
import type { Both } from '../runner/running-pair.ts';
import type { Task } from '../runner/task.ts';
import type { Inspection } from './inspect.ts';
import { filesOn } from './parcels.ts';
import { copyPaths } from './steps.ts';
import { revertedSuffix, versionName } from './store.ts';
import { askBoth, type Choice, changeLines, copyFrom, sidesOf } from './survey.ts';

export interface KeptVersion extends Version {
  readonly node: string;
}

interface Plan extends KeptVersion {
  readonly choices: readonly Choice[];
  readonly lines: readonly string[];
}

/** The latest comes first. */
export const versionsOf = (both: readonly Inspection[]): KeptVersion[] =>
  both
    .flatMap(({ node, versions }) => versions.map((version) => ({ ...version, node })))
    .sort((left, right) => compareText(right.name, left.name));

const isKept = (both: Both<Inspection>, path: string): boolean => both.every(({ paths }) => path in paths);

export const revertFiles: Task<{ readonly name?: string | undefined }, Plan> = {
  name: 'files revert',
  question: 'Bring this version back?',
  undoneText: 'A host that could not take all of its files has kept the former ones. "pairbeat files" shows the state.',
  async check({ name }, { pair }) {
    const both = await askBoth(pair, (steps) => steps.inspect({}));
    if (!both.ok) return both;
    const version = versionsOf(both.value).find((one) =>
      name === undefined ? !one.name.endsWith(revertedSuffix) : one.name === name,
    );
    if (version === undefined) return failure('kept-files-no-version', { name: name ?? '' });
    const paths = version.paths.filter((path) => isKept(both.value, path));
    const trees = await filesOn(pair, version.node).readVersion({ name: version.name, paths });
    if (!trees.ok) return trees;
    if (trees.value.every(({ entries }) => filesIn(entries).length === 0))
      return failure('kept-files-version-empty', { name: version.name });
    const [choices, lines]: [Choice[], string[]] = [[], []];
    for (const [at, { entries, digest }] of trees.value.entries()) {
      const path = paths[at]!;
      const sides = sidesOf(both.value, path);
      if (!sides.ok) return sides;
      if (filesIn(entries).length === 0 || sides.value.every((side) => side.digest === digest)) continue;
      const { from, to } = copyFrom(path, sides.value, version.node);
      choices.push({ path, from: from.node, sends: digest, replaces: to.digest, isRevert: true });
      for (const side of from.digest === to.digest ? [{ ...from, node: 'both hosts' }] : [from, to])
        if (side.digest !== digest) lines.push(`On ${side.node}:`, ...changeLines(path, side.entries, entries));
    }
    if (choices.length > 0)
      return success({ plan: { ...version, paths: choices.map(({ path }) => path), choices, lines } });
    const line = `Both hosts have the files of version ${version.name}, so nothing was changed.`;
    return success({ unchanged: { lines: [line], data: { version: version.name } } });
  },
  describe: ({ name, node, paths, lines }) => ({
    lines: [`Version ${name} has the files that a copy has replaced on ${node}.`, ...lines],
    data: { version: name, paths },
  }),
  steps: ({ name, node, paths, choices }, context) => [
    {
      title: 'Bring the version back on both hosts',
      async perform() {
        const reverted = await filesOn(context.pair, node).revert({ name, paths, as: versionName(true) });
        return reverted.ok ? copyPaths(context, choices, paths) : reverted;
      },
    },
  ],
  report: async ({ name }) => ({ lines: [`Both hosts have the files of version ${name}.`], data: {} }),
};
