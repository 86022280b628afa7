/**
 * Implements the search of `pairbeat explain`: finds the catalogue entry for a problem code, a log line or some
 * keywords. Log lines omit the advice and JSON output has only the code, so this is how a user gets the full text.
 *
 * An entry has the templates `what`, `meaning` and `advice`, in which `{name}` is a placeholder and `[...]` is omitted
 * if its placeholder has no value. Findings, the messages about configuration files, are searched too.
 */
import { promotedSuffix } from '../core/config/crm-configuration.ts';
import { type FindingCode, findingCodes, findingText } from '../core/config/messages/finding-texts.ts';
import { catalogue, type Description, describe, templateOf } from '../messages/catalogue.ts';
import { withoutRepeatedName } from '../messages/resource-names.ts';

export interface Explanation extends Description {
  readonly code: string;
}

type Fields = Readonly<Record<string, string>>;

/** The input is truncated to this length, which is twice the length of the longest log line. */
const queryLengthMax = 4000;

/**
 * Returns the one entry that matches a code or a log line. If there is none, returns all entries that contain every
 * word of `text`.
 */
export function explain(text: string): readonly Explanation[] {
  const query = text.slice(0, queryLengthMax).replace(/\s+/g, ' ').trim();
  if (query === '') return [];
  const exact =
    explainCode(query, {}) ?? explainLine(query.replace(/^.*?\b(?:CRIT|ERROR|WARN|notice|info|debug): /, ''));
  return exact === undefined ? searchByKeywords(query.toLowerCase().split(' ')) : [exact];
}

/** Returns the entry for `code` with the `known` fields filled in. Other placeholders stay in braces. */
function explainCode(code: string, known: Fields): Explanation | undefined {
  const entry = templateOf(code);
  if (entry !== undefined) {
    const { what, meaning = '', advice = '' } = entry;
    const braces = [...`${what} ${meaning} ${advice}`.matchAll(/\{(\w+)\}/g)].map(([whole, name = '']) => [
      name,
      whole,
    ]);
    return { code, ...describe({ code, fields: { ...Object.fromEntries(braces), ...known } }) };
  }
  return isFindingCode(code) ? explainFinding(code) : undefined;
}

const isFindingCode = (code: string): code is FindingCode => (findingCodes as readonly string[]).includes(code);

function explainFinding(code: FindingCode): Explanation {
  const braces = new Proxy({}, { get: (_target, name) => (typeof name === 'string' ? `{${name}}` : undefined) });
  const { problem, advice } = findingText(code);
  return { code, what: problem(braces), meaning: '', advice: advice?.(braces) ?? '' };
}

/**
 * A template must share at least this many literal characters with a line to match it. Shorter matches are ambiguous.
 */
const matchLengthMin = 10;

/** Returns the entry whose template matches the most literal characters of `line`. */
function explainLine(line: string): Explanation | undefined {
  let best: { readonly code: string; readonly fields: Fields; readonly score: number } | undefined;
  const templates = Object.values(catalogue)
    .flatMap((area) => Object.entries(area))
    .flatMap(([code, { what, whatOfRole, meaning = '' }]) => {
      // These are the forms that resource-names.ts and `whatOfRole` give the first sentence in crm mode.
      const forms = new Set([what, withoutRepeatedName(what, { resource: '', group: '' }), whatOfRole ?? what]);
      return [...forms].map((form) => ({ code, what: form, meaning, isRole: form === whatOfRole }));
    });
  for (const { code, what, meaning, isRole } of templates) {
    // A log line has both the event and its meaning, but a user may paste only the first sentence.
    const match = matchBest(`${line} `, `${what} ${meaning} `) ?? matchBest(`${line} `, `${what} `);
    if (match !== undefined && match.score >= matchLengthMin && match.score > (best?.score ?? 0))
      best = {
        code,
        ...match,
        ...(isRole ? { fields: { ...match.fields, group: `${match.fields['group']}${promotedSuffix}` } } : {}),
      };
  }
  return best === undefined ? undefined : explainCode(best.code, best.fields);
}

/** Tries the template with and without each optional part. The fields of a part that the line lacks are empty. */
function matchBest(line: string, template: string): ReturnType<typeof matchLine> {
  const [whole, part = ''] = /\[([^[\]]*)\]/.exec(template) ?? [];
  if (whole === undefined) return matchLine(line, template);
  const [present, absent] = [part, ''].map((text) =>
    matchBest(
      line,
      template.replace(whole, () => text),
    ),
  );
  if (absent === undefined || (present?.score ?? 0) > absent.score) return present;
  const empty = [...part.matchAll(/\{(\w+)\}/g)].map(([, name]) => [name, '']);
  return { ...absent, fields: { ...Object.fromEntries(empty), ...absent.fields } };
}

/**
 * Matches `line` against a template without optional parts, and returns the field values and the number of literal characters that matched.
 *
 * Each literal part is matched at its first occurrence after the previous part, so the time is linear in the length of
 * the line. A field next to another field cannot be separated from it, and stays unknown.
 */
function matchLine(line: string, template: string): { fields: Fields; score: number } | undefined {
  const fields: Record<string, string> = {};
  let at = 0;
  let score = 0;
  let before: readonly string[] = [];
  const parts = template.match(/\{\w+\}|[^{]+/g) ?? [];
  for (const [index, part] of parts.entries()) {
    if (part.startsWith('{')) {
      before = [...before, part];
      continue;
    }
    // The last field may have several words or sentences.
    const isEnd = index === parts.length - 1 && line.endsWith(part);
    const found = line.indexOf(part, isEnd ? Math.max(at, line.length - part.length) : at);
    if (found < 0) return undefined;
    const [only = ''] = before;
    if (before.length === 1) fields[only.slice(1, -1)] = line.slice(at, found);
    at = found + part.length;
    score += part.length;
    before = [];
  }
  return { fields, score };
}

function searchByKeywords(keywords: readonly string[]): readonly Explanation[] {
  const codes = [...Object.values(catalogue).flatMap((area) => Object.keys(area)), ...findingCodes];
  return codes
    .map((code) => explainCode(code, {})!)
    .filter(({ code, what, meaning, advice }) => {
      const text = `${code} ${what} ${meaning} ${advice}`.toLowerCase();
      return keywords.every((word) => text.includes(word));
    });
}
