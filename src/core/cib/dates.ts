/**
 * Parses ISO 8601 dates and does the calendar arithmetic for date expressions in CIB rules (`rules.ts`). Times are
 * seconds since 1970. The calendar functions work in UTC, so a caller adds the offset of its time zone first.
 */

/** Returns by how many seconds local time is ahead of UTC at the time `atS`. */
export type UtcOffset = (atS: number) => number;

export const inUtc: UtcOffset = () => 0;

/** Returns the time at which the local clock shows `localS`. The offset is looked up twice, as it depends on the result. */
export const fromLocalS = (localS: number, utcOffsetS: UtcOffset): number =>
  localS - utcOffsetS(localS - utcOffsetS(localS));

const dayS = 86_400;

const dateForms: readonly { readonly pattern: RegExp; readonly dayOf: (parts: readonly number[]) => number }[] = [
  // 2005-020: the 20th day of the year.
  { pattern: /^(\d{4})-?(\d{3})$/, dayOf: ([year, day]) => dayNumber(year!, 1, 1) + day! - 1 },
  { pattern: /^(\d{4})-?W(\d{2})(?:-?(\d))?$/, dayOf: ([year, week, day]) => weekDay(year!, week!, day || 1) },
  { pattern: /^(\d{4})(\d{2})(\d{2})$/, dayOf: ([year, month, day]) => dayNumber(year!, month!, day!) },
  {
    pattern: /^(\d{4})(?:-(\d{1,2}))?(?:-(\d{1,2}))?$/,
    dayOf: ([year, month, day]) => dayNumber(year!, month || 1, day || 1),
  },
];

/**
 * Returns seconds since 1970 for a date such as `2026-12-21`, `2005-020`, `2026-W01-1 10:30:00Z`,
 * `20261221T103000+01:00` or `@1700000000`. A date without a zone is in local time.
 */
export function parseDateS(text: string | undefined, utcOffsetS = inUtc): number | undefined {
  const trimmed = text?.trim() ?? '';
  if (/^@?\d{9,11}$/.test(trimmed)) return Number(trimmed.replace('@', ''));
  const match =
    /^([\dW-]+?)(?:[T ]+(\d{2})(?::?(\d{2}))?(?::?(\d{2}))?(?:\.\d+)?\s*(Z|[+-]\d{2}:?(?:\d{2})?)?)?$/i.exec(trimmed);
  if (match === null) return undefined;
  const date = match[1]!.toUpperCase();
  for (const { pattern, dayOf } of dateForms) {
    const parts = pattern
      .exec(date)
      ?.slice(1)
      .map((part) => Number(part ?? 0));
    if (parts === undefined) continue;
    const time = Number(match[2] ?? 0) * 3600 + Number(match[3] ?? 0) * 60 + Number(match[4] ?? 0);
    const localS = dayOf(parts) * dayS + time;
    return match[5] === undefined ? fromLocalS(localS, utcOffsetS) : localS - zoneS(match[5]);
  }
  return undefined;
}

function zoneS(zone: string): number {
  const match = /^([+-])(\d{2}):?(\d{2})?$/.exec(zone);
  if (match === null) return 0;
  const size = Number(match[2]) * 3600 + Number(match[3] ?? 0) * 60;
  return match[1] === '-' ? -size : size;
}

/**
 * Returns days since 1970. The formula starts each year in March, so that the leap day comes last. `month` may exceed
 * 12.
 */
function dayNumber(year: number, month: number, day: number): number {
  const months = year * 12 + month - 3;
  const whole = Math.floor(months / 12);
  const leapDays = Math.floor(whole / 4) - Math.floor(whole / 100) + Math.floor(whole / 400);
  // The days before this month, counted from March. 719,469 then moves day 0 to 1 January 1970.
  const before = Math.floor((153 * (months - whole * 12) + 2) / 5);
  return whole * 365 + leapDays + before + day - 719_469;
}

function calendarOf(day: number): { readonly year: number; readonly month: number; readonly monthday: number } {
  let year = 1970 + Math.floor(day / 365.2425);
  if (dayNumber(year + 1, 1, 1) <= day) year += 1;
  if (dayNumber(year, 1, 1) > day) year -= 1;
  let month = 12;
  while (dayNumber(year, month, 1) > day) month -= 1;
  return { year, month, monthday: day - dayNumber(year, month, 1) + 1 };
}

/** Returns the day number of an ISO week date. Monday is day 1, and week 1 contains the year's first Thursday. */
function weekDay(year: number, week: number, day: number): number {
  return firstMonday(year) + (week - 1) * 7 + day - 1;
}

function firstMonday(year: number): number {
  const fourth = dayNumber(year, 1, 4);
  return fourth - (weekdayOf(fourth) - 1);
}

/** Returns 1 for Monday to 7 for Sunday. Day 0 was a Thursday. */
const weekdayOf = (day: number): number => ((((day + 3) % 7) + 7) % 7) + 1;

/** Returns the calendar fields of a time, under the attribute names of `<date_spec>`. */
export function partsOfDate(atS: number): Readonly<Record<string, number>> {
  const day = Math.floor(atS / dayS);
  const { year, month, monthday } = calendarOf(day);
  const second = atS - day * dayS;
  const weekYear = day >= firstMonday(year + 1) ? year + 1 : day < firstMonday(year) ? year - 1 : year;
  return {
    seconds: second % 60,
    minutes: Math.floor(second / 60) % 60,
    hours: Math.floor(second / 3600),
    monthdays: monthday,
    weekdays: weekdayOf(day),
    yeardays: day - dayNumber(year, 1, 1) + 1,
    months: month,
    weeks: Math.floor((day - firstMonday(weekYear)) / 7) + 1,
    years: year,
    weekyears: weekYear,
  };
}

/** Parses a field of a `<date_spec>`: a number, or a range such as `9-16`, of which either end may be left out. */
export function parseDateRange(text: string): { readonly low: number; readonly high: number } | undefined {
  const match = /^\s*(\d+)?\s*(-)?\s*(\d+)?\s*$/.exec(text);
  if (match === null) return undefined;
  const low = Number(match[1] ?? 0);
  return { low, high: match[2] === undefined ? low : Number(match[3] ?? Number.POSITIVE_INFINITY) };
}

/** Returns `startS` plus a `<duration>` of years, months, weeks, days, hours, minutes and seconds. */
export function addDurationS(startS: number, duration: Readonly<Record<string, string>>): number {
  const day = Math.floor(startS / dayS);
  const { year, month, monthday } = calendarOf(day);
  const of = (part: string): number => Number.parseInt(duration[part] ?? '0', 10) || 0;
  const moved = dayNumber(year + of('years'), month + of('months'), monthday) - day;
  const days = moved + of('weeks') * 7 + of('days');
  return startS + days * dayS + of('hours') * 3600 + of('minutes') * 60 + of('seconds');
}
