/**
 * Translates the commands of keepalived's `script` and `notify` lines into a program with arguments, as the `check` and
 * `notify` lines of pairbeat.conf take them: with an absolute path. keepalived runs a program without a shell, so `&`,
 * `|` and `>` among its arguments are text.
 */
import type { Place, Report } from './report.ts';
import { refuseValue, type Statement } from './statements.ts';
import { isPlaceholder, splitWords } from './words.ts';

/** What the import knows about the machine on which it runs. */
export interface MachineFacts {
  readonly hostName: string;
  userExists(name: string): boolean;
  /** Returns the path of a program in the system's directories. */
  findProgram(name: string): string | undefined;
  /** Returns the beginning of a script, or undefined if the file is missing or is not a script. */
  scriptText(path: string): string | undefined;
  /** Returns why Pairbeat would not run the program as that user. */
  whyNotRun?(path: string, user: string): string | undefined;
  addressesOf(device: string): readonly string[];
}

export interface Context {
  readonly report: Report;
  readonly machine: MachineFacts;
  /** The statements that nothing has translated. */
  readonly untranslated: Statement[];
}

const shellBuiltIn = /^(exit|if|for|while|cd|source|\.|!|\[\[|\w+=.*)$/;
const controlsKeepalived =
  /^[^#\n]*(\b(systemctl|service|killall|pkill|kill)\b[^#\n]*\bkeepalived(\.service|\.pid)?(?![\w/.-])|init\.d\/keepalived)/m;

/** With `takesArguments`, Pairbeat will append keepalived's four arguments, which a shell must pass on. */
export function commandOf(text: string, place: Place, { report, machine }: Context, takesArguments = false): string[] {
  const words = splitWords(text, 'command');
  const [program, ...rest] = (words ?? []).map((word) => word.text);
  if (words === undefined) return report.refuse('keepalived-syntax', place, { reason: 'quote' }) ?? [];
  if (program === undefined) return refuseValue(report, place, '', 'a command') ?? [];
  if (/^[$<{%_@]|\{\{/.test(program) && isPlaceholder(program))
    return report.refuse('keepalived-placeholder', place) ?? [];
  // Docker's own formats, such as `{{.State}}` and `{{json .State}}`, are no placeholders.
  if (/\{\{\s*(?!end\b|else\b)[A-Za-z_][\w.]*\s*(\}\}|\|)|<%=/.test(text))
    report.refuse('keepalived-placeholder', place);
  if (controlsKeepalived.test(`${text}\n${machine.scriptText(program) ?? ''}`))
    report.remark('keepalived-script-controls', place);
  if (/\p{Cc}/u.test([text, program, ...rest].join('').replaceAll('\t', '')))
    return report.refuse('keepalived-argument', place) ?? [];
  if (shellBuiltIn.test(program) || /^(?!\/).*[|&;<>`(]/.test(program)) {
    const shell = /\/dev\/(tcp|udp)\/|&>|\[\[|^source /.test(text) ? '/bin/bash' : '/bin/sh';
    report.remark('keepalived-shell', place, { shell });
    return takesArguments ? [shell, '-c', `${text} "$@"`, shell] : [shell, '-c', text];
  }
  if (words.some(({ bare }) => /^(\d?[<>]|[|&])|[;&]$|[|`]|&&|\$[({A-Za-z?]/.test(bare)))
    report.remark('keepalived-no-shell', place);
  if (program.startsWith('/')) return [program, ...rest];
  if (program.includes('/')) {
    // As a service, keepalived has the root as its working directory.
    const value = `/${program.replace(/^\.\//, '')}`;
    report.remark('keepalived-read-as', place, { written: program, value });
    return [value, ...rest];
  }
  const path = machine.findProgram(program);
  if (path === undefined) report.remark('keepalived-program', place, { program, reason: 'it is not installed' });
  return path === undefined ? ['/usr/bin/env', program, ...rest] : [path, ...rest];
}

/** Remarks if the command would not run on this machine as it did under keepalived. `owner` is `USER[:GROUP]`. */
export function verifyProgram(
  [program]: readonly string[],
  owner: string,
  place: Statement,
  { report, machine }: Context,
): void {
  if (program === undefined) return;
  const [user = ''] = owner.split(':');
  if (user !== 'root' && /^\s*[^\s/]+(\s|$)/.test(place.values[0] ?? ''))
    report.remark('keepalived-path-search', place, { user });
  const reason = machine.whyNotRun?.(program, user);
  if (!machine.userExists(user)) report.remark('keepalived-user', place, { user });
  else if (reason !== undefined) report.remark('keepalived-program', place, { program, reason });
  else if (machine.scriptText(program)?.startsWith('#!') === false)
    report.remark('keepalived-interpreter', place, { program });
}

export const isUserName = (text: string): boolean => /^[A-Za-z_][\w.-]{0,31}$/.test(text);

/** Returns `USER [GROUP]` as `USER[:GROUP]`. */
export function userOf(names: readonly string[], place: Place, report: Report): string {
  if (names.length === 0 || names.length > 2 || !names.every(isUserName))
    refuseValue(report, place, names.join(' '), 'a user with an optional group');
  return names.join(':');
}

/** Quotes the words for pairbeat.conf. */
export function printCommand(command: readonly string[]): string {
  const quoted = (word: string): string => {
    // Without quotes, a word such as `timeout=5` would be reported as a misplaced option of the line.
    if (/^[\w@%+=:,./-]+$/.test(word) && !/^[a-z]+=/i.test(word)) return word;
    return word.includes("'") ? `"${word.replace(/["\\]/g, '\\$&')}"` : `'${word}'`;
  };
  return command.map(quoted).join(' ');
}
