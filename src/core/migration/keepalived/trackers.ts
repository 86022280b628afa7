/**
 * Translates what keepalived tracks (scripts, processes and interfaces) and its notify scripts into the parts of the
 * `check` and `notify` lines of pairbeat.conf.
 */
import { sandboxScope } from '../../base/sandbox-scope.ts';
import { notifyTimeoutMaxMs } from '../../config/runtime/checks.ts';
import { type Context, commandOf, isUserName, printCommand, userOf, verifyProgram } from './commands.ts';
import type { Place } from './report.ts';
import { deviceOf, integerOf, millisecondsOf, onlyValue, refuseValue, type Statement } from './statements.ts';

export interface Check extends Place {
  readonly name: string;
  /** The list and the name in it: `track_script chk_web`. */
  readonly subject: string;
  /** Options such as `rise=2`, apart from the weight and the groups. */
  readonly options: readonly string[];
  readonly weight: number;
  readonly isReversed: boolean;
  /** Empty for the check of an interface. */
  readonly command: readonly string[];
}

export interface Notification extends Place {
  readonly states: string;
  /** Whether keepalived skipped the line for lack of a user, so that a later line for the same state counted. */
  readonly wasSkipped: boolean;
  readonly options: readonly string[];
  readonly command: readonly string[];
}

export interface TrackerContext extends Context {
  /** The user of scripts that name none. */
  readonly scriptUser: string;
  /** Whether keepalived ran only the scripts that name a user. */
  readonly requiresUser: boolean;
  /** The `vrrp_script` and `vrrp_track_process` blocks, by keyword and name: `vrrp_script chk_web`. */
  readonly definitions: ReadonlyMap<string, Statement>;
  readonly usedDefinitions: Set<Statement>;
  /** Returns whether the first of two blocks at the top of the file comes before the second. */
  precedes(first: Statement, second: Statement): boolean;
}

