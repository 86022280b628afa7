/** `status`: what `crm_mon -1` shows, in the words of crmsh. */
import { statusCommand } from '../../common/cluster-status/print-status.ts';
import { runCrmCommand } from '../../common/pacemaker/command.ts';
import type { Call } from '../context/command.ts';
import { shadowPath } from '../context/shell-context.ts';
import { pendingText } from './confirm.ts';

const options: Readonly<Record<string, readonly string[]>> = {
  full: ['-r', '-n', '-f', '-o', '-t', '-A'],
  bynode: ['-n'],
  inactive: ['-r'],
  ops: ['-o'],
  timing: ['-t'],
  failcounts: ['-f'],
  attributes: ['-A'],
  verbose: [],
  quiet: [],
  tickets: ['-c'],
  noheaders: ['-D'],
  detail: ['-R'],
  brief: ['-b'],
  simple: ['-s'],
  html: ['--output-as=html'],
  xml: ['--output-as=xml'],
};

export const statusWords: readonly string[] = Object.keys(options);

/** Formats that programs read. */
const isForPrograms = (word: string): boolean => /^(xml|html|simple)$/.test(word);

export async function status(call: Call): Promise<number> {
  const { context, words } = call;
  const unknown = words.find((word) => options[word] === undefined);
  if (unknown !== undefined) return call.misuse(`"${unknown}" is none of ${statusWords.join(', ')}`);
  const { terminal } = context.system;
  const file = context.shadow === undefined ? context.options.file : shadowPath(context.system, context.shadow);
  const environment = file === undefined ? terminal.environment : { ...terminal.environment, CIB_file: file };
  const argv = [
    '-1',
    ...words.flatMap((word) => options[word]!),
    ...(context.options.json ? ['--output-as=json'] : []),
  ];
  const system = Object.create(terminal, { environment: { value: environment } });
  const code = await runCrmCommand('crm_mon', statusCommand, argv, system);
  // Without a cluster nothing waits.
  if (code !== 0 || file !== undefined || context.options.json || words.some(isForPrograms)) return code;
  const snapshot = await context.read();
  if (snapshot.ok) terminal.out(pendingText(snapshot.value));
  return code;
}
