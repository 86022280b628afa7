/**
 * Parses the `check`, `priority` and `notify` lines of pairbeat.conf. Unlike other lines, they may contain quotes. The
 * lines of both nodes are kept; `check/tracking.ts` verifies the names in them, and selects those of this node.
 */
import type { Directive } from '../directives.ts';
import { type NotifyState, notifyStates, type Program } from '../runtime/checks.ts';
import { endOfLine, type Line, type Word } from '../syntax/lexer.ts';
import { type QuotedWord, splitQuotedWords } from '../syntax/quoted-words.ts';
import { isOption, LineOptions } from './line-options.ts';
import type { ParserContext, TrackingScope } from './parsed-directives.ts';

export const trackingDirectives: readonly string[] = ['check', 'priority', 'notify'];

const sharedOptions = ['for', 'node', 'user'];
const checkOptions = [
  'interval',
  'timeout',
  'rise',
  'fall',
  'hold',
  'weight',
  'reverse',
  'interface',
  ...sharedOptions,
];
const notifyOptions = ['name', 'type', 'priority', 'arguments', 'timeout', ...sharedOptions];
const defaultIntervalMs = 2000;
const defaultHoldMs = 5000;
/** A shell would interpret such a word, whereas the program gets it as it stands. */
const shellSyntax = /^(?:[|&;]+|\d?[<>].*)$|\$[({A-Za-z]|`/;

interface Parts {
  readonly first: Word;
  readonly options: readonly Word[];
  readonly command: readonly QuotedWord[];
  /** Reports that the line lacks this part. */
  readonly lacks: (missing: string) => void;
}

/** `line` still has its comment, because a `#` may be quoted. */
export function parseTrackingLine(context: ParserContext, { name, usage }: Directive, line: Line): void {
  const words = splitQuotedWords(line);
  if (words === undefined) return context.reporter.report('check-quote', endOfLine(line));
  const lacks = (missing: string): void =>
    context.reporter.report('arguments-missing', endOfLine(line), { directive: name, missing, usage });
  const [, first, ...rest] = words;
  if (first === undefined || isOption(first)) return lacks(usage.split(' ')[0]!);
  const count = rest.every(isOption) ? rest.length : rest.findIndex((word) => !isOption(word));
  const parts = { first, options: rest.slice(0, count), command: rest.slice(count), lacks };
  if (name === 'check') parseCheck(context, parts);
  else if (name === 'notify') parseNotify(context, parts);
  else parsePriority(context, parts);
}

function parseCheck(context: ParserContext, parts: Parts): void {
  const { reporter, result } = context;
  const { first, command } = parts;
  if (!/^[\w.-]{1,64}$/.test(first.text)) return reporter.report('check-name', first);
  const options = new LineOptions(reporter, parts.options, checkOptions);
  const scope = scopeOf(first, options);
  const intervalMs = options.timeMs('interval', 100) ?? defaultIntervalMs;
  const settings = {
    name: first.text,
    intervalMs,
    timeoutMs: options.timeMs('timeout', 100) ?? intervalMs,
    rise: options.integer('rise', 1, 1000) ?? 1,
    fall: options.integer('fall', 1, 1000) ?? 1,
    holdMs: options.timeMs('hold', 0) ?? defaultHoldMs,
    weight: options.integer('weight', -254, 254) ?? 0,
    isReversed: options.boolean('reverse') ?? false,
  };
  if (options.word('interface') === undefined) {
    const subject = programOf(context, parts, options, checkOptions);
    if (subject !== undefined) result.checks.push({ ...scope, value: { ...settings, subject } });
    return;
  }
  const device = options.text('interface', /^[^\s/]{1,15}$/, 'the name of a network device');
  const extra = command[0] ?? options.word('user');
  if (extra !== undefined)
    reporter.report('check-option-value', extra, { option: 'interface', expected: 'used without a program or user' });
  else if (device !== undefined) result.checks.push({ ...scope, value: { ...settings, subject: { device } } });
}

function parseNotify(context: ParserContext, parts: Parts): void {
  const { reporter, result } = context;
  const written = parts.first.text.toLowerCase().split(',');
  const isState = (text: string): text is NotifyState =>
    text === 'split' || notifyStates.some((state) => state === text);
  if (!written.every((text) => text === 'all' || isState(text))) return reporter.report('notify-states', parts.first);
  const states: NotifyState[] = notifyStates.filter((state) => written.includes('all') || written.includes(state));
  if (written.includes('split')) states.push('split');
  const options = new LineOptions(reporter, parts.options, notifyOptions);
  const scope = scopeOf(parts.first, options);
  const name = options.text('name', /^.{1,128}$/, 'a name of at most 128 characters');
  const isGroup = options.text('type', /^(?:instance|group)$/i, 'INSTANCE or GROUP')?.toUpperCase() === 'GROUP';
  const priority = options.integer('priority', 0, 255);
  const hasArguments = options.boolean('arguments') ?? true;
  const timeoutMs = options.timeMs('timeout', 100);
  const program = programOf(context, parts, options, notifyOptions);
  if (program === undefined) return;
  const named = { ...(name === undefined ? {} : { name }), ...(priority === undefined ? {} : { priority }) };
  const limited = timeoutMs === undefined ? {} : { timeoutMs };
  result.notifications.push({
    ...scope,
    value: { states, program, hasArguments, type: isGroup ? 'GROUP' : 'INSTANCE', ...named, ...limited },
  });
}

function parsePriority({ reporter, result }: ParserContext, { first, options: words, command, lacks }: Parts): void {
  if (words.length === 0 || command.length > 0) return lacks('node=number');
  const options = new LineOptions(reporter, words);
  const nodes = options.names
    .filter((name) => name !== 'preempt')
    .map((name) => ({ name, place: options.word(name)!, value: options.integer(name, 1, 255) }));
  result.priorities.push({ group: first, nodes, preempts: options.boolean('preempt') ?? true });
}

function scopeOf(place: Word, options: LineOptions): TrackingScope {
  const list = options.text('for', /^[^\s,]+(?:,[^\s,]+)*$/, 'a list of groups, separated by commas');
  return {
    place,
    node: options.word('node'),
    groups: list?.split(',').map((text) => ({ ...options.word('for')!, text })),
  };
}

function programOf(
  { reporter }: ParserContext,
  { command, lacks }: Parts,
  options: LineOptions,
  known: readonly string[],
): Program | undefined {
  const [user, group] = options.text('user', /^[^\s:]+(?::[^\s:]+)?$/, 'USER or USER:GROUP')?.split(':') ?? [];
  const [file, ...args] = command;
  if (file === undefined) lacks('program');
  else if (!file.text.startsWith('/')) reporter.report('check-program-path', file);
  if (file === undefined || !file.text.startsWith('/')) return undefined;
  if (args.some(({ text, isQuoted }) => !isQuoted && shellSyntax.test(text))) reporter.report('check-no-shell', file);
  const late = known.find((name) =>
    args.some(({ text, isQuoted }) => !isQuoted && text.toLowerCase().startsWith(`${name}=`)),
  );
  if (late !== undefined) reporter.report('check-option-late', file, { option: late });
  return {
    file: file.text,
    args: args.map(({ text }) => text),
    ...(user === undefined ? {} : { user }),
    ...(group === undefined ? {} : { group }),
  };
}
