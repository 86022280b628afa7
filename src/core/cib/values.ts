/**
 * Parses the values in a CIB as Pacemaker does: scores, booleans, integers, durations, roles and version numbers.
 *
 * The model keeps all values as strings, and the scheduler, validation and the commands parse them here. Each parser
 * returns undefined for a value that Pacemaker would not accept, and the caller chooses the default.
 */
import { parseMilliseconds, splitDuration, unitMsByPrefix } from '../base/duration.ts';

/** The highest score, which is written `INFINITY`. */
export const infinity = 1_000_000;

/**
 * Parses `100`, `-5`, `+3`, `INFINITY` or `-INFINITY`, ignoring case. As in Pacemaker, text after the digits is
 * ignored, and the result is clamped to plus and minus `infinity`.
 */
export function parseScore(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  const match = /^\s*([+-]?)(?:(infinity)$|(\d+))/i.exec(text);
  if (match === null) return undefined;
  const size = match[2] === undefined ? Math.min(Number(match[3]), infinity) : infinity;
  return match[1] === '-' ? 0 - size : size;
}

/** Adds two scores. -INFINITY overrides everything, INFINITY overrides any finite score, and other sums are clamped. */
export function addScores(left: number, right: number): number {
  if (left <= -infinity || right <= -infinity) return -infinity;
  if (left >= infinity || right >= infinity) return infinity;
  return Math.max(-infinity, Math.min(infinity, left + right));
}

export function printScore(score: number): string {
  if (score >= infinity) return 'INFINITY';
  return score <= -infinity ? '-INFINITY' : String(score);
}

const trueValues = new Set(['true', 'on', 'yes', 'y', '1']);
const falseValues = new Set(['false', 'off', 'no', 'n', '0']);

/** Parses Pacemaker's spellings of true and false, ignoring case. */
export function parseBoolean(text: string | undefined): boolean | undefined {
  const lowerCase = text?.toLowerCase();
  if (lowerCase === undefined) return undefined;
  if (trueValues.has(lowerCase)) return true;
  return falseValues.has(lowerCase) ? false : undefined;
}

/** Parses a whole number with an optional sign. Unlike in a score, no text may follow it. */
export function parseInteger(text: string | undefined): number | undefined {
  if (text === undefined || !/^\s*[+-]?\d+\s*$/.test(text)) return undefined;
  const value = Number(text);
  return Number.isSafeInteger(value) ? value : undefined;
}

/**
 * Parses a duration into whole milliseconds. It is a number with the unit `us`, `ms`, `s` (the default), `min` or `h`,
 * or an ISO 8601 duration such as `PT30S`. A fraction in the number is ignored.
 */
export function parseDurationMs(text: string | undefined): number | undefined {
  if (text === undefined) return undefined;
  let cached = durations.get(text);
  if (cached === undefined) {
    if (durations.size >= durationsMax) durations.clear();
    cached = { ms: readDurationMs(text) };
    durations.set(text, cached);
  }
  return cached.ms;
}

/** A cache, because a configuration repeats the same few durations thousands of times. */
const durations = new Map<string, { readonly ms: number | undefined }>();
const durationsMax = 500;

function readDurationMs(text: string): number | undefined {
  const trimmed = text.trim();
  if (/^p/i.test(trimmed)) return parseMilliseconds(trimmed.replace(/([THM]\d+)\.\d*S$/i, '$1S'));
  const { digits, unit } = splitDuration(trimmed);
  const value = Math.trunc(Number.parseInt(digits, 10) * (unitMsByPrefix(unit.trimStart()) ?? Number.NaN));
  return Number.isSafeInteger(value) ? value : undefined;
}

/** Returns whether two operations have the same interval, however it is spelled. */
export const isSameInterval = (first = '0', second = '0'): boolean =>
  (parseDurationMs(first) ?? first) === (parseDurationMs(second) ?? second);

/** The roles of a resource, by their names in Pacemaker 2.1 and 3.0. */
export type Role = 'Stopped' | 'Started' | 'Unpromoted' | 'Promoted';

const roles: Readonly<Record<string, Role>> = {
  stopped: 'Stopped',
  started: 'Started',
  unpromoted: 'Unpromoted',
  slave: 'Unpromoted',
  promoted: 'Promoted',
  master: 'Promoted',
};

/** Parses a role, ignoring case. `Master` and `Slave` are the old names of `Promoted` and `Unpromoted`. */
export function parseRole(text: string | undefined): Role | undefined {
  const lowerCase = text?.toLowerCase() ?? '';
  return Object.hasOwn(roles, lowerCase) ? roles[lowerCase] : undefined;
}

/**
 * Compares dotted version numbers part by part. A missing part counts as 0.
 * @returns a negative number, zero or a positive number, as `sort` expects.
 */
export function compareVersions(left: string, right: string): number {
  const lefts = left.split('.');
  const rights = right.split('.');
  for (let part = 0; part < Math.max(lefts.length, rights.length); part += 1) {
    const difference = leadingNumber(lefts[part]) - leadingNumber(rights[part]);
    if (difference !== 0) return difference;
  }
  return 0;
}

function leadingNumber(text: string | undefined): number {
  return Number(/^\d+/.exec(text ?? '')?.[0] ?? 0);
}
