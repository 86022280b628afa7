/**
 * Runs a command line on a copy of `answers/small.xml`, and describes its effect: the exit code, the standard output,
 * and the change of the file. `answers/effects.txt` has these descriptions for Pacemaker 3, each after a line that
 * begins with `$`. test/compatibility/pacemaker/record-effects.ts writes that file, and effects.test.ts compares Pairbeat with it.
 */
import { copyFileSync, readFileSync } from 'node:fs';
import type { RawElement } from '../../../../../src/core/cib/model.ts';
import { createPatch } from '../../../../../src/core/cib/patch/create-patch.ts';
import { patchLines } from '../../../../../src/core/cib/patch/patch-lines.ts';
import { readXml } from '../../../../../src/core/cib/xml/read.ts';

export const effectsFile = new URL('answers/effects.txt', import.meta.url);
const sample = new URL('answers/small.xml', import.meta.url);

export type Runner = (name: string, argv: string[]) => Promise<{ readonly code: number; readonly out: string }>;

export function recordedEffects(): (readonly [line: string, effect: string])[] {
  const parts = readFileSync(effectsFile, 'utf8').split(/^\$ /m).slice(1);
  return parts.map((part) => [part.slice(0, part.indexOf('\n')), part.slice(part.indexOf('\n') + 1)]);
}

export function treeOf(text: string): RawElement {
  const read = readXml(text);
  if (!read.ok) throw new Error(`${read.problem.code} in ${text}`);
  return read.value.root;
}

/** `run` must set `CIB_file` to `file`. The word `FILE` stands for that file too. */
export async function effectOf(line: string, file: string, run: Runner): Promise<string> {
  copyFileSync(sample, file);
  const [name = '', ...argv] = [...line.matchAll(/'([^']*)'(?=\s|$)|"([^"]*)"(?=\s|$)|(\S+)/g)].map(
    ([, single, double, bare]) => single ?? double ?? (bare === 'FILE' ? file : bare!),
  );
  const { code, out } = await run(name, argv);
  const [before, after] = [treeOf(readFileSync(sample, 'utf8')), treeOf(readFileSync(file, 'utf8'))];
  const patch = createPatch(before, after, { withoutVersion: true, ignoresAttributeOrder: true });
  const { admin_epoch: adminEpoch } = after.attributes;
  return [
    ...(code > 1 ? [] : out.split('\n').filter((each) => each !== '')).map((each) => `  ${each}`),
    `exit ${code}`,
    ...(adminEpoch === before.attributes['admin_epoch'] ? [] : [`admin_epoch ${adminEpoch}`]),
    ...(adminEpoch === before.attributes['admin_epoch'] && after.attributes['epoch'] !== before.attributes['epoch']
      ? ['new epoch']
      : []),
    ...(patch === undefined ? [] : patchLines(patch)),
    '',
  ].join('\n');
}
