/**
 * Parses ha.cf and pairbeat.conf line by line, as Heartbeat 3.0.6 parses ha.cf: `#` starts a comment anywhere, names
 * are case-sensitive, and of several values the last one applies. Each line is looked up in the directive table, and
 * passed to the parser for its shape (scalar, list or line). Parsing continues after an error, so that all findings are
 * reported at once.
 *
 * A scalar directive has one value, a list directive any number of independent values, and a line directive several
 * arguments that belong together.
 */

import type { Directive } from '../directives.ts';
import { directiveNames, findDirective, isScalar } from '../directives.ts';
import type { Reporter } from '../findings.ts';
import type { HostFacts } from '../host-facts.ts';
import type { Line, Word } from '../syntax/lexer.ts';
import {
  controlCharacterIndex,
  maxLineLength,
  sourceOf,
  splitLines,
  splitWords,
  withoutComment,
} from '../syntax/lexer.ts';
import { withoutSecrets } from '../syntax/mask-secrets.ts';
import { nearestWord } from '../syntax/nearest.ts';
import { parseTrackingLine, trackingDirectives } from './check-line.ts';
import { reportDirectiveStatus } from './directive-status.ts';
import { parseLineDirective } from './line-directive.ts';
import { parseListItem } from './list-directive.ts';
import type { ParsedDirectives, ParserContext } from './parsed-directives.ts';
import { emptyParsedDirectives } from './parsed-directives.ts';
import { parseScalar } from './scalar-directive.ts';

export function parseHaCf(text: string, host: HostFacts, reporter: Reporter): ParsedDirectives {
  return parseDirectives('ha.cf', text, host, reporter);
}

/** Parses pairbeat.conf, which has the same syntax as ha.cf but other directives. */
export function parsePairbeatConf(text: string, host: HostFacts, reporter: Reporter): ParsedDirectives {
  return parseDirectives('pairbeat.conf', text, host, reporter);
}

function parseDirectives(file: Directive['file'], text: string, host: HostFacts, reporter: Reporter): ParsedDirectives {
  const context: ParserContext = { host, reporter, result: emptyParsedDirectives() };
  // `withoutSecrets` masks passwords in `source`, the copy of a line that messages quote. `text` is what is parsed.
  for (const line of splitLines(file, text).map(withoutSecrets)) {
    if (isReadable(line, reporter)) parseLine(context, line, file);
    else if (line.text.length <= maxLineLength) parseLine(context, asHeartbeatReads(line), file);
  }
  return context.result;
}

/** Returns a damaged line as Heartbeat 3.0.6 reads it, which is up to the first NUL or carriage return. */
function asHeartbeatReads(line: Line): Line {
  const text = line.text.split(/[\0\r]/, 1)[0] ?? '';
  return { ...line, text: cleanText(text), source: cleanText(sourceOf(line)) };
}

/** Returns false for a line that is too long or contains a control character, and reports it. */
export function isReadable(line: Line, reporter: Reporter): boolean {
  const source = cleanText(sourceOf(line));
  if (line.text.length > maxLineLength) {
    const place = { file: line.file, line: line.number, column: 1, length: 1, source: `${source.slice(0, 80)} ...` };
    reporter.report('line-too-long', place, { length: line.text.length, limit: maxLineLength });
    return false;
  }
  const damaged = controlCharacterIndex(line.text);
  if (damaged < 0) return true;
  const column = Math.min(damaged, source.length) + 1;
  const place = { file: line.file, line: line.number, column, length: 1, source };
  reporter.report('control-character', place, { code: line.text.charCodeAt(damaged) });
  return false;
}

/** Replaces control characters, so that a line can be shown safely on a terminal. */
function cleanText(text: string): string {
  return Array.from(text, (character) => (controlCharacterIndex(character) < 0 ? character : '?')).join('');
}

/**
 * For these shapes, `name = value` is an error. For the others, Heartbeat uses the last word and ignores a `=` or `:`
 * before it.
 */
const kindsRejectingSeparator: readonly string[] = ['time', 'boolean', 'failback', 'choice'];

function parseLine(context: ParserContext, whole: Line, file: Directive['file']): void {
  const line = withoutComment(whole);
  const [name, ...rest] = splitWords(line, 'blank');
  if (name === undefined) return;
  const directive = findDirective(file, name.text);
  if (directive === undefined) {
    reportUnknown(context.reporter, name, file);
    return;
  }
  // The directive works here, but the packaged Heartbeat 3.0.6 would refuse the file.
  if (directive.unknownToHeartbeat) {
    context.reporter.report('directive-unknown-to-heartbeat', name, { directive: name.text });
  }
  if (trackingDirectives.includes(directive.name)) {
    parseTrackingLine(context, directive, whole);
    return;
  }
  if (directive.shape.kind === 'line') {
    parseLineDirective(context, directive, name, rest, line);
    return;
  }
  const values = splitWords(line, 'blankOrComma', name.column - 1 + name.length);
  if (kindsRejectingSeparator.includes(directive.shape.kind) && /^[=:]/.test(values[0]?.text ?? '')) {
    const value = values.map(({ text }) => text).join(' ');
    context.reporter.report('directive-sign', values[0]!, {
      directive: name.text,
      value: value.replace(/^[=:]+ ?/, ''),
    });
    context.result.invalid.add(directive.name);
    return;
  }
  if (values.length === 0) {
    context.reporter.report('value-missing', name, { directive: name.text, usage: directive.usage });
  } else if (isScalar(directive)) {
    parseScalar(context, directive, name, values);
  } else {
    for (const value of values) parseListItem(context, directive, value);
    // This reports a directive that Pairbeat ignores or refuses, and is silent for a supported one.
    reportDirectiveStatus(context.reporter, directive, name);
  }
}

function reportUnknown(reporter: Reporter, name: Word, file: Directive['file']): void {
  const other = file === 'ha.cf' ? 'pairbeat.conf' : 'ha.cf';
  if (findDirective(other, name.text) !== undefined) {
    reporter.report('directive-in-other-file', name, { directive: name.text, other });
    return;
  }
  // In `deadtime=10`, the name and the value have been read as one word.
  const [, bare = '', value = ''] = /^([^=:]+)[=:]+(.*)$/.exec(name.text) ?? [];
  if (findDirective(file, bare) !== undefined) {
    reporter.report('directive-sign', name, { directive: bare, value });
    return;
  }
  const nearest = nearestWord(name.text, directiveNames(file === 'ha.cf' ? 'ha.cf' : 'pairbeat.conf')) ?? '';
  reporter.report('directive-unknown', name, { directive: name.text, file, nearest });
}
