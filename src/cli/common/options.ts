/**
 * Command lines as Pacemaker's tools read them: `-Qn name`, `-nname`, `--name=value`, and options whose value may be missing. Each
 * command has a table; help, completion and the man page are made from it too.
 */
import { failure, type Result, success } from '../../core/base/result.ts';

export interface OptionDefinition {
  readonly long: string;
  /** Letters that mean the same. */
  readonly short?: string;
  /** Other long names, older ones mostly. */
  readonly aliases?: readonly string[];
  /** The word for its value in the help; absent: it has none. */
  readonly value?: string;
  /** It may stand alone: the next word is its value only when it is no option. */
  readonly valueIsOptional?: true;
  readonly help: string;
}

export type OptionTable = readonly OptionDefinition[];

export interface ParsedOptions {
  /** The last value of an option; '' for one without a value. */
  get(long: string): string | undefined;
  has(...longs: string[]): boolean;
  all(long: string): readonly string[];
  /** Options in the order in which they stood. */
  readonly order: readonly { readonly long: string; readonly value: string }[];
  readonly words: readonly string[];
}

/** Problem code `usage`. */
export function parseOptions(argv: readonly string[], optionTable: OptionTable): Result<ParsedOptions> {
  const order: { long: string; value: string }[] = [];
  const words: string[] = [];
  const rest = [...argv];
  const take = (option: OptionDefinition, name: string, attached: string | undefined): Result<void> => {
    if (option.value === undefined) {
      if (attached !== undefined) return failure('usage', { reason: `Option ${name} takes no value` });
      order.push({ long: option.long, value: '' });
      return success(undefined);
    }
    const next = rest[0];
    const isNextTaken = attached === undefined && (option.valueIsOptional !== true || isValue(next));
    const value = isNextTaken ? rest.shift() : (attached ?? '');
    if (value === undefined) return failure('usage', { reason: `Missing argument for ${name}` });
    order.push({ long: option.long, value });
    return success(undefined);
  };
  while (rest.length > 0) {
    const word = rest.shift()!;
    if (word === '--') {
      words.push(...rest.splice(0));
    } else if (word.startsWith('--')) {
      const at = word.indexOf('=');
      const long = word.slice(2, at < 0 ? undefined : at);
      const option = optionTable.find((each) => each.long === long || each.aliases?.includes(long));
      if (option === undefined) return failure('usage', { reason: `Unknown option --${long}` });
      const taken = take(option, `--${long}`, at < 0 ? undefined : word.slice(at + 1));
      if (!taken.ok) return taken;
    } else if (word.startsWith('-') && word.length > 1) {
      const taken = takeLetters(word.slice(1), optionTable, take);
      if (!taken.ok) return taken;
    } else words.push(word);
  }
  return success(parsedOptionsOf(order, words));
}

export function parsedOptionsOf(order: ParsedOptions['order'], words: readonly string[]): ParsedOptions {
  return {
    order,
    words,
    get: (long) => order.findLast((each) => each.long === long)?.value,
    has: (...longs) => order.some((each) => longs.includes(each.long)),
    all: (long) => order.filter((each) => each.long === long).map(({ value }) => value),
  };
}

function takeLetters(
  letters: string,
  optionTable: OptionTable,
  take: (option: OptionDefinition, name: string, attached: string | undefined) => Result<void>,
): Result<void> {
  for (let at = 0; at < letters.length; at++) {
    const letter = letters.charAt(at);
    const option = optionTable.find(({ short = '' }) => short.includes(letter));
    if (option === undefined) return failure('usage', { reason: `Unknown option -${letter}` });
    const attached = option.value === undefined || at + 1 === letters.length ? undefined : letters.slice(at + 1);
    const taken = take(option, `-${letter}`, attached?.replace(/^=/, ''));
    if (!taken.ok) return taken;
    if (attached !== undefined) break;
  }
  return success(undefined);
}

const isValue = (word: string | undefined): boolean => word !== undefined && !/^-./.test(word);

const column = 34;

export function helpText(name: string, synopsis: string, summary: string, optionTable: OptionTable): string {
  const rows = optionTable.map(({ short, long, value, valueIsOptional, help }) => {
    const letter = short === undefined ? '    ' : `-${short.charAt(0)}, `;
    const word = value === undefined ? '' : valueIsOptional ? `[=${value}]` : `=${value}`;
    const names = `  ${letter}--${long}${word}`;
    return names.length < column ? `${names.padEnd(column)}${help}` : `${names}\n${' '.repeat(column)}${help}`;
  });
  return `Usage:\n  ${name} ${synopsis}\n\n${summary}\n\nOptions:\n${rows.join('\n')}\n`;
}
