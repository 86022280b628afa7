/** The steps that the tasks for kept paths share. */
import { type Result, success } from '../../../core/base/result.ts';
import type { PathSet } from '../../../io/kept-files/records.ts';
import { inOrder } from '../runner/run-procedure.ts';
import type { Both } from '../runner/running-pair.ts';
import type { TaskContext, TaskStep } from '../runner/task.ts';
import { filesOn } from './parcels.ts';
import type { Choice } from './survey.ts';
import { syncNow } from './sync.ts';

export interface SettingsChange {
  readonly before: Both<readonly PathSet[]>;
  readonly after: readonly PathSet[];
}

export const withoutPaths = (sets: readonly PathSet[], paths: readonly string[]): PathSet[] =>
  sets
    .map((set) => ({ ...set, paths: set.paths.filter((path) => !paths.includes(path)) }))
    .filter((set) => set.paths.length > 0);

/** The sets of this host, followed by the paths that only the peer has. */
export const mergedSets = ([here, there]: Both<readonly PathSet[]>): PathSet[] => [
  ...here,
  ...withoutPaths(
    there,
    here.flatMap(({ paths }) => paths),
  ),
];

export function settingsStep({ pair }: TaskContext, title: string, { before, after }: SettingsChange): TaskStep {
  const write = (sets: Both<readonly PathSet[]>): Promise<Result<unknown>> =>
    inOrder(...pair.nodes.map((node, at) => () => filesOn(pair, node).configure({ sets: sets[at]! })));
  return { title, perform: () => write([after, after]), undo: () => write(before) };
}

export async function copyPaths(
  { pair, warn }: TaskContext,
  choices: readonly Choice[],
  paths: readonly string[],
): Promise<Result<unknown>> {
  const others = await syncNow(pair, choices, paths);
  if (!others.ok) return others;
  others.value.forEach(warn);
  return success(undefined);
}
