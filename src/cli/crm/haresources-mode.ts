/**
 * Handles crm commands on a cluster that runs in haresources mode, which has no CIB.
 *
 * The shell calls `runInHaresourcesMode` before every command. A command with an equivalent in that mode is translated:
 * for example, `crm node standby` runs `hb_standby all`. Other commands that need the cluster are refused with an
 * explanation.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ask } from '../../client/connection.ts';
import { cibSocket } from '../../protocol/cib-messages.ts';
import type { Call, Level } from './context/command.ts';
import type { ShellContext } from './context/shell-context.ts';

/**
 * Returns whether the shell works on a live cluster in haresources mode. The CIB socket exists only in crm mode; if it
 * is missing, the daemon is asked.
 */
async function runsHaresources({ options, shadow, system }: ShellContext): Promise<boolean> {
  const { runDir } = system.directories;
  if (options.file !== undefined || shadow !== undefined || existsSync(join(runDir, cibSocket.name))) return false;
  if (!existsSync(join(runDir, 'status.sock'))) return false;
  const status = await ask(runDir, 'status', {});
  return status.ok && status.value.resourceManager === 'haresources';
}

/** Returns whether a command queries or changes the cluster. All other commands work the same in both modes. */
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

/**
 * The equivalent of each command, by level and keyword. Only the local node can give up its resources, so standby of
 * the peer becomes a takeover.
 */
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

/** Runs or refuses the command, and returns its exit code. Returns undefined if the command should run normally. */
export async function runInHaresourcesMode(level: Level, command: string, call: Call): Promise<number | undefined> {
  if (!isAboutCluster(level, command) || !(await runsHaresources(call.context))) return undefined;
  const translated = translations[`${level.name} ${command}`]?.(call);
  if (translated === undefined)
    return call.refuse({ code: 'crm-haresources-mode', fields: { command: `${level.name} ${command}`.trim() } });
  const [program, ...words] = translated;
  return call.context.system.runProgram(program, words);
}