export const printDuration = (ms: number): string => (ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`);
const userOption = (user: string): string[] => (/^root(:root)?$/.test(user) ? [] : [`user=${user}`]);

/** Returns the checks of a `track_script`, `track_process` or `track_interface` block. */
export function checksOf(list: Statement, owner: Statement, context: TrackerContext): Check[] {
  const { report } = context;
  const [inline, ...values] = list.values;
  const entries = [...(inline === undefined ? [] : [{ ...list, keyword: inline, values }]), ...(list.block ?? [])];
  if (inline !== undefined) report.remark('keepalived-now-tracked', list, { reason: 'braces' });
  const checks = entries.flatMap((entry) => {
    if (entry.values.length > 0 && entry.values[0] !== 'weight') return report.ignore(entry, 'track-option') ?? [];
    const place = { file: entry.file, line: entry.line };
    const base: Check = {
      ...place,
      name: entry.keyword,
      subject: `${list.keyword} ${entry.keyword}`,
      options: [],
      weight: 0,
      isReversed: false,
      command: [],
    };
    if (list.keyword === 'track_interface') {
      const options = [`interface=${deviceOf(entry.keyword, entry, report)}`];
      return [withWeight({ ...base, name: `link-${entry.keyword}`, options }, entry.values, entry, context)];
    }
    const keyword = list.keyword === 'track_script' ? 'vrrp_script' : 'vrrp_track_process';
    const definition = context.definitions.get(`${keyword} ${entry.keyword}`);
    if (definition === undefined) {
      if (/[$<{%]/.test(entry.keyword)) refuseValue(report, entry, entry.keyword, `the name of a ${keyword}`);
      report.remark('keepalived-undefined', entry, { keyword, name: entry.keyword });
      return [];
    }
    if (!context.precedes(definition, owner)) report.remark('keepalived-now-tracked', entry, { reason: 'late' });
    const read = keyword === 'vrrp_script' ? scriptCheck : processCheck;
    // A definition that several instances track is reported only once.
    const untranslated = context.usedDefinitions.has(definition) ? [] : context.untranslated;
    context.usedDefinitions.add(definition);
    return [withWeight(read(base, definition, { ...context, untranslated }), entry.values, entry, context)];
  });
  return checks.map(inPairbeatTerms);
}

/** keepalived's `reverse` inverts the adjustment of the priority, whereas Pairbeat's inverts the result of each run. */
function inPairbeatTerms(check: Check): Check {
  if (!check.isReversed) return check;
  const options = check.options.map((option) =>
    option.replace(/^(rise|fall)=/, (name) => (name === 'rise=' ? 'fall=' : 'rise=')),
  );
  return { ...check, weight: 0 - check.weight, options };
}

/** Applies `[weight N] [reverse|noreverse]`. */
function withWeight(check: Check, words: readonly string[], place: Place, { report }: Context): Check {
  let { weight, isReversed } = check;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (word === 'weight')
      weight = Math.max(-253, Math.min(253, integerOf(words[++at] ?? '', [-254, 254], place, report)));
    else if (word === 'reverse' || word === 'noreverse') isReversed = word === 'reverse';
    else report.remark('keepalived-surplus', place, { keyword: 'weight' });
  }
  return { ...check, weight, isReversed };
}

function scriptCheck(base: Check, definition: Statement, context: TrackerContext): Check {
  const { report } = context;
  let check = base;
  let user = context.scriptUser;
  let place = definition;
  const options = new Map([['interval', '1s']]);
  for (const statement of definition.block ?? []) {
    const { keyword, values } = statement;
    if (keyword === 'script') {
      place = statement;
      if (values.length > 1) report.remark('keepalived-unquoted', statement);
      check = { ...check, command: commandOf(values.join(' '), statement, context) };
    } else if (keyword === 'interval' || keyword === 'timeout') {
      const ms = millisecondsOf(statement, report);
      const value = printDuration(Math.min(Math.max(ms, 100), 86_400_000));
      if (ms > 0) options.set(keyword, value);
      if (ms > 0 && value !== printDuration(ms))
        report.remark('keepalived-read-as', statement, { written: printDuration(ms), value });
    } else if (keyword === 'rise' || keyword === 'fall')
      options.set(keyword, String(Math.max(1, integerOf(onlyValue(statement, report), [0, 1000], statement, report))));
    else if (keyword === 'weight') check = withWeight(check, [keyword, ...values], statement, context);
    else if (keyword === 'user') user = userOf(values, statement, report);
    else context.untranslated.push(statement);
  }
  if (check.command.length === 0)
    report.refuse('keepalived-missing', definition, { block: 'vrrp_script', keyword: 'script' });
  verifyProgram(check.command, user, place, context);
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
  const count = `pgrep "$@" | sed "s|.*|/proc/&/cgroup|" | xargs -r grep -sL ${sandboxScope} | wc -l`;
  const test = `n=$(${count}); test $n -ge ${least}${most === undefined ? '' : ` -a $n -le ${most}`}`;
  const command = ['/bin/sh', '-c', test, 'sh', ...match];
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
  const user = isUser ? rest.join(':') : context.scriptUser;
  verifyProgram(command, user, statement, context);
  const type = owner.keyword === 'vrrp_sync_group' ? ['type=GROUP', 'priority=0'] : [];
  const options = isGeneric ? [`name=${printCommand(owner.values.slice(0, 1))}`, ...type] : ['arguments=no'];
  const states = isGeneric ? 'all' : statement.keyword.slice('notify_'.length).replace('master_rx_lower_pri', 'split');
  // keepalived sets no time limit.
  const timeout = states === 'stop' ? [] : [`timeout=${printDuration(notifyTimeoutMaxMs)}`];
  return {
    file: statement.file,
    line: statement.line,
    states,
    wasSkipped: !isUser && (rest.length > 0 || context.requiresUser),
    options: [...options, ...timeout, ...userOption(user)],
    command,
  };
}
