/**
 * Matches the arguments of a crm command against its declared syntax. The shell does this before it runs any command,
 * so no command can ignore a surplus argument or an unknown option, or has to guess at a missing argument.
 *
 * A form is written like a usage line, for example `RESOURCE set|delete NAME [VALUE]`:
 * - A word in capitals is a placeholder. It matches any word that is not empty and not an option. `VALUE` matches every word,
 *   and a few other placeholders are stricter (`placeholderRules`).
 * - Words in lower case are keywords, with alternatives separated by `|`. They match in any case. `on|off`, `yes|no` and
 *   `true|false` match every spelling of a boolean.
 * - Square brackets make a word optional, and `...` lets it repeat.
 */
import { parseBoolean } from '../../../core/cib/values.ts';

export interface OptionSyntax {
  /** The spellings of the option. They may include a bare word, because crmsh writes `force` without dashes. */
  readonly names: readonly [string, ...string[]];
  readonly takesValue?: true;
  readonly isRepeatable?: true;
  /** The option is accepted for scripts written for crmsh, and gives a warning. */
  readonly hasNoEffect?: true;
}

export interface Syntax {
  /** The alternative forms of the arguments. By default they are the parts of `usage`, separated by ` | `. */
  readonly forms?: readonly string[];
  /** Options may stand anywhere among the arguments. */
  readonly options?: readonly OptionSyntax[];
  /** The arguments are passed to another program, which checks them. */
  readonly isDelegated?: true;
}

export interface ParsedArguments {
  readonly words: readonly string[];
  /** The values of each given option, under the first of its `names`. A flag has an empty value. */
  readonly options: ReadonlyMap<string, readonly string[]>;
  readonly warnings: readonly string[];
}

export interface Mistake {
  readonly mistake: string;
}

export const forceOption: OptionSyntax = { names: ['--force', 'force', '-F'] };

/** Declares flags that crmsh has and that have no effect in Pairbeat. */
export const flagsWithoutEffect = (...names: readonly string[]): OptionSyntax[] =>
  names.map((name) => ({ names: [name], hasNoEffect: true }));

/** The flags with which crmsh's `simulate` selects details of its output. */
export const simulationFlags = flagsWithoutEffect(
  'nograph',
  'scores',
  'actions',
  'utilization',
  'v',
  'vv',
  'vvv',
  'vvvv',
);

export const formsOf = (usage: string, { forms }: Syntax = {}): readonly string[] => forms ?? usage.split(' | ');

export function parseArguments(
  usage: string,
  syntax: Syntax = {},
  argv: readonly string[] = [],
): ParsedArguments | Mistake {
  if (syntax.isDelegated) return { words: argv, options: new Map(), warnings: [] };
  const parsed = extractOptions(syntax.options ?? [], argv);
  if ('mistake' in parsed) return parsed;
  const mismatches: Mismatch[] = [];
  for (const form of formsOf(usage, syntax)) {
    const words = match(slotsOf(form), parsed.words, 0, mismatches);
    if (words !== undefined) return { ...parsed, words };
  }
  return { mistake: describeMismatch(parsed.words, mismatches) };
}

function extractOptions(declared: readonly OptionSyntax[], argv: readonly string[]): ParsedArguments | Mistake {
  const words: string[] = [];
  const warnings: string[] = [];
  const options = new Map<string, readonly string[]>();
  const rest = [...argv];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const [, name = word, attachedValue] = /^(--[\w-]+)=(.*)$/s.exec(word) ?? [];
    const option = declared.find(({ names }) => names.includes(name));
    if (option === undefined) {
      words.push(word);
      continue;
    }
    if (!option.takesValue && attachedValue !== undefined) return { mistake: `The option ${name} takes no value` };
    const value = option.takesValue ? (attachedValue ?? rest.shift() ?? '') : '';
    if (option.takesValue && (value === '' || looksLikeOption(value)))
      return { mistake: `The option ${name} needs a value` };
    const earlier = options.get(option.names[0]) ?? [];
    if (!option.isRepeatable && earlier.some((other) => other !== value))
      return { mistake: `The option ${name} can be given only once` };
    options.set(option.names[0], [...earlier, value]);
    if (option.hasNoEffect) warnings.push(`"${name}" is accepted for compatibility with crmsh, but has no effect.`);
  }
  return { words, options, warnings };
}

const looksLikeOption = (word: string): boolean => /^-./.test(word);

/** One position in a form. */
interface Slot {
  readonly keywords: readonly string[];
  readonly placeholder: string | undefined;
  readonly isOptional: boolean;
  readonly repeats: boolean;
}

