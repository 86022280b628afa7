/**
 * The option parser of every command except `pairbeat`, which uses commander. A command describes its options in a
 * table, from which its help, shell completion and reference page are also generated. The parser understands `-Qn
 * name`, `-nname`, `--name=value` and `--`. `ParserRules` holds the differences between the programs that Pairbeat
 * imitates (Heartbeat's tools, Pacemaker's tools and crmsh).
 *
 * The file also words the warnings about options that have no effect, and has the common checks for option values.
 */
import { failure, type Result, success } from '../../core/base/result.ts';

export interface OptionDefinition {
  /** The name after `--`, and the key under which `ParsedOptions` knows the option. */
  readonly long: string;
  /** One or more letters that each select the option. */
  readonly short?: string;
  /** Only the letter is accepted, as in Heartbeat's tools. `long` is then only the key. */
  readonly isShortOnly?: true;
  /** Other long names, mostly those of older Pacemaker versions. */
  readonly aliases?: readonly string[];
  /** The placeholder for the value in the help. An option without it takes no value. */
  readonly value?: string;
  /** The value may be omitted. The next word is then taken as the value only if it does not look like an option. */
  readonly valueIsOptional?: true;
  /** A value that fails this check is a usage error. */
  readonly check?: ValueCheck;
  /** Every occurrence counts. For other options the last value wins, with a warning. */
  readonly isRepeatable?: true;
  /** Options with the same label exclude each other, for example the actions of a command. */
  readonly exclusive?: string;
  /** The option has an effect only together with one of these options, and gives a warning otherwise. */
  readonly onlyWith?: readonly string[];
  /** The option is accepted because the imitated program has it. It does nothing here, and gives a warning. */
  readonly noEffect?: true;
  readonly help: string;
}

export type OptionTable = readonly OptionDefinition[];

export interface ValueCheck {
  /** Describes the valid values for the error message, for example "a whole number from 0 to 255". */
  readonly expected: string;
  accepts(value: string): boolean;
}

export interface ParserRules {
  /** Options end at the first word that is not one, because the rest is another command line (`cl_respawn`, `crm`). */
  readonly stopsAtFirstWord?: true;
  /** `-1` is a word and not an option (`hb_setweight node1 -1`). */
  readonly negativeNumbersAreWords?: true;
  /** `-n=value` means `-n value`, as in Pacemaker's tools. Otherwise the `=` is part of the value. */
  readonly equalsAfterLetter?: true;
}

export interface ParsedOption {
  readonly long: string;
  readonly value: string;
}

export interface ParsedOptions {
  /** Returns the last value of an option, '' if it has none, or undefined if the option is absent. */
  get(long: string): string | undefined;
  /** Returns true if at least one of the options is present. */
  has(...longs: string[]): boolean;
  all(long: string): readonly string[];
  /** The options in the order of the command line. */
  readonly order: readonly ParsedOption[];
  /** The arguments that are neither options nor their values. */
  readonly words: readonly string[];
}

/** Parses a command line. It fails with the problem code `usage`, whose field `reason` is the text for the user. */
export function parseOptions(
  argv: readonly string[],
  table: OptionTable,
  rules: ParserRules = {},
): Result<ParsedOptions> {
  const order: ParsedOption[] = [];
  const words: string[] = [];
  const remaining = [...argv];
  for (let word = remaining.shift(); word !== undefined; word = remaining.shift()) {
    if (word === '--') {
      words.push(...remaining.splice(0));
    } else if (!looksLikeOption(word) || (rules.negativeNumbersAreWords && /^-\d+$/.test(word))) {
      words.push(word, ...(rules.stopsAtFirstWord ? remaining.splice(0) : []));
    } else {
      const parsed = word.startsWith('--')
        ? parseLong(word, remaining, table)
        : parseLetters(word, remaining, table, rules);
      if (!parsed.ok) return parsed;
      order.push(...parsed.value);
    }
  }
  const options = parsedOptionsOf(order, words);
  const conflict = findConflict(table, options);
  return conflict === undefined ? success(options) : usageProblem(conflict);
}

export function parsedOptionsOf(order: readonly ParsedOption[], words: readonly string[]): ParsedOptions {
  return {
    order,
    words,
    get: (long) => order.findLast((option) => option.long === long)?.value,
    has: (...longs) => order.some((option) => longs.includes(option.long)),
    all: (long) => order.filter((option) => option.long === long).map(({ value }) => value),
  };
}

