/**
 * The first step in reading a keepalived.conf: it produces the lines that apply to one node, split into words. It follows
 * `include`, substitutes `$NAME=` definitions, applies `@node` conditions, and removes comments. The value of
 * `auth_pass` is removed here, so that no later step can print it.
 */
import type { Result } from '../../base/result.ts';
import { repetitionOf } from './repetitions.ts';
import type { Place, Report } from './report.ts';
import { splitWords, type Word } from './words.ts';

/** The files of one node. */
export interface KeepalivedFiles {
  readonly main: string;
  /** `identity` is the same for all paths of one file. A failure is a reason in words. */
  read(path: string): Result<{ readonly text: string; readonly identity: string }, string>;
  /** Returns the sorted paths that an `include` in the file `from` names. */
  match(pattern: string, from: string): Result<readonly string[], string>;
}

export interface Line extends Place {
  readonly words: readonly Word[];
}

export interface NodeLines {
  readonly lines: readonly Line[];
  /** The names after `@` and `@^`, each with its first use. */
  readonly conditions: ReadonlyMap<string, Place>;
}

const limits = { files: 500, depth: 16, lines: 50_000, lineLength: 8192, characters: 4_000_000 };

interface Reading {
  readonly files: KeepalivedFiles;
  readonly node: string;
  readonly report: Report;
  readonly lines: Line[];
  readonly conditions: Map<string, Place>;
  /** A definition's value is one or more lines. */
  readonly definitions: Map<string, readonly string[]>;
  readonly used: { files: number; lines: number; characters: number };
}

/** keepalived compares conditions with the host name up to its first dot. */
export const isConditionFor = (name: string, node: string): boolean => name === node || name === node.split('.')[0];

export function readLines(files: KeepalivedFiles, node: string, report: Report): NodeLines {
  const used = { files: 0, lines: 0, characters: 0 };
  const reading: Reading = { files, node, report, lines: [], conditions: new Map(), definitions: new Map(), used };
  readFile(reading, files.main, undefined, []);
  return { lines: reading.lines, conditions: reading.conditions };
}

/** `includedAt` is the line of the `include`, and `parents` are the identities of the files that lead to it. */
function readFile(reading: Reading, file: string, includedAt: Place | undefined, parents: readonly string[]): void {
  const { report } = reading;
  const read = reading.files.read(file);
  const place = includedAt ?? { file, line: 0 };
  if (!read.ok) {
    const code = includedAt === undefined ? 'keepalived-unreadable' : 'keepalived-include';
    return report.refuse(code, place, { path: file, reason: read.problem });
  }
  if (parents.includes(read.value.identity))
    return report.refuse('keepalived-include', place, { path: file, reason: 'it includes itself' });
  if (parents.length > limits.depth) return tooMuch(reading, place, `${limits.depth} levels of includes`);
  if (++reading.used.files > limits.files) return tooMuch(reading, place, `${limits.files} files`);
  const texts = read.value.text.split('\n').map((text) => text.replace(/[\u200b-\u200d\u2060\ufeff]/g, '').trim());
  for (let at = 0; at < texts.length && report.refusal === undefined; at++) {
    const start = { file, line: at + 1 };
    const parts = [texts[at]!];
    // Only a definition continues on the next line.
    if (/^(@\S+\s+)?\$\w+=/.test(parts[0]!)) {
      while (parts.at(-1)!.endsWith('\\') && at + 1 < texts.length) parts.push(texts[++at]!);
    }
    readLine(reading, parts, start, [...parents, read.value.identity], 0);
  }
}

