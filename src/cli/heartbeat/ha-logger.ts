/**
 * `ha_logger`: lets a script write a line to the log destinations that ha.cf configures. This file parses the command
 * line. The entry point passes in the function that writes (src/admin/local/script-log.ts).
 */

import type { Result } from '../../core/base/result.ts';
import { type OptionTable, oneOf } from '../common/options.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

export interface ScriptLogLine {
  /** The program name that appears before the process ID. */
  readonly tag: string;
  readonly debug: boolean;
  readonly message: string;
}

export type WriteScriptLog = (haDir: string, line: ScriptLogLine) => Promise<Result<void>>;

const usageText = `usage: ha_logger [-t TAG] [-D ha-log|ha-debug] MESSAGE ...
Write MESSAGE to the logfile, debugfile and syslog facility set in ha.cf.
  -t TAG        the program name in the log line (default: ha_logger)
  -D ha-debug   write a debug message, only to the debugfile
  --ha-dir DIR  the directory of ha.cf
Exit codes: 0 written, 1 wrong usage or not written.\n`;

const optionTable: OptionTable = [
  helpOption,
  { long: 'tag', short: 't', isShortOnly: true, value: 'TAG', help: 'the program name in the log line' },
  {
    long: 'log',
    short: 'D',
    isShortOnly: true,
    value: 'LOG',
    check: oneOf('ha-log', 'ha-debug'),
    help: 'the log to write to',
  },
];

export async function runHaLogger(argv: readonly string[], terminal: Terminal, write: WriteScriptLog): Promise<number> {
  const parsed = parseToolOptions('ha_logger', argv, optionTable, terminal);
  if (!parsed.ok) return usage(terminal, String(parsed.problem.fields['reason']));
  const options = parsed.value;
  if (options.has('help')) return usage(terminal);
  if (options.words.length === 0) return usage(terminal, 'the message is missing');
  const written = await write(options.directories.haDir, {
    tag: options.get('tag') ?? 'ha_logger',
    debug: options.get('log') === 'ha-debug',
    message: options.words.join(' '),
  });
  if (written.ok) return 0;
  printProblem(terminal, 'ha_logger', written.problem);
  return 1;
}

/** Prints the usage and returns 1. Heartbeat's tool also exits with 1 for `-h`. */
function usage(terminal: Terminal, reason?: string): number {
  if (reason !== undefined) terminal.error(`ha_logger: ${reason}\n`);
  terminal.error(usageText);
  return 1;
}
