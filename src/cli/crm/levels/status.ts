/**
 * `crm status`. It translates crmsh's keywords, such as `bynode`, into options of `crm_mon -1`, and runs the same
 * renderer as that command. It also adds a note if a commit awaits confirmation.
 */
import { directoriesFrom } from '../../../protocol/directories.ts';
import { statusCommand } from '../../common/cluster-status/print-status.ts';
import { askContactCause, contactCauseText } from '../../common/contact-cause.ts';
import { runCrmCommand } from '../../common/pacemaker/command.ts';
import type { Call } from '../context/command.ts';
import { flagsWithoutEffect, type Syntax } from '../context/syntax.ts';
import { pendingText } from './confirm.ts';

const crmMonOptions: Readonly<Record<string, readonly string[]>> = {
  full: ['-r', '-n', '-f', '-o', '-t', '-A'],
  bynode: ['-n'],
  inactive: ['-r'],
  ops: ['-o'],
  timing: ['-t'],
  failcounts: ['-f'],
  attributes: ['-A'],
  tickets: ['-c'],
  noheaders: ['-D'],
  detail: ['-R'],
  brief: ['-b'],
  simple: ['-s'],
  html: ['--output-as=html'],
  xml: ['--output-as=xml'],
};

export const statusSyntax: Syntax = {
  forms: [`[${Object.keys(crmMonOptions).join('|')} ...]`],
  options: flagsWithoutEffect('verbose', 'quiet'),
};

/** Returns whether the keyword selects a machine-readable format, to which no note may be added. */
const isMachineFormat = (word: string): boolean => /^(xml|html|simple)$/.test(word);

export async function status(call: Call): Promise<number> {
  const { context, words } = call;
  const formats = new Set([...words.filter(isMachineFormat), ...(context.options.json ? ['--json'] : [])]);
  if (formats.size > 1) return call.misuse(`${[...formats].join(' and ')} cannot be combined`);
  const { terminal } = context.system;
  const { file } = context;
  const environment = { ...terminal.environment, CIB_file: file, CIB_shadow: undefined };
  const argv = [
    '-1',
    ...words.flatMap((word) => crmMonOptions[word]!),
    ...(context.options.json ? ['--output-as=json'] : []),
  ];
  const statusTerminal = Object.create(terminal, { environment: { value: environment } });
  const code = await runCrmCommand('crm_mon', statusCommand, argv, statusTerminal);
  // Only the running cluster reports an unconfirmed commit, and the note is only for people.
  if (code !== 0 || file !== undefined || context.options.json || words.some(isMachineFormat)) return code;
  const snapshot = await context.read();
  if (snapshot.ok) terminal.out(pendingText(snapshot.value));
  // On a terminal, the renderer has printed the cause.
  const cause = terminal.interactive
    ? undefined
    : await askContactCause(directoriesFrom({}, terminal.environment).runDir);
  if (cause !== undefined) terminal.error(contactCauseText(cause, terminal.columns));
  return code;
}
