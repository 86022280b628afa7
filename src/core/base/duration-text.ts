/** Formats measured durations for people. */

/** Returns about three significant digits, such as `0.42 ms`, `13.1 s`, `2 min 5 s` or `3 h`. */
export function durationText(ms: number): string {
  if (ms < 999.5) return `${Number(ms.toPrecision(ms < 1 ? 2 : 3))} ms`;
  if (ms < 99_950) return `${Number((ms / 1000).toPrecision(3))} s`;
  const [large, small, count] = ms < 3_599_500 ? ['min', 's', ms / 1000] : ['h', 'min', ms / 60_000];
  const rest = Math.round(count) % 60;
  return `${Math.floor(Math.round(count) / 60)} ${large}${rest === 0 ? '' : ` ${rest} ${small}`}`;
}

/** An event of an earlier release, or one that quotes a failure, gives even long times in milliseconds. */
export const withReadableTimes = (text: string): string =>
  text.replace(/(?<![\w.])(\d{4,}(?:\.\d+)?) ms\b/g, (_whole, ms: string) => durationText(Number(ms)));
