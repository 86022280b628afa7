/**
 * Compiles the regular expressions that users write: `rsc-pattern`, the `target-pattern` of a fencing level, and
 * `crm_attribute --pattern`. Pacemaker defines them as POSIX extended expressions, whose brackets differ from
 * JavaScript's: they may contain classes such as `[:digit:]`, and a `]` at their start is an ordinary character.
 */
import { linearMatcher } from './linear-pattern.ts';

/** The members of each class in the C locale, as they are written inside JavaScript's brackets. */
const characterClasses: ReadonlyMap<string, string> = new Map([
  ['alnum', 'A-Za-z0-9'],
  ['alpha', 'A-Za-z'],
  ['blank', ' \\t'],
  ['cntrl', '\\x00-\\x1f\\x7f'],
  ['digit', '0-9'],
  ['graph', '!-~'],
  ['lower', 'a-z'],
  ['print', ' -~'],
  ['punct', '!-/:-@\\[-`{-~'],
  ['space', ' \\t-\\r'],
  ['upper', 'A-Z'],
  ['xdigit', '0-9A-Fa-f'],
]);

/** An escaped character, or a whole bracket expression with its `^` and its members. */
const escapeOrBrackets =
  /\\.|\[(\^?)(\]?(?:\[:[a-z]*:\]|\[\..\.\]|\[=.=\]|(?!\[:[a-z]*:\]|\[\..\.\]|\[=.=\])[^\]])*)\]/gs;

/**
 * The members that need translation: a class, one character written as `[.c.]` or `[=c=]`, or a bracket. An escape such
 * as `\d` is matched so that it stays as it is, because earlier releases gave it JavaScript's meaning.
 */
const specialMember = /\[:([a-z]*):\]|\[[.=](.)[.=]\]|\\.|[[\]]/gs;

/** The word boundaries of the GNU C library, which Pacemaker's users on Linux can rely on. */
const wordBoundaries: Readonly<Record<string, string>> = { '\\<': '\\b(?=\\w)', '\\>': '\\b(?<=\\w)' };

export interface Pattern {
  readonly test: (text: string) => boolean;
  /** False if a test may take exponential time. New input with such a pattern is refused. */
  readonly isBounded: boolean;
}

/** Returns the expression, or undefined if it is invalid. `flags` are those of `RegExp`. */
export function compilePosixPattern(pattern: string, flags = ''): Pattern | undefined {
  let hasUnknownClass = false;
  const translateMember = (member: string, className?: string, character?: string): string => {
    if (character !== undefined) return /\w/.test(character) ? character : `\\${character}`;
    if (className === undefined) return member.length === 1 ? `\\${member}` : member;
    hasUnknownClass ||= !characterClasses.has(className);
    return characterClasses.get(className) ?? '';
  };
  const source = pattern.replace(escapeOrBrackets, (text: string, negation?: string, members?: string) =>
    members === undefined
      ? (wordBoundaries[text] ?? text)
      : `[${negation}${members.replace(specialMember, translateMember)}]`,
  );
  if (hasUnknownClass) return undefined;
  try {
    return patternOf(new RegExp(source, flags));
  } catch {
    return undefined;
  }
}

function patternOf(expression: RegExp): Pattern {
  const { source } = expression;
  // JavaScript's engine is much faster, and has little to try if there are few choices and no group is repeated.
  const choices = source.match(/[*+{|]|(?<!\()\?|\\\(\?/g) ?? [];
  const isSimple = choices.length <= 3 && !/\)[*+{]/.test(source);
  const linear = isSimple ? undefined : linearMatcher(expression);
  return { test: linear ?? ((text) => expression.test(text)), isBounded: isSimple || linear !== undefined };
}