function readLine(
  reading: Reading,
  parts: readonly string[],
  place: Place,
  parents: readonly string[],
  depth: number,
): void {
  const { report, used } = reading;
  const text = parts[0]!;
  used.characters += text.length;
  if (++used.lines > limits.lines || used.characters > limits.characters)
    return tooMuch(reading, place, `${limits.lines} lines or ${limits.characters} characters`);
  if (text === '' || /^[#!]/.test(text) || report.refusal !== undefined) return;
  if (text.length > limits.lineLength) return tooMuch(reading, place, `${limits.lineLength} characters in a line`);
  if (depth > limits.depth) return report.refuse('keepalived-syntax', place, { reason: 'recursion' });
  const again = (...next: string[]): void => readLine(reading, next, place, parents, depth + 1);

  const condition = /^@(\^?)([\w.-]+)(?:\s+(.*))?$/.exec(text);
  if (condition !== null) {
    const name = condition[2]!.toLowerCase();
    if (!reading.conditions.has(name)) reading.conditions.set(name, place);
    if (isConditionFor(name, reading.node) !== (condition[1] === '^')) again(condition[3] ?? '', ...parts.slice(1));
    return;
  }
  const definition = /^\$([A-Za-z_]\w*)=(.*)$/.exec(text);
  if (definition !== null) {
    const value = [definition[2]!, ...parts.slice(1)].map((part) => withoutComment(part.replace(/\\$/, '')).trim());
    reading.definitions.set(definition[1]!, value);
    return;
  }
  if (/^~(SEQ|LST)/.test(text)) return repeat(reading, text, place, again);
  const include = /^include[rmwba]?\s+(?:"([^"]*)"|'([^']*)'|([^\s#!]+))/.exec(text);
  if (include !== null) return readIncluded(reading, include[1] ?? include[2] ?? include[3]!, place, parents);

  const safe = text.replace(/\bauth_pass\s+(?!\}$)(\{\{.*?\}\}|<%.*?%>|"[^"]*"|'[^']*'|\S+)/, 'auth_pass');
  const substituted = substitute(reading, withoutComment(safe), place);
  if (substituted === undefined) return addLine(reading, safe, place);
  for (const line of substituted) again(line.trim());
}

function repeat(reading: Reading, text: string, place: Place, read: (line: string) => void): void {
  const { report, definitions } = reading;
  const repetition = repetitionOf(text, (list) => substitute(reading, list, place)?.[0] ?? list);
  if (repetition === undefined) return report.refuse('keepalived-syntax', place, { reason: 'sequence' });
  for (const values of repetition.rounds) {
    if (report.refusal !== undefined) return;
    reading.used.characters += repetition.names.length;
    for (const [at, name] of repetition.names.entries()) definitions.set(name, [values[at] ?? '']);
    read(repetition.rest);
  }
}

function readIncluded(reading: Reading, pattern: string, place: Place, parents: readonly string[]): void {
  const { report } = reading;
  const paths = reading.files.match(pattern, place.file);
  if (!paths.ok) return report.refuse('keepalived-include', place, { path: pattern, reason: paths.problem });
  if (paths.value.length === 0) report.remark('keepalived-include-empty', place, { path: pattern });
  for (const path of paths.value) if (report.refusal === undefined) readFile(reading, path, place, parents);
}

/** Replaces the defined names once, and returns the resulting lines. Returns undefined if the text has none. */
function substitute({ definitions, node }: Reading, text: string, { file }: Place): string[] | undefined {
  const predefined = new Map([
    ['_PWD', file.slice(0, file.lastIndexOf('/'))],
    ['_INSTANCE', node.split('.')[0]!],
  ]);
  let isChanged = false;
  let length = text.length;
  const result = text.replace(/\$\{(\w+)\}|\$(\w+)(?=\s|$)/g, (whole, braced?: string, plain?: string) => {
    const name = braced ?? plain!;
    const value = definitions.get(name)?.join('\n') ?? predefined.get(name);
    if (value === undefined || length > limits.characters) return whole;
    isChanged = true;
    length += value.length;
    return value;
  });
  return isChanged ? result.split('\n') : undefined;
}

function withoutComment(text: string): string {
  const content = /^(?:"(?:\\.|[^"\\])*"|'[^']*'|\\.|[^#!"'\\])*/.exec(text)![0];
  return /^[#!]/.test(text.slice(content.length)) ? content : text;
}

function addLine({ report, lines }: Reading, text: string, place: Place): void {
  const syntax = (reason: string): undefined => report.refuse('keepalived-syntax', place, { reason });
  if (/^(<{7}|={7}|>{7})/.test(text)) return syntax('merge');
  // Word processors and web pages replace straight quotes with curly ones. Inside straight quotes, those are text.
  const content = withoutComment(text);
  const straight = /["']/.test(content)
    ? content
    : content.replace(/[\u201c\u201d]/g, '"').replace(/[\u2018\u2019]/g, "'");
  const words = splitWords(straight, 'line')?.map((word) => ({
    ...word,
    text: word.text.replace(/\$\{_(HASH|BANG)\}/g, (_, name: string) => (name === 'HASH' ? '#' : '!')),
  }));
  if (words === undefined) return syntax('quote');
  const isCommand = words.some(({ bare }) => /^(script|notify\w*)$/.test(bare));
  if (straight !== content || (isCommand && /[^\S \t]/.test(content))) report.remark('keepalived-typography', place);
  if (isCommand && words.some(({ hasEscape }) => hasEscape)) report.remark('keepalived-backslash', place);
  // The arguments of a command are judged when it is split.
  if (!isCommand && words.some((word) => /\p{Cc}/u.test(word.text.replaceAll('\t', '')))) return syntax('control');
  if (words.some(({ bare }) => /\{\{|\{%|<%|^\{\$/.test(bare))) return report.refuse('keepalived-placeholder', place);
  if (words.length > 0) lines.push({ ...place, words });
}

function tooMuch({ report }: Reading, place: Place, limit: string): void {
  report.refuse('keepalived-too-much', place, { limit });
}
