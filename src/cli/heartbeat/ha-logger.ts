/**
 * `ha_logger`: a line in the log of heartbeat, for scripts. Where that is, ha.cf says; the caller brings the logger,
 * since tools know nothing of files.
 */

import type { Result } from '../../core/base/result.ts';
import { type OptionTable, oneOf } from '../common/options.ts';
import { printProblem } from '../common/report.ts';
import type { Terminal } from '../common/terminal.ts';
import { helpOption, parseToolOptions } from './tool-options.ts';

export interface ScriptLogLine {
  /** The name before the process id. */
  readonly tag: string;
  readonly debug: boolean;
  readonly message: string;
}

export type WriteScriptLog = (haDir: string, line: ScriptLogLine) => Promise<Result<void>>;

const usageText = `usage: ha_logger [-t TAG] [-D ha-log|ha-debug] MESSAGE ...
  Writes MESSAGE where ha.cf has heartbeat write: to logfile and debugfile, and to syslog.
  -t TAG       the name in the line (default: ha_logger)
  -D ha-debug  as a debug message: to the debugfile only
  --ha-dir DIR the directory of ha.cf
Exit: 0 written, 1 wrong use or not written.
`;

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

/** Exit code 1, also for -h, as the original. */
function usage(terminal: Terminal, reason?: string): number {
  if (reason !== undefined) terminal.error(`ha_logger: ${reason}\n`);
  terminal.error(usageText);
  return 1;
}
