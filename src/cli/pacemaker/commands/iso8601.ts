/**
 * `iso8601`: parses and prints dates and durations in the notation that rules use. pcs calls it to check a duration,
 * and reads only the exit code.
 */
import { utcOffsetS } from '../../../admin/preview/time-zone.ts';
import { type IsoDuration, parseIsoDuration } from '../../../core/base/duration.ts';
import { parseDateS, partsOfDate } from '../../../core/cib/dates.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import type { Call, CrmCommand } from '../../common/pacemaker/command.ts';
import { element } from '../../common/pacemaker/element.ts';

export const iso8601: CrmCommand = {
  summary: 'Parses and prints ISO 8601 dates and durations. Exits with 2 if one is invalid.',
  synopsis: '[-n | -d DATE] [-D DURATION]',
  examples: [['Find out when a lifetime would end:', 'iso8601 --now --duration P1DT12H']],
  optionTable: [
    { long: 'now', short: 'n', exclusive: 'date', help: 'print the current time' },
    {
      long: 'date',
      short: 'd',
      value: 'DATE',
      exclusive: 'date',
      help: 'print this date, such as 2026-03-01 or 2026-W09-7',
    },
    {
      long: 'duration',
      short: 'D',
      value: 'DURATION',
      help: 'print this duration, such as PT1H, and with a date also its end',
    },
    {
      long: 'expected',
      short: 'E',
      value: 'TEXT',
      onlyWith: ['now', 'date'],
      help: 'exit with 1 unless the last date printed is TEXT',
    },
    { long: 'epoch', short: 'S', exclusive: 'form', help: 'print dates as seconds since 1970' },
    { long: 'seconds', short: 's', exclusive: 'form', help: 'print dates as seconds since the year 1' },
    { long: 'ordinal', short: 'O', exclusive: 'form', help: 'print dates with the day of the year' },
    { long: 'week', short: 'W', exclusive: 'form', help: 'print dates with the week and weekday' },
    { long: 'local', short: 'L', help: 'print dates in local time instead of UTC' },
    { long: 'period', short: 'p', value: 'PERIOD', help: 'not supported; use --date with --duration' },
  ],
  async run(call) {
    const { options } = call;
    if (options.has('period')) {
      call.printError(`${call.name}: --period is not supported. Use --date START --duration DURATION.`);
      return exitCodes.unimplemented;
    }
    const [dateText, durationText] = [options.get('date'), options.get('duration')];
    let atS = options.has('now') || dateText === 'now' ? Math.floor(Date.now() / 1000) : parseExistingDateS(dateText);
    if (dateText !== undefined && atS === undefined) return refuse(call, 'date/time', dateText);
    const duration = durationText === undefined ? undefined : parseDuration(durationText);
    if (durationText !== undefined && duration === undefined) return refuse(call, 'duration', durationText);
    const printDate = (label: string, name: string, text: string): void =>
      call.print(`${label}: ${text}`, { ...element(name), text });
    if (atS !== undefined) printDate('Date', 'date', formatDate(call, atS));
    if (duration !== undefined) printDate('Duration', 'duration', formatDuration(duration));
    if (atS === undefined) return exitCodes.ok;
    if (duration !== undefined) {
      atS = addDuration(atS, duration);
      printDate('Duration ends at', 'duration_ends', formatDate(call, atS));
    }
    const expected = options.get('expected');
    return expected === undefined || expected === formatDate(call, atS) ? exitCodes.ok : exitCodes.error;
  },
};

function refuse(call: Call, kind: string, text: string): number {
  call.printError(`${call.name}: Invalid ${kind} specified: ${text}`);
  return exitCodes['invalid-parameter'];
}

const daysInMonth = (year: number, month: number): number => new Date(Date.UTC(year, month, 0)).getUTCDate();

/** Parses a date. Unlike in a rule, a field that is out of range, as in 30 February, is an error. */
function parseExistingDateS(text = ''): number | undefined {
  const [year, month = 1, day = 1] = /^(\d{4})-(\d\d)-(\d\d)/.exec(text)?.slice(1).map(Number) ?? [];
  const [hour = 0, minute = 0, second = 0] = /[T ](\d\d):(\d\d)(?::(\d\d))?/.exec(text)?.slice(1).map(Number) ?? [];
  if (month < 1 || month > 12 || day < 1 || day > daysInMonth(year ?? 2000, month)) return undefined;
  return hour > 24 || minute > 59 || second > 60 ? undefined : parseDateS(text, utcOffsetS);
}

/** Dates are printed in whole seconds, and a field has at most nine digits. */
const parseDuration = (text: string): IsoDuration | undefined =>
  /\.|\d{10}/.test(text) ? undefined : parseIsoDuration(text);

/** A day that the resulting month does not have becomes its last day. */
function addDuration(atS: number, { years, months, days, seconds }: IsoDuration): number {
  const start = new Date(atS * 1000);
  const [year, month] = [start.getUTCFullYear() + years, start.getUTCMonth() + months];
  const movedMs = start.setUTCFullYear(year, month, Math.min(start.getUTCDate(), daysInMonth(year, month + 1)));
  return movedMs / 1000 + days * 86_400 + seconds;
}

/** Returns for example `2 days 1 hour`, without the units whose amount is 0. */
const counted = (amounts: Readonly<Record<string, number>>): string =>
  Object.entries(amounts)
    .filter(([, amount]) => amount !== 0)
    .map(([unit, amount]) => `${amount} ${unit}${amount === 1 ? '' : 's'}`)
    .join(' ');

function formatDuration({ years, months, days, seconds }: IsoDuration): string {
  const clock = { hour: Math.trunc(seconds / 3600), minute: Math.trunc(seconds / 60) % 60, second: seconds % 60 };
  const total = counted({ year: years, month: months, day: days, second: seconds }) || '0 seconds';
  return Math.abs(seconds) < 60 ? total : `${total} (${counted(clock)})`;
}

/** The seconds from the beginning of the year 1 to that of 1970. */
const secondsBefore1970 = 62_135_596_800;

function formatDate({ options }: Call, atS: number): string {
  if (options.has('epoch', 'seconds')) return String(atS + (options.has('seconds') ? secondsBefore1970 : 0));
  const offsetS = options.has('local') ? utcOffsetS(atS) : 0;
  const parts = partsOfDate(atS + offsetS);
  const padded = (value = 0, width = 2): string => String(Math.floor(value)).padStart(width, '0');
  let date = `${parts['years']}-${padded(parts['months'])}-${padded(parts['monthdays'])}`;
  if (options.has('ordinal')) date = `${parts['years']}-${padded(parts['yeardays'], 3)}`;
  if (options.has('week')) date = `${parts['weekyears']}-W${padded(parts['weeks'])}-${parts['weekdays']}`;
  const minutes = Math.abs(offsetS) / 60;
  const zone = offsetS === 0 ? 'Z' : ` ${offsetS < 0 ? '-' : '+'}${padded(minutes / 60)}:${padded(minutes % 60)}`;
  return `${date} ${['hours', 'minutes', 'seconds'].map((unit) => padded(parts[unit])).join(':')}${zone}`;
}
