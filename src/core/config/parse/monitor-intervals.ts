/**
 * Parses and checks `monitor_interval_of NAME TIME` in pairbeat.conf, which sets the monitor interval of one resource,
 * group or resource type of haresources.
 */
import type { Directive } from '../directives.ts';
import type { Reporter } from '../findings.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import type { ParsedGroup } from './haresources.ts';
import type { ParsedDirectives, ParserContext } from './parsed-directives.ts';
import { readTimeValue } from './scalar-directive.ts';

export function parseMonitorInterval(context: ParserContext, directive: Directive, words: readonly Word[]): void {
  const { reporter, result } = context;
  const [name, time, ...rest] = words;
  if (name === undefined || time === undefined) return;
  if (rest[0] !== undefined) {
    const fields = { words: rest.map((word) => word.text).join(' '), usage: `${directive.name} ${directive.usage}` };
    reporter.report('words-ignored', rest[0], fields);
  }
  const intervalMs = readTimeValue(context, { ...directive, shape: { kind: 'time', minimumMs: 0 } }, time);
  if (intervalMs !== undefined) result.monitorIntervals.push({ name: name.text, intervalMs, place: name });
}

/**
 * Warns about names that match nothing in haresources. They are probably misspelt, and the resource would be monitored
 * at the default interval.
 */
export function checkMonitorIntervals(
  { monitorIntervals }: ParsedDirectives,
  groups: readonly ParsedGroup[],
  reporter: Reporter,
): void {
  const known = new Set(
    groups.flatMap(({ group }) => [
      group.key,
      ...group.resources.flatMap((resource) => [resource.written, resource.type]),
    ]),
  );
  for (const { name, place } of monitorIntervals) {
    if (known.has(name)) continue;
    const nearest = nearestWord(name, [...known]) ?? '';
    reporter.report('monitor-interval-unknown', place, { name: name.slice(0, 120), nearest });
  }
}
