/**
 * Parses a directive of ha.cf or pairbeat.conf that takes a single value, such as a time, a number, a boolean or a
 * choice. The value is validated against the shape in the directive table. As in Heartbeat, the last of several values
 * applies.
 *
 * `reportDirectiveStatus` reports a directive that Pairbeat ignores or refuses. A reading is `isIrregular` if the value
 * is malformed but Heartbeat accepts it, such as `10x` for 10.
 */

import { parseMilliseconds } from '../../base/duration.ts';
import { baudRates } from '../directives/links.ts';
import type { Directive } from '../directives.ts';
import type { Word } from '../syntax/lexer.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { booleanWords, maxTimeMs, printTime, readBoolean, readInteger, readTime } from '../syntax/values.ts';
import { reportMissingCaFile } from './alert-line.ts';
import { reportDirectiveStatus } from './directive-status.ts';
import type { ParserContext, Scalar } from './parsed-directives.ts';

export function parseScalar(context: ParserContext, directive: Directive, name: Word, words: readonly Word[]): void {
  const { reporter, result } = context;
  const isJoined = directive.shape.kind === 'word' && directive.shape.isJoined;
  const values = isJoined ? [{ ...words[0]!, text: words.map(({ text }) => text).join(',') }] : words;
  let valid = true;
  for (const word of values) {
    const first = result.firstPlaces.get(directiveKey(directive));
    // For a directive marked `once`, a second value is an error instead of replacing the first.
    if (directive.once && first !== undefined) {
      reporter.report('directive-once', word, { directive: directive.name, line: first.line });
      return;
    }
    if (directive.once) result.firstPlaces.set(directiveKey(directive), word);
    const value = readValue(context, directive, word);
    valid &&= value !== undefined;
    // Later checks that depend on an invalid directive are skipped.
    if (value === undefined) result.invalid.add(directive.name);
    if (value !== undefined && word === values.at(-1)) storeValue(context, directive, word, value);
  }
  if (values.length > 1 && !directive.once) {
    const meant = directive.shape.kind === 'time' ? fractionOf(values) : '';
    reporter.report('values-several', values[1]!, { directive: directive.name, value: values.at(-1)!.text, meant });
  }
  // An invalid value has been reported already, and its consequences cannot be judged.
  if (valid) reportDirectiveStatus(reporter, directive, name, values.at(-1)!.text);
  if (valid && directive.name === 'udpport') reportLatePort(context, values.at(-1)!);
  if (directive.name === 'alert_ca_file') reportMissingCaFile(context, values.at(-1)!);
  if (valid && directive.name === 'baud') reportLateBaud(context, values.at(-1)!);
}

/**
 * Returns `0.5` for `0,5`, where a decimal comma has split one number into two values. Otherwise returns an empty
 * string.
 */
function fractionOf([whole, part, ...others]: readonly Word[]): string {
  if (whole === undefined || part === undefined || others.length > 0) return '';
  const joined = part.source?.slice(whole.column - 1, part.column - 1 + part.length) ?? '';
  return /^\d+,\d+$/.test(joined) ? joined.replace(',', '.') : '';
}

/** Returns the name under which the value is stored. `pacemaker` is an alias of `crm`. */
function directiveKey(directive: Directive): string {
  return directive.name === 'pacemaker' ? 'crm' : directive.name;
}

function storeValue(context: ParserContext, directive: Directive, word: Word, value: Scalar['value']): void {
  const name = directiveKey(directive);
  const before = context.result.scalars.get(name);
  if (before !== undefined && before.value !== value) {
    const fields = { directive: directive.name, line: before.place.line, value: word.text };
    context.reporter.report('directive-again', word, fields);
  }
  context.result.scalars.set(name, { value, written: word.text, place: word });
}

