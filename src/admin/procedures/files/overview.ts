/** `pairbeat files`: the state of each kept path, and the previous versions. */
import { type Result, success } from '../../../core/base/result.ts';
import { filesIn } from '../../../core/kept-files/entries.ts';
import { keptFolder, pathsOf, readTroubles } from '../../../io/kept-files/records.ts';
import { describeWithAdvice } from '../../../messages/catalogue.ts';
import type { RunningPair } from '../runner/running-pair.ts';
import type { Summary } from '../runner/task.ts';
import { filesOn } from './parcels.ts';
import { versionsOf } from './revert.ts';
import { changeLines, copyLines, type PathState, statesOf } from './survey.ts';

function linesOf(state: PathState): string[] {
  if (state.kind === 'copy') return copyLines(state);
  const [here, there] = state.sides ?? [];
  if (state.kind === 'equal')
    return [`${state.path} is equal on both hosts (files: ${filesIn(here!.entries).length}).`];
  const differences =
    here && there
      ? changeLines(state.path, here.entries, there.entries, [
          `only ${there.node} has`,
          'differs',
          `only ${here.node} has`,
        ])
      : [];
  return [describeWithAdvice(state.problem), ...differences];
}

/** It also works without the peer. */
export async function describeFiles(pair: RunningPair): Promise<Result<Summary>> {
  const [here, there] = await Promise.all(pair.nodes.map((node) => filesOn(pair, node).inspect({})));
  if (!here!.ok) return here!;
  const states: PathState[] = there!.ok
    ? statesOf([here!.value, there!.value])
    : pathsOf(here!.value.sets).map((path) => ({ kind: 'held', path, problem: there!.problem }));
  const versions = versionsOf(there!.ok ? [here!.value, there!.value] : [here!.value]);
  const lines = there!.ok
    ? states.flatMap(linesOf)
    : states.map(({ path }) => `${path} is not compared, because ${pair.nodes[1]} does not answer.`);
  // Only a copy finds a test that fails.
  const troubles =
    states.some(({ kind }) => kind !== 'equal') || here!.value.unloaded.length > 0
      ? readTroubles(pair.directories)
      : [];
  lines.push(...troubles.map(({ text }) => text).filter((text) => !lines.includes(text)));
  if (states.length === 0)
    lines.push('Pairbeat copies no files. "pairbeat add files PATH" keeps a file or folder equal.');
  if (versions.length > 0)
    lines.push(
      `Previous versions, by the UTC time of their replacement, in ${keptFolder(pair.directories)}/previous:`,
      ...versions.map(({ name, node, paths }) => `  ${name}  on ${node}  ${paths.join(', ')}`),
    );
  const paths = states.map((state) => ({
    path: state.path,
    state: state.kind,
    ...(state.kind === 'copy' && { from: state.from.node }),
    ...(state.kind === 'held' && { problem: state.problem }),
  }));
  return success({ lines, data: { paths, troubles: troubles.map(({ nodes, text }) => ({ nodes, text })), versions } });
}
