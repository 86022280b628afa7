/**
 * Translates what keepalived tracks (scripts, processes and interfaces) and its notify scripts into the parts of the
 * `check` and `notify` lines of pairbeat.conf.
 */
import { type Context, commandOf, isUserName, userOf } from './commands.ts';
import type { Place } from './report.ts';
import { deviceOf, integerOf, millisecondsOf, onlyValue, refuseValue, type Statement } from './statements.ts';

export interface Check extends Place {
  readonly name: string;
  /** Options such as `rise=2`, apart from the weight and the groups. */
  readonly options: readonly string[];
  readonly weight: number;
  readonly isReversed: boolean;
  /** Empty for the check of an interface. */
  readonly command: readonly string[];
}

export interface Notification {
  readonly states: string;
  readonly options: readonly string[];
  readonly command: readonly string[];
}

export interface TrackerContext extends Context {
  /** The user of scripts that name none. */
  readonly scriptUser: string;
  /** The `vrrp_script` and `vrrp_track_process` blocks, by keyword and name: `vrrp_script chk_web`. */
  readonly definitions: ReadonlyMap<string, Statement>;
  readonly usedDefinitions: Set<Statement>;
}

export const printDuration = (ms: number): string => (ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`);
const userOption = (user: string): string[] => (/^root(:root)?$/.test(user) ? [] : [`user=${user}`]);

/** Returns the checks of a `track_script`, `track_process` or `track_interface` block. */
export function checksOf(list: Statement, context: TrackerContext): Check[] {
  const { report } = context;
  const [inline, ...values] = list.values;
  const entries = [...(inline === undefined ? [] : [{ ...list, keyword: inline, values }]), ...(list.block ?? [])];
  return entries.flatMap((entry) => {
    const place = { file: entry.file, line: entry.line };
    const base: Check = { ...place, name: entry.keyword, options: [], weight: 0, isReversed: false, command: [] };
    if (list.keyword === 'track_interface') {
      const options = [`interface=${deviceOf(entry.keyword, entry, report)}`];
      return [withWeight({ ...base, name: `link-${entry.keyword}`, options }, entry.values, entry, context)];
    }
    const keyword = list.keyword === 'track_script' ? 'vrrp_script' : 'vrrp_track_process';
    const definition = context.definitions.get(`${keyword} ${entry.keyword}`);
    if (definition === undefined)
      return report.refuse('keepalived-undefined', entry, { keyword, name: entry.keyword }) ?? [];
    const read = keyword === 'vrrp_script' ? scriptCheck : processCheck;
    // A definition that several instances track is reported only once.
    const untranslated = context.usedDefinitions.has(definition) ? [] : context.untranslated;
    context.usedDefinitions.add(definition);
    return [withWeight(read(base, definition, { ...context, untranslated }), entry.values, entry, context)];
  });
}

/** Applies `[weight N] [reverse|noreverse]`. */
function withWeight(check: Check, words: readonly string[], place: Place, { report }: Context): Check {
  let { weight, isReversed } = check;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === 'weight')
      weight = Math.max(-253, Math.min(253, integerOf(words[++at] ?? '', [-254, 254], place, report)));
    else if (word === 'reverse' || word === 'noreverse') isReversed = word === 'reverse';
    else refuseValue(report, place, word, '"weight" or "reverse"');
  }
  return { ...check, weight, isReversed };
}

function scriptCheck(base: Check, definition: Statement, context: TrackerContext): Check {
  const { report } = context;
  let check = base;
  let user = context.scriptUser;
  const options = new Map([['interval', '1s']]);
  for (const statement of definition.block ?? []) {
    const { keyword, values } = statement;
    if (keyword === 'script') {
      if (values.length > 1) report.remark('keepalived-unquoted', statement);
      check = { ...check, command: commandOf(values.join(' '), statement, context) };
    } else if (keyword === 'interval' || keyword === 'timeout') {
      const ms = millisecondsOf(statement, report);
      if (ms > 0) options.set(keyword, printDuration(ms));
    } else if (keyword === 'rise' || keyword === 'fall')
      options.set(keyword, String(Math.max(1, integerOf(onlyValue(statement, report), [0, 1000], statement, report))));
    else if (keyword === 'weight') check = withWeight(check, [keyword, ...values], statement, context);
    else if (keyword === 'user') user = userOf(values, statement, report);
    else context.untranslated.push(statement);
  }
  if (check.command.length === 0)
    report.refuse('keepalived-missing', definition, { block: 'vrrp_script', keyword: 'script' });
  return { ...check, options: [...[...options].map((pair) => pair.join('=')), ...userOption(user)] };
}

/** keepalived learns of an exit from the kernel. The check runs pgrep every second instead. */
function processCheck(base: Check, definition: Statement, context: TrackerContext): Check {
  const { report } = context;
  let check = base;
  let words: readonly string[] = [];
  let [isFullCommand, isPrefix] = [false, false];
  const counts = new Map([['quorum', 1]]);
  const runs = { rise: 1, fall: 1 };
  for (const statement of definition.block ?? []) {
    const { keyword, values } = statement;
    if (keyword === 'process') words = values;
    else if (keyword === 'weight') check = withWeight(check, [keyword, ...values], statement, context);
    else if (keyword === 'full_command') isFullCommand = true;
    else if (keyword === 'param_match') [isFullCommand, isPrefix] = [true, values.length > 0];
    else if (keyword === 'quorum' || keyword === 'quorum_max')
      counts.set(keyword, integerOf(onlyValue(statement, report), [0, 65_535], statement, report));
    else if (/^(fork_|terminate_)?delay$/.test(keyword)) {
      const count = 1 + Math.ceil(millisecondsOf(statement, report) / 1000);
      if (keyword !== 'fork_delay') runs.fall = count;
      if (keyword !== 'terminate_delay') runs.rise = count;
    } else context.untranslated.push(statement);
  }
  if (words.length === 0)
    report.refuse('keepalived-missing', definition, { block: 'vrrp_track_process', keyword: 'process' });
  report.remark('keepalived-process', definition);
  const literal = (text: string): string => text.replace(/[.*+?^$()[\]{}|\\]/g, '\\$&');
  const end = words.length > 1 ? '$' : '( |$)';
  // The kernel keeps 15 characters of a process's name.
  const match =
    isFullCommand || words.length > 1
      ? ['-f', `^${literal(words.join(' '))}${isPrefix ? '' : end}`]
      : ['-x', literal((words[0] ?? '').slice(0, 15))];
  const most = counts.get('quorum_max');
  const least = most === 0 ? 0 : counts.get('quorum')!;
  const test = `n=$(pgrep -c "$@"); test $n -ge ${least}${most === undefined ? '' : ` -a $n -le ${most}`}`;
  const command =
    least === 1 && most === undefined ? ['/usr/bin/pgrep', ...match] : ['/bin/sh', '-c', test, 'sh', ...match];
  return { ...check, command, options: ['interval=1s', 'timeout=5s', `rise=${runs.rise}`, `fall=${runs.fall}`] };
}

/** Translates `notify` or `notify_STATE` of the instance or sync group `owner`. Only `notify` gets arguments. */
export function notificationOf(statement: Statement, owner: Statement, context: TrackerContext): Notification {
  const { report, machine } = context;
  const [text = '', ...rest] = statement.values;
  // The words after the command are a user and a group. Without quotes, they are often meant as arguments.
  const isQuoted = text.includes(' ');
  const isUser =
    rest.length > 0 && rest.length <= 2 && rest.every(isUserName) && (isQuoted || machine.userExists(rest[0]!));
  if (rest.length > 0 && !isUser) report.remark('keepalived-unquoted', statement);
  const isGeneric = statement.keyword === 'notify';
  const command = commandOf(isUser ? text : statement.values.join(' '), statement, context, isGeneric);
  const type = owner.keyword === 'vrrp_sync_group' ? ['type=GROUP'] : [];
  const options = isGeneric ? [`name=${owner.values[0]}`, ...type] : ['arguments=no'];
  const states = isGeneric ? 'all' : statement.keyword.slice('notify_'.length).replace('master_rx_lower_pri', 'split');
  return { states, options: [...options, ...userOption(isUser ? rest.join(':') : context.scriptUser)], command };
}
