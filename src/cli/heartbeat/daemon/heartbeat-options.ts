/**
 * Parses the command line of `heartbeat`: the option letters of Heartbeat 3, plus Pairbeat's directory options. The
 * entry point calls it before anything large is loaded, to find out whether this process is to become the daemon.
 */

import { resolve } from 'node:path';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { type OptionTable, optionWarnings, parseOptions } from '../../common/options.ts';
import { directoriesOf, directoryOptions } from '../tool-options.ts';

export type HeartbeatAction =
  'start' | 'stop' | 'reload' | 'restart' | 'status' | 'version' | 'check' | 'defaults' | 'effective' | 'help';

export interface HeartbeatOptions {
  readonly action: HeartbeatAction;
  readonly foreground: boolean;
  /** False with `-l`, which turns real-time priority off. */
  readonly realtime: boolean;
  /** The number of `-d` options, which is added to the configured debug level. */
  readonly debug: number;
  /** `-W`: `-D` prints a wiki table. */
  readonly wiki: boolean;
  readonly directories: Directories;
}

export const heartbeatUsage = `Usage: heartbeat [-dfl] [--ha-dir DIR] [--state-dir DIR] [--run-dir DIR]
       heartbeat -k | -r | -R | -s | -t | -v | -V | -D [-W]

  (none)  start the daemon in the background, unless it is already running
  -f      start it in the foreground
  -k      hand over the resources, stop the daemon, and wait until it exits
  -r      check and reload the configuration; start the daemon if necessary
  -R      restart the daemon, e.g. after an upgrade; resources keep running
  -s      print whether the daemon is running
  -t      check the configuration and exit
  -v      print the effective settings
  -D      print the default of every directive; with -W as a wiki table
  -V      print the version
  -d      raise the debug level (may be repeated)
  -l      do not use real-time priority
  --ha-dir DIR     default: $PAIRBEAT_HA_DIR or /etc/ha.d
  --state-dir DIR  default: $PAIRBEAT_STATE_DIR or /var/lib/heartbeat
  --run-dir DIR    default: $PAIRBEAT_RUN_DIR or /run/heartbeat

Exit codes (LSB): 0 success, 1 error, 2 wrong usage, 3 not supported,
4 not permitted, 6 configuration error.
With -s: 0 running, 1 dead but its PID file exists, 3 not running.\n`;

/**
 * With `isShortOnly` only the letter is accepted, and `long` is just the option's key. Options with the same
 * `exclusive` label exclude each other.
 */
const action = { isShortOnly: true, exclusive: 'action' } as const;
const startOption = { isShortOnly: true } as const;

/**
 * The `long` name of an action is its `HeartbeatAction`. An option with `noEffect` gives a warning, and so does one
 * that is used without an option of its `onlyWith`.
 */
const optionTable: OptionTable = [
  { long: 'stop', short: 'k', ...action, help: 'hand over the resources and stop' },
  { long: 'reload', short: 'r', ...action, help: 'reload the configuration' },
  { long: 'restart', short: 'R', ...action, help: 'restart the daemon and keep the resources running' },
  { long: 'status', short: 's', ...action, help: 'print whether the daemon is running' },
  { long: 'check', short: 't', ...action, help: 'check the configuration' },
  { long: 'defaults', short: 'D', ...action, help: 'print the default of every directive' },
  { long: 'effective', short: 'v', ...action, help: 'print the effective settings' },
  { long: 'version', short: 'V', exclusive: 'action', help: 'print the version' },
  { long: 'help', short: 'h', exclusive: 'action', help: 'print the usage' },
  { long: 'foreground', short: 'f', ...startOption, help: 'run in the foreground' },
  { long: 'no-realtime', short: 'l', ...startOption, help: 'do not use real-time priority' },
  { long: 'debug', short: 'd', ...startOption, help: 'raise the debug level' },
  { long: 'wiki', short: 'W', isShortOnly: true, onlyWith: ['defaults'], help: 'with -D: print a wiki table' },
  { long: 'no-resources', short: 'M', isShortOnly: true, help: 'do not manage resources; refused' },
  {
    long: 'held-resources',
    short: 'C',
    isShortOnly: true,
    value: 'STATE',
    valueIsOptional: true,
    noEffect: true,
    help: 'refused except with -R',
  },
  ...directoryOptions,
];

const actions: readonly HeartbeatAction[] = [
  'stop',
  'reload',
  'restart',
  'status',
  'check',
  'defaults',
  'effective',
  'version',
  'help',
];

/** The actions that can start a daemon, and therefore use `-f`, `-l` and `-d`. */
const startingActions: readonly HeartbeatAction[] = ['start', 'reload', 'restart'];

/**
 * Parses the command line, and calls `warn` for each option without effect. It fails with the problem code `usage` (LSB
 * exit code 2), or `option-not-built` (3) for an option of Heartbeat that would be dangerous to ignore.
 */
export function readHeartbeatOptions(
  argv: readonly string[],
  environment: Readonly<Record<string, string | undefined>>,
  warn: (warning: string) => void = () => undefined,
): Result<HeartbeatOptions> {
  const parsed = parseOptions(argv, optionTable);
  if (!parsed.ok) return parsed;
  const options = parsed.value;
  if (options.words.length > 0) return failure('usage', { reason: `Unexpected argument "${options.words[0]}"` });
  if (options.has('no-resources'))
    return failure('option-not-built', {
      reason: '-M (do not manage resources) is not supported. Use an empty haresources instead.',
    });
  if (options.has('held-resources') && !options.has('restart'))
    return failure('option-not-built', {
      reason:
        '-C (resources held during a restart) is not supported. With -R, the daemon finds the running resources itself.',
    });
  const chosen = actions.find((name) => options.has(name)) ?? 'start';
  for (const warning of optionWarnings(optionTable, options)) warn(warning);
  if (!startingActions.includes(chosen) && options.has('foreground', 'no-realtime', 'debug'))
    warn('-d, -f and -l have an effect only when the daemon is started');
  return success({
    action: chosen,
    foreground: options.has('foreground'),
    realtime: !options.has('no-realtime'),
    debug: options.all('debug').length,
    wiki: options.has('wiki'),
    directories: absolute(directoriesOf(options, environment)),
  });
}

/**
 * Makes the paths absolute, because the daemon runs in `/`. A background daemon starts there before it reads its
 * options.
 */
function absolute({ haDir, stateDir, runDir, logDir }: Directories): Directories {
  return { haDir: resolve(haDir), stateDir: resolve(stateDir), runDir: resolve(runDir), logDir: resolve(logDir) };
}
