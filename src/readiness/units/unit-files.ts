/** Reads from a unit's files what `systemctl show` omits: conditions, credentials and the quoting of arguments. */
import { readdirSync, type Stats, statSync } from 'node:fs';
import { join } from 'node:path';
import { readStart } from '../../io/files/file-start.ts';
import { propertyOf, type UnitProperties } from '../unit-properties.ts';
import { type Reached, reach } from './chosen-paths.ts';

const escapes: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '\r', s: ' ' };
const unescaped = (text: string): string => text.replace(/\\(.)/g, (_, letter: string) => escapes[letter] ?? letter);

/** Splits at white space, and removes quotes and backslashes. */
export const splitWords = (text: string): string[] =>
  (text.match(/(?:"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\\.|\S)+/g) ?? []).map((word) =>
    word.replace(/"((?:\\.|[^"\\])*)"|'((?:\\.|[^'\\])*)'|\\./g, (all, double, single) =>
      unescaped(double ?? single ?? all),
    ),
  );

export const listOf = (properties: UnitProperties, ...names: string[]): string[] =>
  names.flatMap((name) => properties.get(name) ?? []).flatMap(splitWords);

export function statusOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

export const textBytesMax: number = 256 << 10;

/** Returns an empty text for a file that cannot be read. */
export const textOf = (path: string): string =>
  (statusOf(path) && reach(path, (file) => textAt(file, textBytesMax))) ?? '';

export const textAt = ({ place, status }: Reached, bytesMax: number): string =>
  status.size === 0 ? '' : Buffer.from(readStart(place, Math.min(status.size, bytesMax)), 'latin1').toString();

/** Returns the first bytes as Latin-1 text, or an empty text for a file that cannot be read. */
export const startOf = (path: string, bytes: number): string =>
  reach(path, ({ place }) => readStart(place, bytes)) ?? '';

export const entriesOf = (folder: string): string[] =>
  (statusOf(folder) && reach(folder.replace(/(?<=.)\/$/, ''), ({ place }) => readdirSync(place).sort())) ?? [];

export const literalPattern = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');

/** The names that expansions may still examine. It is negative if they have omitted some. */
export interface Budget {
  names: number;
}

export const newBudget = (): Budget => ({ names: 20_000 });
const pathBytesMax = 4096;
const wildcard = /[*?]|\[[!^]?[\w.-]{1,64}\]/g;

/** Each part between two stars takes its first match and keeps it, because backtracking needs exponential time. */
function patternOf(name: string): RegExp {
  const sourceOf = (part: string): string =>
    part.replace(/\[([!^]?)([\w.-]{1,64})\]|./gs, (all, not?: string, set?: string) => {
      if (set === undefined) return all === '?' ? '.' : literalPattern(all);
      return `[${not && '^'}${set.replace(/(.)-(.)/g, (range, from, to) => (from <= to ? range : ''))}]`;
    });
  const [head, ...rest] = name.split(/\*+/).map(sourceOf);
  const middle = rest.slice(0, -1).map((part, at) => `(?=(.*?${part}))(?:\\${at + 1})`);
  const tail = rest.length > 0 ? `.*${rest.at(-1)}` : '';
  return new RegExp(`^(?!\\.)${head}${middle.join('')}${tail}$`, 's');
}

/** Expands `*`, `?` and `[...]`. The parts of the path without a wildcard need not exist. */
export function expandWildcards(path: string, budget: Budget = newBudget()): string[] {
  const first = path.length > pathBytesMax ? -1 : path.search(wildcard);
  if (first < 0) return [path];
  const fixed = path.slice(0, path.lastIndexOf('/', first) + 1);
  let found = [fixed];
  for (const part of path.slice(fixed.length).split('/')) {
    const pattern = part.search(wildcard) < 0 ? undefined : patternOf(part);
    found = found.flatMap((folder) => {
      const names = pattern === undefined || budget.names < 0 ? [part] : entriesOf(folder);
      budget.names -= 1 + names.length;
      return budget.names < 0
        ? []
        : names.filter((name) => pattern?.test(name) ?? true).map((name) => join(folder, name));
    });
  }
  return found;
}

export interface Directive {
  readonly name: string;
  readonly value: string;
}

export const unitFilesOf = (properties: UnitProperties): string[] => [
  ...(properties.get('FragmentPath') ?? []),
  ...listOf(properties, 'DropInPaths'),
];

const parsed = new WeakMap<UnitProperties, Directive[]>();

export function allDirectivesOf(properties: UnitProperties): Directive[] {
  if (!parsed.has(properties)) {
    const text = unitFilesOf(properties).map(textOf).join('\n');
    const joined = text.replace(/^[ \t]*[#;].*\n/gm, '').replace(/\\\r?\n/g, ' ');
    // systemd ignores a condition in another section than [Unit].
    const sections = joined
      .split(/^(?=\[)/m)
      .map((section) =>
        section.startsWith('[Unit]') ? section : section.replace(/^[ \t]*(Condition|Assert).*/gm, ''),
      );
    const lines = [...sections.join('').matchAll(/^[ \t]*(\w+)[ \t]*=(.*)$/gm)];
    parsed.set(
      properties,
      lines.map(([, name = '', value = '']) => ({ name, value: value.trim() })),
    );
  }
  return parsed.get(properties)!;
}

/** Returns the lines that begin with `prefix`. An empty value resets all earlier ones, as it does in systemd. */
export function directivesOf(properties: UnitProperties, prefix: string): Directive[] {
  const lines = allDirectivesOf(properties).filter(({ name }) => `${name}=`.startsWith(prefix));
  return lines.slice(lines.map(({ value }) => value).lastIndexOf('') + 1);
}

/** Returns undefined if the text has one of the rarer specifiers. */
export function expandSpecifiers(text: string, properties: UnitProperties): string | undefined {
  const [n, N, p, i = ''] = /^(([^@]*)(?:@(.*))?)\.\w+$/.exec(propertyOf(properties, 'Id')) ?? [];
  const I = i.includes('\\') ? undefined : i.replaceAll('-', '/');
  const folders = { t: '/run', S: '/var/lib', C: '/var/cache', L: '/var/log', E: '/etc' };
  const values: Record<string, string | undefined> = { n, N, p, i, I, ...folders, '%': '%' };
  const expanded = text.replace(/%(.)/g, (_, letter: string) => values[letter] ?? '\0');
  return expanded.includes('\0') ? undefined : expanded;
}
