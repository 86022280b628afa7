/**
 * The shell beside a pair that runs haresources: what makes sense there leads to the commands of that mode, and the rest says why not.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { cibSocket } from '../../protocol/cib-messages.ts';
import type { Call, Level } from './context/command.ts';
import type { ShellContext } from './context/shell-context.ts';

/** A planner is there in crm mode only; a daemon without one is asked. */
async function runsHaresources({ options, shadow, system }: ShellContext): Promise<boolean> {
  const { runDir } = system.directories;
  if (options.file !== undefined || shadow !== undefined || existsSync(join(runDir, cibSocket.name))) return false;
  if (!existsSync(join(runDir, 'status.sock'))) return false;
  const status = await ask(runDir, 'status', {});
  return status.ok && status.value.resourceManager === 'haresources';
}

/** Commands that ask or change the cluster; all others work as always. */
const isAboutCluster = (level: Level, command: string): boolean =>
  /^(node|resource|maintenance|cibstatus)$/.test(level.name) ||
  (level.name === 'cluster' && /^(rename|crash_test)$/.test(command)) ||
  (level.name === '' && !/^(undo|confirm|report)$/.test(command));

type Translation = (call: Call) => readonly [program: string, ...words: string[]] | undefined;

const status: Translation = () => ['pairbeat', 'status'];
const withGroup =
  (verb: string): Translation =>
  ({ words }) =>
    words[0] === undefined ? undefined : ['pairbeat', verb, words[0]];

/** By level and command. Of another node than this one nobody can give anything away here. */
const translations: Readonly<Record<string, Translation>> = {
  ' status': status,
  'node show': status,
  'resource status': status,
  'resource locate': status,
  'node standby': ({ words, context }) =>
    words[0] === undefined || words[0] === context.system.localNode ? ['hb_standby', 'all'] : ['hb_takeover', 'all'],
  'node online': () => ['hb_takeover', 'local'],
  'resource cleanup': ({ words }) => ['pairbeat', 'cleanup', ...words.slice(0, 1)],
  'resource refresh': ({ words }) => ['pairbeat', 'cleanup', ...words.slice(0, 1)],
  'resource manage': withGroup('manage'),
  'resource unmanage': withGroup('unmanage'),
};

/** @returns undefined where the command works in that mode as in the other one. */
export async function runInHaresourcesMode(level: Level, command: string, call: Call): Promise<number | undefined> {
  if (!isAboutCluster(level, command) || !(await runsHaresources(call.context))) return undefined;
  const translated = translations[`${level.name} ${command}`]?.(call);
  if (translated === undefined)
    return call.refuse({ code: 'crm-haresources-mode', fields: { command: `${level.name} ${command}`.trim() } });
  const [program, ...words] = translated;
  return call.context.system.runProgram(program, words);
}
