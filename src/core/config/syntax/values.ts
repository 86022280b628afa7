/**
 * Parses the values in ha.cf and pairbeat.conf: times, booleans, integers and IPv4 addresses. The syntax is what
 * Heartbeat 3.0.6 was observed to accept (`test/unit/core/config/heartbeat-verdicts.json`). Where Heartbeat accepts a
 * malformed value, such as `10x` for 10, it is read the same way and marked `isIrregular`, so that the caller can warn.
 */
import { splitDuration, unitMsByPrefix } from '../../base/duration.ts';

export type Reading<Value> =
  | { readonly ok: true; readonly value: Value; readonly isIrregular: boolean }
  | { readonly ok: false; readonly reason: 'syntax' | 'range' };

/** The longest delay that a 31-bit timer can count, about 24 days. */
export const maxTimeMs = 2_147_483_647;

/**
 * Parses a time: seconds without a unit, or a number followed by a unit that begins with `ms` or `us` in any case. The
 * result is rounded to milliseconds, halves up. `1s`, `2min`, `1e1`, signs and hexadecimal numbers are invalid.
 */
export function readTime(text: string): Reading<number> {
  const { digits, unit } = splitDuration(text);
  const factor = /^($|ms|us)/.test(unit) ? unitMsByPrefix(unit) : undefined;
  if (digits === '' || factor === undefined) return { ok: false, reason: 'syntax' };
  // A second dot ends the number, as in C's atof.
  const number = /^(\d*)(?:\.(\d*))?/.exec(digits)!;
  const amount = Number(`${number[1] || '0'}.${number[2] || '0'}`);
  const milliseconds = Math.floor(amount * factor + 0.5);
  if (!(milliseconds <= maxTimeMs)) return { ok: false, reason: 'range' };
  const wellFormed = /^\d+(\.\d+)?$/.test(digits) && ['', 'ms', 'msec', 'us', 'usec'].includes(unit);
  return { ok: true, value: milliseconds, isIrregular: !wellFormed };
}

/** Returns a time in the syntax of ha.cf: whole seconds if possible, and otherwise milliseconds. */
export function printTime(milliseconds: number): string {
  return milliseconds % 1000 === 0 ? String(milliseconds / 1000) : `${milliseconds}ms`;
}

const trueWords = ['true', 'on', 'yes', 'y', '1'];
const falseWords = ['false', 'off', 'no', 'n', '0'];
export const booleanWords: readonly string[] = ['on', 'off', 'yes', 'no', 'true', 'false', 'y', 'n', '1', '0'];

export function readBoolean(text: string): boolean | undefined {
  const word = text.toLowerCase();
  if (trueWords.includes(word)) return true;
  return falseWords.includes(word) ? false : undefined;
}

/**
 * Parses an integer as Heartbeat does: the leading digits count, the rest is ignored, and a text without digits is 0.
 * Such a value is marked `isIrregular`. The range decides whether 0 is acceptable.
 */
export function readInteger(text: string, minimum: number, maximum: number): Reading<number> {
  const value = Number(/^[+-]?\d{1,15}/.exec(text)?.[0] ?? '0');
  if (value < minimum || value > maximum) return { ok: false, reason: 'range' };
  return { ok: true, value, isIrregular: !/^\d+$/.test(text) };
}

/** Returns true for four decimal numbers up to 255, separated by dots. */
export function isIPv4Address(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) <= 255);
}

/**
 * Returns true for an abbreviated address that the C library accepts: `10` is 0.0.0.10, `192.16` is 192.0.0.16, and a
 * part with a leading zero is octal. Heartbeat starts with such an address, but not with a hexadecimal one.
 */
export function isAbbreviatedIPv4(text: string): boolean {
  const parts = text.split('.');
  if (isIPv4Address(text) || parts.length > 4) return false;
  const numbers = parts.map((part) => {
    if (/^0[0-7]{0,11}$/.test(part)) return Number.parseInt(part, 8);
    return /^[1-9]\d{0,9}$/.test(part) ? Number(part) : Number.NaN;
  });
  const last = numbers.pop() ?? Number.NaN;
  return last < 256 ** (5 - parts.length) && numbers.every((number) => number <= 255);
}

/** Returns true for an address from 224.0.0.0 to 239.255.255.255. */
export function isMulticastIPv4Address(text: string): boolean {
  const first = Number(text.split('.')[0]);
  return isIPv4Address(text) && first >= 224 && first <= 239;
}
