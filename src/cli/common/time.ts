/**
 * Parses and formats the times of `pairbeat timeline` and `pairbeat replay`, in the local time zone. A time is written
 * as `14:30`, as `2026-11-25 14:30:05`, or as an age such as `10m`.
 */

import { parseMilliseconds } from '../../core/base/duration.ts';
import { failure, type Result, success } from '../../core/base/result.ts';

/**
 * Returns the time in seconds since 1970. A time of day means its most recent occurrence. Problem code: `when-unclear`.
 */
export function parseTime(text: string, nowSeconds: number): Result<number> {
  const age = text.trim().replace(/\sago$/, '');
  // A number without a unit could also be an hour or a year.
  const ageMs = /[a-z]/i.test(age) ? parseMilliseconds(age) : undefined;
  if (ageMs !== undefined) return success(nowSeconds - ageMs / 1000);
  const time = /^(\d{1,2}):(\d{2})(?::(\d{2}(?:\.\d+)?))?$/.exec(text.trim());
  if (time !== null) {
    const day = new Date(nowSeconds * 1000);
    day.setHours(Number(time[1]), Number(time[2]), 0, 0);
    const seconds = day.getTime() / 1000 + Number(time[3] ?? 0);
    if (Number(time[1]) > 23 || Number(time[2]) > 59 || Number(time[3] ?? 0) >= 60)
      return failure('when-unclear', { text });
    return success(seconds > nowSeconds ? seconds - 86_400 : seconds);
  }
  const dated = /^\d{4}-\d{2}-\d{2}([T ]\d{2}:\d{2}(:\d{2}(\.\d+)?)?(Z|[+-]\d{2}:?\d{2})?)?$/.exec(text.trim());
  if (dated !== null && !isCalendarDate(text.trim().slice(0, 10))) return failure('when-unclear', { text });
  const parsed =
    dated === null ? Number.NaN : Date.parse(dated[1] === undefined ? `${text.trim()}T00:00` : text.trim());
  return Number.isNaN(parsed) ? failure('when-unclear', { text }) : success(parsed / 1000);
}

/** Formats seconds since 1970 as local time: `2026-11-25 14:30:05.123`. */
export function formatTime(seconds: number, digits: 0 | 3 = 3): string {
  const at = new Date(Math.round(seconds * 1000));
  const two = (value: number): string => String(value).padStart(2, '0');
  const day = `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}`;
  const time = `${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
  return `${day} ${time}${digits === 0 ? '' : `.${String(at.getMilliseconds()).padStart(3, '0')}`}`;
}

/** `Date.parse` would take 2026-02-31 for a day in March. */
function isCalendarDate(date: string): boolean {
  const milliseconds = Date.parse(date);
  return !Number.isNaN(milliseconds) && new Date(milliseconds).toISOString().startsWith(date);
}
