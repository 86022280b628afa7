/**
 * The format of answers.txt, which holds what Pacemaker 3 did with each command on a fresh copy of cib.xml. A command
 * begins with `$`, or with `?` if its standard output counts as well. The exit code follows, and then the elements that
 * the command removed (`-`) and added (`+`), each after the ID of its parent. record.ts writes the file.
 */
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RawElement } from '../../../../../../src/core/cib/model.ts';
import { readXml } from '../../../../../../src/core/cib/xml/read.ts';

export const answersFile = join(import.meta.dirname, 'answers.txt');
const cibFile = join(import.meta.dirname, 'cib.xml');

export interface Answer {
  /** The command with its leading mark. */
  readonly line: string;
  readonly result: readonly string[];
}

export const recordedAnswers = (): Answer[] =>
  readFileSync(answersFile, 'utf8')
    .split(/^(?=[$?] )/m)
    .map((part) => {
      const [line = '', ...result] = part.trimEnd().split('\n');
      return { line, result };
    });

type Run = (words: readonly string[]) => Promise<{ readonly code: number | null; readonly out: string }>;

/** Copies cib.xml to `file`, on which `run` must work, and returns the result of the command. */
export async function resultOf(line: string, file: string, run: Run): Promise<string[]> {
  copyFileSync(cibFile, file);
  const before = elementsIn(file);
  const { code, out } = await run(
    [...line.slice(2).matchAll(/'([^']*)'|\S+/g)].map(([word, quoted]) => quoted ?? word),
  );
  const after = elementsIn(file);
  const printed = line.startsWith('?') ? out.split('\n').filter((text) => text.trim() !== '') : [];
  return [
    ...printed.map((text) => `  ${text.trimEnd()}`),
    `exit ${code}`,
    ...before.filter((text) => !after.includes(text)).map((text) => `- ${text}`),
    ...after.filter((text) => !before.includes(text)).map((text) => `+ ${text}`),
  ];
}

function elementsIn(file: string): string[] {
  const document = readXml(readFileSync(file, 'utf8'));
  if (!document.ok) throw new Error(`${file} is not XML`);
  return document.value.root.children.flatMap((section) => linesOf(section, 'cib')).sort();
}

function linesOf({ name, attributes, children }: RawElement, parent: string): string[] {
  // The end of a new lifetime depends on the time of the run. Those of cib.xml are in 2001 and 2099.
  const pairs = Object.entries(attributes).map(([key, value]) =>
    key === 'end' && !/^(2001|2099)/.test(value) ? 'end=LATER' : `${key}=${value}`,
  );
  const own = [`${parent}:`, name, ...pairs.sort()].join(' ').trimEnd();
  return [own, ...children.flatMap((child) => linesOf(child, attributes['id'] ?? name))];
}
