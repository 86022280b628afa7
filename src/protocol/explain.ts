/**
 * What a code or a line of the log means, and what to do about it: `pairbeat explain`. The log has no room for advice, and
 * whoever reads a code in JSON has seen no words at all.
 */
import { type FindingCode, findingCodes, findingText } from '../core/config/messages/finding-texts.ts';
import { catalogue, type Description, describe, wordsOf } from '../messages/catalogue.ts';

export interface Explanation extends Description {
  readonly code: string;
}

type Fields = Readonly<Record<string, string>>;

/** A line of the log has up to 2,000. */
const askedCharacters = 4000;

/** One for a code or a line of the log; all that contain these words otherwise. */
export function explain(text: string): readonly Explanation[] {
  const asked = text.slice(0, askedCharacters).replace(/\s+/g, ' ').trim();
  if (asked === '') return [];
  const one = byCode(asked, {}) ?? byLine(asked.replace(/^.*?\b(?:CRIT|ERROR|WARN|notice|info|debug): /, ''));
  return one === undefined ? withWords(asked.toLowerCase().split(' ')) : [one];
}

/** Fields that are not known stay in braces. */
function byCode(code: string, known: Fields): Explanation | undefined {
  const words = wordsOf(code);
  if (words !== undefined) {
    const { what, meaning = '', advice = '' } = words;
    const template = `${what} ${meaning} ${advice}`;
    const isFilled = Object.keys(known).length > 0;
    const shown = isFilled ? template.replace(/\[[^[\]]*\]/g, '') : template;
    const braces = [...shown.matchAll(/\{(\w+)\}/g)].map(([whole, name = '']) => [name, whole]);
    return { code, ...describe({ code, fields: { ...Object.fromEntries(braces), ...known } }) };
  }
  return isFindingCode(code) ? findingOf(code) : undefined;
}

const isFindingCode = (code: string): code is FindingCode => (findingCodes as readonly string[]).includes(code);

function findingOf(code: FindingCode): Explanation {
  const braces = new Proxy({}, { get: (_target, name) => (typeof name === 'string' ? `{${name}}` : undefined) });
  const { problem, advice } = findingText(code);
  return { code, what: problem(braces), meaning: '', advice: advice?.(braces) ?? '' };
}

/** Shorter than this, what stands between the fields is in too many lines. */
const tellingCharacters = 10;

/** The problem of whose words the line has most. */
function byLine(line: string): Explanation | undefined {
  let best: { readonly code: string; readonly fields: Fields; readonly score: number } | undefined;
  for (const [code, { what, meaning = '' }] of Object.values(catalogue).flatMap((words) => Object.entries(words))) {
    // The log has both; who types a line from the terminal may leave out the second.
    const match = matchLine(`${line} `, `${what} ${meaning} `) ?? matchLine(`${line} `, `${what} `);
    if (match !== undefined && match.score >= tellingCharacters && match.score > (best?.score ?? 0))
      best = { code, ...match };
  }
  return best === undefined ? undefined : byCode(best.code, best.fields);
}

/**
 * The words between the fields in their order, each at its first place behind the one before: a line of any length is read once.
 * What stands in square brackets may be missing, so a field beside it is not told apart from it, and stays unknown.
 */
function matchLine(line: string, template: string): { fields: Fields; score: number } | undefined {
  const fields: Record<string, string> = {};
  let at = 0;
  let score = 0;
  let before: readonly string[] = [];
  for (const part of template.match(/\[[^[\]]*\]|\{\w+\}|[^[{]+/g) ?? []) {
    if (/^[[{]/.test(part)) {
      before = [...before, part];
      continue;
    }
    const found = line.indexOf(part, at);
    if (found < 0) return undefined;
    const [only = ''] = before;
    if (before.length === 1 && only.startsWith('{')) fields[only.slice(1, -1)] = line.slice(at, found);
    at = found + part.length;
    score += part.length;
    before = [];
  }
  return { fields, score };
}

function withWords(words: readonly string[]): readonly Explanation[] {
  const codes = [...Object.values(catalogue).flatMap((area) => Object.keys(area)), ...findingCodes];
  return codes
    .map((code) => byCode(code, {})!)
    .filter(({ code, what, meaning, advice }) => {
      const text = `${code} ${what} ${meaning} ${advice}`.toLowerCase();
      return words.every((word) => text.includes(word));
    });
}
