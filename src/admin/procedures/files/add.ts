/** `pairbeat add files`: keeps paths equal on both hosts from now on. */

import { dirname, resolve } from 'node:path';
import { publicText } from '../../../core/base/public-text.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import { filesIn, isWithin, keptLimits } from '../../../core/kept-files/entries.ts';
import { refusalOf } from '../../../core/kept-files/refusals.ts';
import { type PathSet, pathsOf } from '../../../io/kept-files/records.ts';
import { shownName } from '../../../io/kept-files/walk.ts';
import { readDataFolders } from '../../../readiness/data/record.ts';
import { unitsOf } from '../../everyday/units.ts';
import { readModel } from '../rolling/ready.ts';
import type { Both, RunningPair } from '../runner/running-pair.ts';
import type { Task, TaskContext } from '../runner/task.ts';
import type { Uses } from './host-steps.ts';
import type { Readable } from './inspect.ts';
import { copyPaths, mergedSets, type SettingsChange, settingsStep, withoutPaths } from './steps.ts';
import { askBoth, type Choice, choiceOf, copyFrom, copyLines, sidesOf } from './survey.ts';

export interface AddRequest extends PathSet {
  readonly from?: string | undefined;
}

interface Plan extends SettingsChange, Uses {
  readonly paths: readonly string[];
  readonly choices: readonly Choice[];
  readonly lines: readonly string[];
}

const unique = (words: readonly string[]): string[] => [...new Set(words)];

/** Without `--from`, a host overwrites the peer's files only if the command was typed there and it runs the services. */
async function sourceOf(pair: RunningPair, path: string, sides: Both<Readable>): Promise<Result<string>> {
  const filled = sides.filter(({ entries }) => filesIn(entries).length > 0);
  if (filled.length < 2) return success((filled[0] ?? sides.find(({ entries }) => entries.length > 0)!).node);
  const cluster = await readModel(pair);
  if (!cluster.ok) return cluster;
  const active = unique(unitsOf(cluster.value).flatMap(({ nodes }) => (nodes.length === 1 ? nodes : [])));
  const [here, there] = pair.nodes;
  return active.join() === here ? success(here) : failure('kept-files-needs-source', { path, here, there });
}

function checkPlaces(paths: readonly string[], all: readonly string[]): Result<void> {
  if (all.length > keptLimits.paths) return failure('kept-files-too-many', { limit: keptLimits.paths });
  for (const path of paths) {
    const other = all.find((one) => one !== path && (isWithin(one, path) || isWithin(path, one)));
    if (other !== undefined) return failure('kept-files-overlap', { path, other });
  }
  return success(undefined);
}

/** Packages provide the targets in /usr on both hosts. */
function warnOfLinks({ warn }: TaskContext, path: string, { entries }: Readable, all: readonly string[]): void {
  for (const { name, content } of entries.filter(({ type }) => type === 'link')) {
    const link = shownName(path, name);
    const target = resolve(dirname(link), Buffer.from(content, 'latin1').toString());
    if (![...all, '/usr', '/lib', '/dev'].some((folder) => isWithin(folder, target)))
      return warn({ code: 'kept-files-link-outside', fields: { link, target } });
  }
}

