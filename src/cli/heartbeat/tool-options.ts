/**
 * Parses the command line of Heartbeat's tools (`cl_status`, `hb_standby`, `ResourceManager` ...). Each has its own
 * option table, and all accept `--ha-dir`, `--state-dir` and `--run-dir`. They avoid commander because scripts call
 * them often, and it is slow to load.
 */
import { type Result, success } from '../../core/base/result.ts';
import { type Directories, directoriesFrom } from '../../protocol/directories.ts';
import {
  nonEmpty,
  type OptionDefinition,
  type OptionTable,
  optionWarnings,
  type ParsedOptions,
  type ParserRules,
  parseOptions,
} from '../common/options.ts';
import type { Terminal } from '../common/terminal.ts';

export interface ToolOptions extends ParsedOptions {
  readonly directories: Directories;
}

export const helpOption: OptionDefinition = { long: 'help', short: 'h', help: 'print the usage' };

const directory = { value: 'DIR', check: nonEmpty('a directory') } as const;

export const directoryOptions: OptionTable = [
  { long: 'ha-dir', ...directory, help: 'configuration directory' },
  { long: 'state-dir', ...directory, help: 'state directory' },
  { long: 'run-dir', ...directory, help: 'run directory' },
];

/** Returns the directories from the options, or else from the environment, or else the defaults. */
export function directoriesOf(options: ParsedOptions, environment: Terminal['environment']): Directories {
  const named = { haDir: options.get('ha-dir'), stateDir: options.get('state-dir'), runDir: options.get('run-dir') };
  return directoriesFrom(
    Object.fromEntries(Object.entries(named).filter(([, path]) => path !== undefined)),
    environment,
  );
}

/**
 * Parses the command line of the tool `name`, and prints a warning for each option without effect. It fails with the
 * problem code `usage`.
 */
export function parseToolOptions(
  name: string,
  argv: readonly string[],
  ownOptions: OptionTable,
  terminal: Terminal,
  rules: ParserRules = {},
): Result<ToolOptions> {
  const table = [...ownOptions, ...directoryOptions];
  const parsed = parseOptions(argv, table, rules);
  if (!parsed.ok) return parsed;
  for (const warning of optionWarnings(table, parsed.value)) terminal.error(`${name}: warning: ${warning}\n`);
  return success({ ...parsed.value, directories: directoriesOf(parsed.value, terminal.environment) });
}