function slotsOf(form: string): readonly Slot[] {
  const tokens = form.replaceAll(' ...', '...').split(' ');
  return tokens
    .filter((token) => token !== '')
    .map((token) => {
      const optionalPart = /^\[([^[\]]*)\]$/.exec(token)?.[1];
      const text = optionalPart ?? token;
      const alternatives = text.replace(/\.\.\.$/, '').split('|');
      // Two capitals in a row mark a placeholder, so that an option letter such as `-F` is a keyword.
      const placeholder = alternatives.find((alternative) => /[A-Z]{2}/.test(alternative));
      const keywords = alternatives.filter((alternative) => alternative !== placeholder);
      return { keywords, placeholder, isOptional: optionalPart !== undefined, repeats: text.endsWith('...') };
    });
}

const placeholderRules: Readonly<Record<string, { readonly pattern: RegExp; readonly description: string }>> = {
  VALUE: { pattern: /^/, description: 'a value' },
  COUNT: { pattern: /^0*[1-9]\d*$/, description: 'a positive whole number' },
  SECONDS: { pattern: /^(?=.*[1-9])\d+(\.\d+)?$/, description: 'a positive number of seconds' },
  'NAME=VALUE': { pattern: /^[^-=][^=]*=/, description: 'NAME=VALUE' },
};

/** Returns the word as the command is to see it, or `undefined` if the slot does not accept it. */
function accept({ keywords, placeholder }: Slot, word: string): string | undefined {
  const keyword = keywords.find((candidate) => candidate.toLowerCase() === word.toLowerCase());
  if (keyword !== undefined) return keyword;
  const boolean = parseBoolean(word);
  const booleanKeyword = keywords.find((candidate) => boolean !== undefined && parseBoolean(candidate) === boolean);
  if (booleanKeyword !== undefined) return booleanKeyword;
  if (placeholder === undefined) return undefined;
  const rule = placeholderRules[placeholder];
  const isAccepted = rule === undefined ? word !== '' && !looksLikeOption(word) : rule.pattern.test(word);
  return isAccepted ? word : undefined;
}

/** A position at which a form did not match, and the slot that it expected there. No slot means the end of the form. */
interface Mismatch {
  readonly index: number;
  readonly expected: Slot | undefined;
}

/** Matches the words from `index` on, with backtracking. Records each dead end in `mismatches`. */
function match(
  slots: readonly Slot[],
  words: readonly string[],
  index: number,
  mismatches: Mismatch[],
): string[] | undefined {
  const [slot, ...laterSlots] = slots;
  const word = words[index];
  if (slot === undefined) {
    if (word === undefined) return [];
    mismatches.push({ index, expected: undefined });
    return undefined;
  }
  const accepted = word === undefined ? undefined : accept(slot, word);
  if (accepted === undefined) mismatches.push({ index, expected: slot });
  else {
    const nextSlots = slot.repeats ? [{ ...slot, isOptional: true }, ...laterSlots] : laterSlots;
    const rest = match(nextSlots, words, index + 1, mismatches);
    if (rest !== undefined) return [accepted, ...rest];
  }
  return slot.isOptional ? match(laterSlots, words, index, mismatches) : undefined;
}

/** Describes the mismatch that got furthest, because that is the form which the user most likely meant. */
function describeMismatch(words: readonly string[], mismatches: readonly Mismatch[]): string {
  const index = Math.max(...mismatches.map((mismatch) => mismatch.index));
  const expected = mismatches.flatMap((mismatch) => (mismatch.index === index ? (mismatch.expected ?? []) : []));
  const word = words[index];
  if (word === undefined) {
    const missing = describeSlots(expected.filter(({ isOptional }) => !isOptional));
    // Keywords are described in quotation marks, and placeholders as nouns such as "a resource".
    return missing.startsWith('"')
      ? `Expected ${missing}`
      : `${missing.charAt(0).toUpperCase()}${missing.slice(1)} is missing`;
  }
  if (looksLikeOption(word)) return `The option ${word} is unknown, or not allowed here`;
  return expected.length === 0
    ? `Unexpected argument "${word}"`
    : `Expected ${describeSlots(expected)} instead of "${word}"`;
}

function describeSlots(slots: readonly Slot[]): string {
  const descriptions = slots.flatMap(({ keywords, placeholder }) => [
    ...(placeholder === undefined ? [] : [describePlaceholder(placeholder)]),
    ...keywords.map((keyword) => `"${keyword}"`),
  ]);
  return [...new Set(descriptions)].join(' or ');
}

/** Turns `RESOURCE[:OPERATION]` into "a resource". */
function describePlaceholder(placeholder: string): string {
  const noun = placeholder.replace(/\[.*\]|"/g, '').toLowerCase();
  return placeholderRules[placeholder]?.description ?? `${/^[aeiou]/.test(noun) ? 'an' : 'a'} ${noun}`;
}
