/**
 * Translates the commands of keepalived's `script` and `notify` lines into a program with arguments, as the `check` and
 * `notify` lines of pairbeat.conf take them: with an absolute path, and with an explicit shell where one is needed.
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
  if (/\{\{\s*[A-Za-z_][\w.]*\s*(\}\}|\|)|<%=/.test(text)) report.refuse('keepalived-placeholder', place);
  if (controlsKeepalived.test(`${text}\n${machine.scriptText(program) ?? ''}`))
    report.remark('keepalived-script-controls', place);
  if (shellBuiltIn.test(program) || words.some(({ bare }) => /[|&;<>`]|\$\(/.test(bare))) {
    const shell = /\/dev\/(tcp|udp)\/|&>|\[\[|^source /.test(text) ? '/bin/bash' : '/bin/sh';
    report.remark('keepalived-shell', place, { shell });
    return takesArguments ? [shell, '-c', `${text} "$@"`, shell] : [shell, '-c', text];
  }
  if (program.startsWith('/')) return [program, ...rest];
  if (program.includes('/')) return refuseValue(report, place, program, 'an absolute path') ?? [];
  const path = machine.findProgram(program);
  return path === undefined ? ['/usr/bin/env', program, ...rest] : [path, ...rest];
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
