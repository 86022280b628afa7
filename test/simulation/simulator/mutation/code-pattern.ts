/**
 * Finds and replaces a piece of code by its tokens, so that a hand-written mutant survives edits that do not change the
 * code's meaning.
 *
 * White space, comments, trailing commas and the kind of quotes are ignored. A name in the pattern that the file no
 * longer contains is taken to have been renamed: it matches any one other name, and the replacement gets that name too.
 */
import { parse } from '@babel/parser';

interface Token {
  readonly text: string;
  readonly start: number;
  readonly end: number;
}

/** Maps each name of a pattern that was renamed to its present name. */
type Renames = ReadonlyMap<string, string>;

const tokenPattern = /'(?:[^'\\\n]|\\.)*'|"(?:[^"\\\n]|\\.)*"|[\w$]+|\S/g;
const isName = (text: string): boolean => /^[A-Za-z_$]/.test(text);

function tokenize(code: string): Token[] {
  const tokens = [...code.matchAll(tokenPattern)].map(({ 0: text, index }) => ({
    text: text.replace(/^"(.*)"$/, "'$1'"),
    start: index,
    end: index + text.length,
  }));
  const isTrailingComma = ({ text }: Token, at: number): boolean =>
    text === ',' && /^[)\]}]$/.test(tokens[at + 1]?.text ?? '');
  return tokens.filter((token, at) => !isTrailingComma(token, at));
}

/** Returns the tokens of a piece of code as text. */
export const tokensOf = (code: string): string[] => tokenize(code).map(({ text }) => text);

const parseModule = (source: string) => parse(source, { sourceType: 'module', plugins: ['typescript'] });

/** Replaces each comment with spaces, so that positions stay the same. */
function blankComments(source: string): string {
  let code = source;
  for (const { start = 0, end = 0 } of parseModule(source).comments ?? [])
    code = code.slice(0, start) + ' '.repeat(end - start) + code.slice(end);
  return code;
}

/** Compares a pattern with as many tokens. Only a name that is not in `presentNames` may differ. */
export function matchTokens(
  pattern: readonly string[],
  tokens: readonly string[],
  presentNames: ReadonlySet<string>,
): Renames | undefined {
  if (tokens.length !== pattern.length) return undefined;
  const renames = new Map<string, string>();
  for (const [at, wanted] of pattern.entries()) {
    const found = tokens[at]!;
    if (found === (renames.get(wanted) ?? wanted)) continue;
    const wasRenamed = isName(wanted) && !presentNames.has(wanted) && !renames.has(wanted);
    const isUnused = isName(found) && !pattern.includes(found) && ![...renames.values()].includes(found);
    if (!wasRenamed || !isUnused) return undefined;
    renames.set(wanted, found);
  }
  return renames;
}

/** Returns `source` with the one occurrence of `find` replaced. Throws unless there is exactly one and the result parses. */
export function replaceCode(source: string, find: string, replace: string): string {
  const tokens = tokenize(blankComments(source));
  const texts = tokens.map(({ text }) => text);
  const presentNames = new Set(texts);
  // A pattern may end with the comma of a list item, which the formatter drops when the list fits on one line.
  const endsWithComma = find.trimEnd().endsWith(',');
  const pattern = tokensOf(endsWithComma ? find.trimEnd().slice(0, -1) : find);
  const matches = tokens.flatMap((first, at) => {
    const renames = matchTokens(pattern, texts.slice(at, at + pattern.length), presentNames);
    if (renames === undefined) return [];
    const { end } = tokens[at + pattern.length - 1]!;
    const comma = endsWithComma ? /^\s*(?:,|(?=[)\]}]))/.exec(source.slice(end))?.[0] : '';
    return comma === undefined ? [] : [{ start: first.start, end: end + comma.length, renames }];
  });
  const [match] = matches;
  if (match === undefined || matches.length > 1) throw new Error(`the code occurs ${matches.length} times`);
  const replacement = replace.replace(tokenPattern, (token) => match.renames.get(token) ?? token);
  const changed = source.slice(0, match.start) + replacement + source.slice(match.end);
  parseModule(changed);
  return changed;
}
