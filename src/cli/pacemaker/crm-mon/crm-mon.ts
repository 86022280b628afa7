/**
 * `crm_mon`: shows the status of the cluster. A single status is printed by `common/cluster-status/print-status.ts`.
 * This file adds the modes that keep running: redrawing a terminal, rewriting an output file, and doing that in the
 * background (`--daemonize`).
 *
 * While it keeps running, it also reads keys that toggle display options, and runs the program of `--external-agent`
 * after each new resource operation.
 */
// The background process must outlive this command, so execa is not used.
import { spawn } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { writePidFile } from '../../../admin/pid-file.ts';
import { exitCodes } from '../../../protocol/exit-codes.ts';
import {
  formatOf,
  intervalMs,
  outputFile,
  readSnapshot,
  renderStatus,
  statusCommand,
  statusOptions,
  writeStatusOutput,
} from '../../common/cluster-status/print-status.ts';
import { selectSections } from '../../common/cluster-status/sections.ts';
import {
  Call,
  type CrmCommand,
  cannotCreateExitCode,
  duration,
  withoutEffect,
  writeOutputFile,
} from '../../common/pacemaker/command.ts';
import { pause } from '../../common/pause.ts';
import { newOperationsSince, notifyAgent, type SeenOperations } from './external-agent.ts';
import { applyKey, Keyboard, keysText } from './keys.ts';

export const crmMon: CrmCommand = {
  ...statusCommand,
  optionTable: [
    ...statusOptions,
    {
      long: 'interval',
      short: 'i',
      value: 'TIME',
      check: duration,
      help: 'time between updates (default: 5s, minimum: 1s)',
    },
    { long: 'daemonize', short: 'd', help: 'run in the background; needs --output-to or --as-html' },
    {
      long: 'pid-file',
      short: 'p',
      value: 'FILE',
      onlyWith: ['daemonize'],
      help: 'with -d: write the process ID to FILE',
    },
    { long: 'external-agent', short: 'E', value: 'PROGRAM', help: 'run PROGRAM after each resource operation' },
    {
      long: 'external-recipient',
      short: 'e',
      value: 'WORDS',
      onlyWith: ['external-agent'],
      help: 'with -E: pass WORDS in CRM_notify_recipient',
    },
    { long: 'disable-ncurses', short: 'N', help: 'do not read keys, and do not clear the screen' },
    { long: 'watch-fencing', short: 'W', ...withoutEffect },
    { long: 'quiet', short: 'Q', ...withoutEffect },
    { long: 'help', short: '?', aliases: ['help-all'], help: 'print this help' },
  ],
  async run(call) {
    const { options } = call;
    // An unknown section is left to the one-shot command, which reports it as a usage error. `false` selects the
    // default sections of text output, and not those of XML.
    if (!selectSections(options, false).ok) return statusCommand.run(call);
    if (options.has('daemonize')) return startInBackground(call);
    if (isRepeated(call)) return watch(call);
    for (const name of ['interval', 'external-agent']) {
      // In HTML, the interval still tells the browser how often to reload the page.
      const isPageRefresh = name === 'interval' && formatOf(call) === 'html';
      if (options.has(name) && !isPageRefresh)
        call.warn(`--${name} has no effect, because the status is printed only once`);
    }
    return statusCommand.run(call);
  },
};

/** Text and HTML are repeated on a terminal and into a file. A pipe gets one status, as with `--one-shot`. */
function isRepeated(call: Call): boolean {
  if (call.options.has('one-shot', 'simple-status') || !['text', 'html'].includes(formatOf(call))) return false;
  return call.terminal.interactive || outputFile(call) !== undefined;
}

const clearScreen = '\u001b[H\u001b[2J';
/** How long the list of keys stays on the screen if no key is pressed. */
const keyListMs = 3_600_000;

/** Updates the status until the user quits. While the cluster cannot be reached, the last status stays. */
async function watch(firstCall: Call): Promise<number> {
  const { terminal, name, argv, request } = firstCall;
  const { interrupted } = terminal;
  const isOnScreen = outputFile(firstCall) === undefined && !firstCall.options.has('disable-ncurses');
  const keyboard = isOnScreen && process.stdin.isTTY ? new Keyboard(process.stdin) : undefined;
  const draw = (text: string): boolean => writeStatusOutput(firstCall, isOnScreen ? clearScreen + text : text);
  const agent = firstCall.options.get('external-agent');
  let seen: SeenOperations | undefined;
  // A key toggles an option, so each round has its own call.
  let call = firstCall;
  for (;;) {
    const snapshot = await readSnapshot(call);
    const shown = selectSections(call.options, false);
    if (snapshot.ok && shown.ok) {
      if (!draw(renderStatus(call, formatOf(call), snapshot.value, shown.value))) return cannotCreateExitCode;
      const operations = newOperationsSince(seen ?? new Map(), snapshot.value.histories);
      // The operations of the first round happened before crm_mon was started.
      if (agent !== undefined && seen !== undefined)
        notifyAgent(agent, call.options.get('external-recipient') ?? '', operations.fresh);
      seen = operations.now;
    }
    let key: string | undefined;
    if (keyboard === undefined) await pause(intervalMs(call), interrupted);
    else key = await keyboard.next(intervalMs(call), interrupted);
    if (key === '?') {
      draw(keysText(call.options));
      key = await keyboard?.next(keyListMs, interrupted);
    }
    // `applyKey` returns undefined for a key that quits, such as `q`.
    const options = key === undefined ? call.options : applyKey(call.options, key);
    if (interrupted.aborted || options === undefined) {
      keyboard?.close();
      return exitCodes.ok;
    }
    call = new Call(name, argv, options, terminal, request);
  }
}

const startTimeoutMs = 5000;

/**
 * Starts `crm_mon` again without `--daemonize` and without a terminal. It returns when the output file exists, or after
 * 5 s.
 */
async function startInBackground(call: Call): Promise<number> {
  const { options, terminal } = call;
  const file = outputFile(call);
  const pidFile = options.get('pid-file');
  if (file === undefined) {
    terminal.error('crm_mon: --daemonize needs --output-to or --as-html with a file\n');
    return exitCodes.usage;
  }
  const child = spawn(process.execPath, [process.argv[1]!, ...backgroundArguments(call)], {
    detached: true,
    stdio: 'ignore',
    cwd: '/',
  });
  child.unref();
  if (pidFile !== undefined && !writeOutputFile('crm_mon', terminal, () => writePidFile(pidFile, `${child.pid}\n`))) {
    child.kill();
    return cannotCreateExitCode;
  }
  const untilMs = Date.now() + startTimeoutMs;
  while (!existsSync(file) && child.exitCode === null && Date.now() < untilMs && !terminal.interrupted.aborted)
    await pause(20, terminal.interrupted);
  if (child.exitCode === null) return exitCodes.ok;
  if (pidFile !== undefined) rmSync(pidFile, { force: true });
  if (child.exitCode !== 0)
    terminal.error('crm_mon: The background process has failed. Run it without --daemonize to see why.\n');
  return child.exitCode;
}

/**
 * Returns the options for the background process. Output files get absolute paths, because that process runs in `/`.
 * `--pid-file` has no effect there, but the agent ClusterMon recognizes its process by that file's name.
 */
export function backgroundArguments({ options }: Pick<Call, 'options'>): string[] {
  return options.order
    .filter(({ long }) => long !== 'daemonize')
    .map(({ long, value }) => {
      if (long === 'output-to' || long === 'as-html') return `--${long}=${resolve(value)}`;
      return value === '' ? `--${long}` : `--${long}=${value}`;
    });
}
