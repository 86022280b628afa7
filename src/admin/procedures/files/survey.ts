/** Compares the kept paths of both hosts, and tells what a copy would do. */

import { escapeLine } from '../../../core/base/control-characters.ts';
import { failure, type Problem, type Result, success } from '../../../core/base/result.ts';
import { directionOf, withProposal } from '../../../core/kept-files/direction.ts';
import { type Change, changesBetween, type Entry, filesIn, parentOf } from '../../../core/kept-files/entries.ts';
import { isInGit } from '../../../core/kept-files/losses.ts';
import { type MergeRule, merge } from '../../../core/kept-files/merge.ts';
import { digestOfEntries } from '../../../io/kept-files/read-tree.ts';
import { pathsOf } from '../../../io/kept-files/records.ts';
import { shownName } from '../../../io/kept-files/walk.ts';
import type { Both, RunningPair } from '../runner/running-pair.ts';
import type { HostSteps } from './host-steps.ts';
import type { Inspection, Readable } from './inspect.ts';
import { filesOn } from './parcels.ts';

/** An administrator's decision. It applies only while both hosts have the files that the plan has shown. */
export interface Choice {
  readonly path: string;
  readonly from: string;
  readonly sends: string;
  readonly replaces: string;
  readonly isRevert?: boolean;
  /** The changes of the other host that stay. */
  readonly merges?: MergeRule;
}

export interface Copy {
  readonly kind: 'copy';
  readonly path: string;
  readonly from: Readable;
  readonly to: Readable;
  /** The files with the changes of both hosts. `to` gets them first, and a second copy brings them to `from`. */
  readonly merged?: readonly Entry[];
}

export type PathState =
  | Copy
  | { readonly kind: 'equal'; readonly path: string; readonly sides: Both<Readable> }
  /** `sides` is set if a choice would help. */
  | { readonly kind: 'held'; readonly path: string; readonly problem: Problem; readonly sides?: Both<Readable> };

const changesShown = 20;

export async function askBoth<Value>(
  pair: RunningPair,
  step: (steps: HostSteps) => Promise<Result<Value>>,
): Promise<Result<Both<Value>>> {
  const [here, there] = await Promise.all([step(filesOn(pair, pair.nodes[0])), step(filesOn(pair, pair.nodes[1]))]);
  if (!here.ok) return here;
  return there.ok ? success([here.value, there.value]) : there;
}

export function sidesOf([here, there]: Both<Inspection>, path: string): Result<Both<Readable>> {
  const sides: Readable[] = [];
  for (const { node, paths } of [here, there]) {
    const found = paths[path];
    if (found === undefined) return failure('kept-files-not-added', { node, path });
    if ('problem' in found) return { ok: false, problem: found.problem };
    sides.push(found);
  }
  return success([sides[0]!, sides[1]!]);
}

export const copyFrom = (path: string, [here, there]: Both<Readable>, node: string): Copy =>
  here.node === node ? { kind: 'copy', path, from: here, to: there } : { kind: 'copy', path, from: there, to: here };

/** Not even a command lets an empty host delete the peer's files. */
export const choiceOf = ({ path, from, to }: Copy): Result<Choice> =>
  filesIn(from.entries).length === 0 && (filesIn(to.entries).length > 0 || from.entries.length === 0)
    ? failure('kept-files-source-empty', { path, node: from.node, peer: to.node })
    : success({ path, from: from.node, sends: from.digest, replaces: to.digest });

function mergedCopy(copy: Copy, rule: MergeRule): Copy | undefined {
  const { from, to } = copy;
  const merged = merge(from, to, rule);
  if (merged === undefined) return undefined;
  const digest = digestOfEntries(merged);
  if (digest === to.digest) return { ...copy, from: to, to: from };
  return digest === from.digest ? copy : { ...copy, merged };
}

/** Git's index comes from the host with more changes, because the other may only have refreshed its own. */
function disjointCopy(path: string, [here, there]: Both<Readable>): Copy | undefined {
  const drift = here.since?.drift ?? '';
  // The same commit may delete or empty files on both hosts.
  const isSameCommit =
    ['emptied', 'truncated'].includes(drift) &&
    changesBetween(here.entries, there.entries).every(({ name }) => isInGit(name));
  if (drift !== there.since?.drift || !(drift === 'edited' || isSameCommit)) return undefined;
  const first = (here.edits?.changed.length ?? 0) < (there.edits?.changed.length ?? 0) ? there : here;
  return mergedCopy(copyFrom(path, [here, there], first.node), 'disjoint');
}