export const addFiles: Task<AddRequest, Plan> = {
  name: 'add files',
  question: 'Keep these paths equal?',
  undoneText: 'The paths were not added.',
  async check({ paths, check, checksOnHost, reload, trustedWriters = [], from }, context) {
    const { pair } = context;
    for (const path of paths) {
      const reason = refusalOf(path, []);
      if (reason !== undefined) return failure('kept-files-path-refused', { path, reason });
    }
    const places = checkPlaces(paths, paths);
    if (!places.ok) return places;
    const both = await askBoth(pair, (steps) => steps.inspect({ candidates: paths }));
    if (!both.ok) return both;
    const before = [both.value[0].sets, both.value[1].sets] as const;
    const merged = mergedSets(before);
    const former = merged.filter((set) => set.paths.some((path) => paths.includes(path)));
    const tested = check.length > 0 ? { check, checksOnHost } : former.find((one) => one.check.length > 0);
    const trusted = unique([...former.flatMap((one) => one.trustedWriters ?? []), ...trustedWriters]);
    // A path stays in its set, and so the sets of the named paths become one.
    const set: PathSet = {
      paths: unique([...pathsOf(former), ...paths]),
      check: tested?.check ?? [],
      reload: unique([...former.flatMap((one) => one.reload), ...reload]),
      ...(trusted.length > 0 && { trustedWriters: trusted }),
      ...(tested?.checksOnHost && { checksOnHost: true }),
    };
    const after = [...withoutPaths(merged, set.paths), set];
    const placed = checkPlaces(paths, pathsOf(after));
    if (!placed.ok) return placed;
    const [choices, lines]: [Choice[], string[]] = [[], []];
    for (const path of paths) {
      const sides = sidesOf(both.value, path);
      if (!sides.ok) return sides;
      const [here, there] = sides.value;
      if (here.entries.length + there.entries.length === 0) return failure('kept-files-missing', { path });
      const isAdded = before.every((sets) => pathsOf(sets).includes(path));
      if (!isAdded) warnOfLinks(context, path, here.entries.length > 0 ? here : there, pathsOf(after));
      if (here.digest === there.digest) lines.push(`${path} is equal on both hosts.`);
      if (here.digest === there.digest || (isAdded && from === undefined)) continue;
      const source = from === undefined ? await sourceOf(pair, path, sides.value) : success(from);
      if (!source.ok) return source;
      const copy = copyFrom(path, sides.value, source.value);
      const choice = choiceOf(copy);
      if (!choice.ok) return choice;
      choices.push(choice.value);
      lines.push(...copyLines(copy));
    }
    if (
      choices.length === 0 &&
      before.every((sets) => sets.some((one) => JSON.stringify(one) === JSON.stringify(set)))
    ) {
      const line = `Pairbeat already keeps ${paths.join(', ')} equal. "pairbeat files" shows the state.`;
      return success({ unchanged: { lines: [line], data: { paths } } });
    }
    const uses = await askBoth(pair, (steps) => steps.findUses(set));
    if (!uses.ok) return uses;
    const all = (key: keyof Uses): string[] => unique(uses.value.flatMap((one) => one[key]));
    const found = { tests: all('tests'), reloaded: all('reloaded'), unreloadable: all('unreloadable') };
    for (const writer of trusted)
      lines.push(`You accept that ${writer} can become root on both hosts, by writing a file that root loads.`);
    for (const { unit, folder } of readDataFolders(pair.directories.stateDir))
      if (paths.some((path) => isWithin(path, folder) || isWithin(folder, path)))
        lines.push(
          `${unit} itself writes to ${publicText(folder, 200)}. A planned move takes them along, but a failover loses its writes of the last minute, and all that it keeps in memory. Only "pairbeat add volume" loses nothing.`,
        );
    if (set.checksOnHost) lines.push('The test of --check runs outside the sandbox, so it can change the host.');
    return success({ plan: { before, after, paths: set.paths, choices, lines, ...found } });
  },
  describe: ({ paths, choices, lines, tests, reloaded, unreloadable }) => ({
    lines: [
      ...lines,
      ...(choices.length > 0 ? ['The replaced files are kept, and "pairbeat files revert" brings them back.'] : []),
      tests.length > 0
        ? `A change is copied only if it passes ${tests.map((test) => `"${test}"`).join(' and ')} on both hosts.`
        : 'Pairbeat knows no test for these files, so it copies every change. --check names a test.',
      reloaded.length > 0
        ? `A host that receives files reloads ${reloaded.join(', ')} if that runs there.`
        : 'No service is reloaded after a copy. --reload names a unit.',
      ...unreloadable.map((unit) => `${unit} has no reload command, so it reads copied files only when it restarts.`),
    ],
    data: { paths, copies: choices.map(({ path, from }) => ({ path, from })), tests, reloaded },
  }),
  steps: (plan, context) => [
    settingsStep(context, 'Add the paths on both hosts', plan),
    { title: 'Make them equal', perform: () => copyPaths(context, plan.choices, plan.paths) },
  ],
  report: async ({ paths }) => ({
    lines: [`Pairbeat now keeps ${paths.join(', ')} equal. A change on either host reaches the other within a minute.`],
    data: {},
  }),
};
