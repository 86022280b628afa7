/**
 * Reads durations: a number with a unit, or ISO 8601. Commands and Pairbeat's own options use `parseMilliseconds`. The
 * CIB (cib/values.ts) and ha.cf (config/syntax/values.ts) apply the rules of Pacemaker and Heartbeat to the same parts,
 * because a stored value must keep its meaning.
 */

const dayMs = 86_400_000;

/** `prefix` is all that Pacemaker and Heartbeat read of a unit. The first match counts. */
const units: readonly { readonly ms: number; readonly spellings: RegExp; readonly prefix?: string }[] = [
  { ms: 0.001, spellings: /^(us|usecs?)$/, prefix: 'us' },
  { ms: 1, spellings: /^(ms|msecs?|milliseconds?)$/, prefix: 'ms' },
  { ms: 1000, spellings: /^(|s|secs?|seconds?)$/, prefix: 's' },
  { ms: 60_000, spellings: /^(m|mins?|minutes?)$/, prefix: 'm' },
  { ms: 3_600_000, spellings: /^(h|hrs?|hours?)$/, prefix: 'h' },
  { ms: dayMs, spellings: /^(d|days?)$/ },
];

/** Splits a text after its leading digits and dots. The unit is in lower case, and keeps a space before it. */
export function splitDuration(text: string): { readonly digits: string; readonly unit: string } {
  const digits = /^[\d.]*/.exec(text)?.[0] ?? '';
  return { digits, unit: text.slice(digits.length).toLowerCase() };
}

/** Returns the length of a unit by its first letters, so `month` is a minute. No unit means seconds. */
export const unitMsByPrefix = (unit: string): number | undefined =>
  unit === '' ? 1000 : units.find(({ prefix }) => prefix !== undefined && unit.startsWith(prefix))?.ms;

/** Parses a number of seconds, a number with a correctly spelled unit, or an ISO 8601 duration. Fractions count. */
export function parseMilliseconds(text: string): number | undefined {
  const { digits, unit } = splitDuration(text.trim());
  if (digits === '') return parseIsoMilliseconds(unit);
  const unitMs = units.find(({ spellings }) => spellings.test(unit.trimStart()))?.ms;
  return unitMs === undefined || !/^\d+(\.\d+)?$/.test(digits) ? undefined : Math.round(Number(digits) * unitMs);
}

export interface IsoDuration {
  readonly years: number;
  readonly months: number;
  readonly days: number;
  readonly seconds: number;
}

const isoFields = (letters: string): string => [...letters].map((letter) => `(?:(-?\\d+)${letter})?`).join('');
const isoPattern = new RegExp(`^P${isoFields('YMWD')}(?:T${isoFields('HM')}(?:(-?\\d+(?:\\.\\d*)?)S)?)?$`);

/** Parses an ISO 8601 duration for calendar arithmetic, where a field may be negative. */
export function parseIsoDuration(text: string): IsoDuration | undefined {
  const match = isoPattern.exec(text);
  if (match === null || !/\d/.test(text)) return undefined;
  const at = (index: number): number => Number(match[index] ?? 0);
  return { years: at(1), months: at(2), days: at(3) * 7 + at(4), seconds: at(5) * 3600 + at(6) * 60 + at(7) };
}

/** A year counts as 365 days and a month as 30, because a length of time has no start date. */
function parseIsoMilliseconds(text: string): number | undefined {
  const duration = /-|t$/i.test(text) ? undefined : parseIsoDuration(text.toUpperCase());
  if (duration === undefined) return undefined;
  const { years, months, days, seconds } = duration;
  const ms = (years * 365 + months * 30 + days) * dayMs + Math.round(seconds * 1000);
  return Number.isSafeInteger(ms) ? ms : undefined;
}