/**
 * Returns a warning for each option or value on the command line that will have no effect. The caller prints them on
 * standard error.
 */
export function optionWarnings(table: OptionTable, options: ParsedOptions): string[] {
  return table
    .filter(({ long }) => options.has(long))
    .flatMap((option) => {
      const name = nameOf(option);
      if (option.noEffect) return [`${name} has no effect in Pairbeat`];
      const { onlyWith } = option;
      if (onlyWith !== undefined && !options.has(...onlyWith)) {
        const partners = table.filter(({ long }) => onlyWith.includes(long)).map(nameOf);
        return [`${name} has no effect without ${partners.join(' or ')}`];
      }
      const hasSeveralValues = new Set(options.all(option.long)).size > 1;
      return hasSeveralValues && !option.isRepeatable
        ? [`${name} is given more than once; only the last value is used`]
        : [];
    });
}

export const oneOf = (...values: readonly string[]): ValueCheck => ({
  expected: `one of ${values.filter((value) => value !== '').join(', ')}`,
  accepts: (value) => values.includes(value),
});

export const wholeNumberBetween = (minimum: number, maximum: number): ValueCheck => ({
  expected: `a whole number from ${minimum} to ${maximum}`,
  accepts: (value) => /^\d+$/.test(value) && Number(value) >= minimum && Number(value) <= maximum,
});

export const nonEmpty = (expected: string): ValueCheck => ({ expected, accepts: (value) => value !== '' });

const usageProblem = (reason: string): Result<never> => failure('usage', { reason });
const looksLikeOption = (word: string): boolean => word.startsWith('-') && word.length > 1;
const nameOf = ({ long, short, isShortOnly }: OptionDefinition): string =>
  isShortOnly ? `-${short?.charAt(0)}` : `--${long}`;

/** Parses `--name` or `--name=value`. */
function parseLong(word: string, remaining: string[], table: OptionTable): Result<ParsedOption[]> {
  const [name = '', attached] = word.slice(2).split(/=(.*)/s, 2);
  const option = table.find(
    ({ long, aliases, isShortOnly }) => !isShortOnly && (long === name || aliases?.includes(name)),
  );
  if (option === undefined) return usageProblem(`Unknown option --${name}`);
  const parsed = takeValue(option, `--${name}`, attached, remaining);
  return parsed.ok ? success([parsed.value]) : parsed;
}

/** Parses `-abc`. The first letter that takes a value gets the rest of the word. */
function parseLetters(
  word: string,
  remaining: string[],
  table: OptionTable,
  rules: ParserRules,
): Result<ParsedOption[]> {
  const found: ParsedOption[] = [];
  for (let index = 1; index < word.length; index++) {
    const letter = word.charAt(index);
    const option = table.find(({ short = '' }) => short.includes(letter));
    if (option === undefined) return usageProblem(`Unknown option -${letter}`);
    let attached = option.value === undefined ? undefined : word.slice(index + 1) || undefined;
    if (rules.equalsAfterLetter) attached = attached?.replace(/^=/, '');
    const parsed = takeValue(option, `-${letter}`, attached, remaining);
    if (!parsed.ok) return parsed;
    found.push(parsed.value);
    if (attached !== undefined) break;
  }
  return success(found);
}

/** Finds and checks the value of an option. If none is attached, it removes the next word from `remaining`. */
function takeValue(
  option: OptionDefinition,
  typedName: string,
  attached: string | undefined,
  remaining: string[],
): Result<ParsedOption> {
  const { long, check } = option;
  if (option.value === undefined)
    return attached === undefined ? success({ long, value: '' }) : usageProblem(`Option ${typedName} takes no value`);
  const [next] = remaining;
  const isOmitted = attached === undefined && option.valueIsOptional && (next === undefined || looksLikeOption(next));
  if (isOmitted) return success({ long, value: '' });
  const value = attached ?? remaining.shift();
  if (value === undefined) return usageProblem(`Missing argument for ${typedName}`);
  if (check?.accepts(value) === false)
    return usageProblem(`Option ${typedName} needs ${check.expected}, not "${value}"`);
  return success({ long, value });
}

function findConflict(table: OptionTable, options: ParsedOptions): string | undefined {
  const present = table.filter(({ long, exclusive }) => exclusive !== undefined && options.has(long));
  for (const option of present) {
    const other = present.find((candidate) => candidate !== option && candidate.exclusive === option.exclusive);
    if (other !== undefined) return `Options ${nameOf(option)} and ${nameOf(other)} cannot be used together`;
  }
  return undefined;
}