function stateOf(both: Both<Inspection>, path: string, choice: Choice | undefined): PathState {
  const found = sidesOf(both, path);
  if (!found.ok) return { kind: 'held', path, problem: found.problem };
  const [own, other] = found.value;
  const sides: Both<Readable> = [withProposal(own, other), withProposal(other, own)];
  const held = (code: string, fields: Problem['fields'] = {}): PathState => ({
    kind: 'held',
    path,
    sides,
    problem: { code, fields: { path, ...fields } },
  });
  const direction = directionOf(own, other);
  // A proposal must still become the agreement of its host.
  if (direction.kind === 'equal') return { kind: 'equal', path, sides: found.value };
  if (choice !== undefined) {
    const copy = copyFrom(path, sides, choice.from);
    if (copy.from.digest !== choice.sends || copy.to.digest !== choice.replaces)
      return held('kept-files-plan-outdated');
    return (choice.merges && mergedCopy(copy, choice.merges)) ?? copy;
  }
  for (const { from, to } of sides.map(({ node }) => copyFrom(path, sides, node))) {
    if (to.refused === undefined) continue;
    // The sender has withdrawn the changes that were taken back.
    if (from.since?.drift === 'touched' && to.since?.drift === 'edited' && from.since.id === to.since.id)
      return copyFrom(path, sides, to.node);
    if (to.refused.digest !== from.digest) continue;
    const { unit, cause } = to.refused;
    return held('kept-files-taken-back', { unit, cause, paths: path, node: to.node, sender: from.node });
  }
  if (direction.kind === 'copy') return copyFrom(path, sides, direction.from);
  const merged = disjointCopy(path, sides);
  if (merged !== undefined) return merged;
  if (direction.kind === 'conflict') return held('kept-files-conflict');
  const { node, doubt, peerDoubt } = direction;
  if (doubt === 'patched') return held('kept-files-untried', { node });
  const peer = copyFrom(path, sides, node).to.node;
  return held('kept-files-doubt', { node, doubt, peer, ...(peerDoubt ? { peerDoubt } : { source: peer }) });
}

export const isSingleFile = ({ entries }: Readable): boolean => entries[0]?.type === 'file';

const holdsFiles = (state: PathState): boolean =>
  state.kind === 'held' && (state.sides?.some(isSingleFile) ?? state.problem.code === 'kept-files-changing');

const sidesIn = ([{ node }]: Both<Inspection>, { from, to }: Copy): Both<Readable> =>
  from.node === node ? [from, to] : [to, from];

export function statesOf(
  both: Both<Inspection>,
  choices: readonly Choice[] = [],
  mayHold: (state: PathState) => boolean = () => true,
): PathState[] {
  const sets = both.flatMap((one) => one.sets);
  const states = [...new Set(pathsOf(sets))].map((path) =>
    stateOf(
      both,
      path,
      choices.find((choice) => choice.path === path),
    ),
  );
  return states.map((state) => {
    const { path } = state;
    const together = pathsOf(sets.filter(({ paths }) => paths.includes(path)));
    const other = states.find((one) => holdsFiles(one) && mayHold(one) && together.includes(one.path))?.path;
    return state.kind === 'copy' && isSingleFile(state.from) && other !== undefined
      ? {
          kind: 'held',
          path,
          sides: sidesIn(both, state),
          problem: { code: 'kept-files-waiting', fields: { path, other } },
        }
      : state;
  });
}

/** Returns a line for each of the first changes. Additions come last, and an added or deleted folder is one line. */
export function changeLines(
  path: string,
  from: readonly Entry[],
  to: readonly Entry[],
  words = ['add', 'replace', 'delete'],
): string[] {
  const all = changesBetween(from, to);
  const isWhole = ({ before, after }: Change): boolean => before === undefined || after === undefined;
  const whole = new Set(all.filter(isWhole).map(({ name }) => name));
  const changes = all
    .filter(({ name }) => name === '' || !whole.has(parentOf(name)))
    .sort((left, right) => Number(left.before === undefined) - Number(right.before === undefined));
  const width = Math.max(...words.map((word) => word.length));
  const lines = changes.slice(0, changesShown).map(({ name, before, after }) => {
    const word = words[before === undefined ? 0 : after === undefined ? 2 : 1]!;
    const isAccess = before?.type === after?.type && before?.content === after?.content;
    return `  ${word.padEnd(width)} ${escapeLine(shownName(path, name))}${isAccess ? ' (owner or mode)' : ''}`;
  });
  return changes.length > changesShown ? [...lines, `  and ${changes.length - changesShown} more`] : lines;
}

const linesOf = (path: string, from: Readable, to: Readable, entries: readonly Entry[]): string[] => [
  `${to.node} gets ${path} from ${from.node}:`,
  ...changeLines(path, to.entries, entries),
];

export const copyLines = ({ path, from, to, merged }: Copy): string[] => [
  ...linesOf(path, from, to, merged ?? from.entries),
  ...(merged === undefined ? [] : linesOf(path, to, from, merged)),
];