function readValue(context: ParserContext, directive: Directive, word: Word): Scalar['value'] | undefined {
  const { shape } = directive;
  const report = context.reporter.report.bind(context.reporter);
  const fields = { directive: directive.name, value: word.text };
  switch (shape.kind) {
    case 'time':
      return readTimeValue(context, directive, word);
    case 'integer':
      return readIntegerValue(context, directive, word);
    case 'boolean': {
      const value = readBoolean(word.text);
      if (value === undefined)
        report('value-boolean', word, { ...fields, nearest: nearestWord(word.text, booleanWords) ?? '' });
      return value;
    }
    case 'failback': {
      if (word.text.toLowerCase() === 'legacy') return 'legacy';
      const value = readBoolean(word.text);
      if (value !== undefined) return value ? 'on' : 'off';
      const choices = ['on', 'off', 'legacy'];
      const nearest = nearestWord(word.text, choices) ?? '';
      report('value-choice', word, { ...fields, choices: choices.join(', '), nearest });
      return undefined;
    }
    case 'choice': {
      const value = shape.ignoreCase ? word.text.toLowerCase() : word.text;
      if (shape.choices.includes(value)) return value;
      report('value-choice', word, {
        ...fields,
        choices: shape.choices.join(', '),
        nearest: nearestWord(word.text, shape.choices) ?? '',
      });
      return undefined;
    }
    default:
      return word.text;
  }
}

/** Returns a time in milliseconds. If it is invalid, a finding is reported. */
export function readTimeValue(context: ParserContext, directive: Directive, word: Word): number | undefined {
  const { shape } = directive;
  if (shape.kind !== 'time') return undefined;
  // Some times may be `auto`. That is stored as 0, and the code that uses the time computes the value.
  if (shape.auto && word.text === 'auto') return 0;
  const { reporter } = context;
  const fields = { directive: directive.name, value: word.text };
  const reading = readTime(word.text);
  if (!reading.ok) {
    const code = reading.reason === 'range' ? 'value-time-long' : 'value-time';
    reporter.report(code, word, { ...fields, suggestion: suggestTime(word.text) });
    // A time that is too long is still compared with the others, so that dependent findings appear in the same run.
    return reading.reason === 'range' ? maxTimeMs : undefined;
  }
  if (reading.value < shape.minimumMs) {
    reporter.report('value-time-zero', word, fields);
    return undefined;
  }
  if (reading.isIrregular) reporter.report('value-odd', word, { ...fields, readAs: printTime(reading.value) });
  return reading.value;
}

/** Converts a time in the syntax of other programs, such as `30s`, `2min` or `1h`, to the syntax of ha.cf. */
function suggestTime(text: string): string {
  const ms = parseMilliseconds(text);
  return ms === undefined || ms > maxTimeMs ? '' : printTime(ms);
}

function readIntegerValue(context: ParserContext, directive: Directive, word: Word): number | undefined {
  const { shape } = directive;
  if (shape.kind !== 'integer') return undefined;
  const { reporter } = context;
  const fields = { directive: directive.name, value: word.text };
  const reading = readInteger(word.text, shape.minimum, shape.maximum);
  if (!reading.ok) {
    const tooLargePort = directive.name === 'udpport' && /^\d{5,}$/.test(word.text);
    if (tooLargePort) reporter.report('value-port', word, fields);
    else reporter.report('value-integer', word, { ...fields, minimum: shape.minimum, maximum: shape.maximum });
    return undefined;
  }
  if (directive.name === 'baud' && !baudRates.includes(reading.value)) {
    reporter.report('baud-rate', word, { value: word.text, rates: baudRates.join(', ') });
    return undefined;
  }
  if (reading.isIrregular) reporter.report('value-odd', word, { ...fields, readAs: reading.value });
  return reading.value;
}

/**
 * Warns about a `udpport` line below links. As observed with Heartbeat 3.0.6, it does not apply to them, which
 * surprises users.
 */
function reportLatePort({ result, reporter }: ParserContext, word: Word): void {
  const port = result.scalars.get('udpport')?.value;
  for (const { link } of result.links) {
    if (link.kind === 'serial' || link.kind === 'mcast' || link.kind === 'mcast6' || link.port === port) continue;
    reporter.report('udpport-after-links', word, { port: word.text, before: link.port });
    return;
  }
}

/** Warns about a `baud` line below serial links, to which it does not apply either. */
function reportLateBaud({ result, reporter }: ParserContext, word: Word): void {
  const baud = result.scalars.get('baud')?.value;
  for (const { link } of result.links) {
    if (link.kind !== 'serial' || link.baud === baud) continue;
    reporter.report('baud-after-links', word, { baud: word.text, before: link.baud });
    return;
  }
}
