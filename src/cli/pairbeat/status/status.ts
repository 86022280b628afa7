/**
 * `pairbeat status`: gets the status from the daemon, and prints it once, or after every change with `--watch`. The
 * exit code reflects the health of the pair. status-text.ts formats the text.
 */

import type { Command } from 'commander';
import { missingSetup } from '../../../admin/procedures/init/missing-setup.ts';
import { switchBegunOn } from '../../../admin/procedures/switch/marker.ts';
import { ask, connect } from '../../../client/connection.ts';
import type { Problem } from '../../../core/base/result.ts';
import { describe } from '../../../messages/catalogue.ts';
import type { Directories } from '../../../protocol/directories.ts';
import { conditionCodes, exitCodeOf, exitCodes } from '../../../protocol/exit-codes.ts';
import type { StatusReport } from '../../../protocol/status.ts';
import { pause } from '../../common/pause.ts';
import { fail, type Invocation, printProblem, succeed } from '../../common/report.ts';
import { wrap } from '../../common/text.ts';
import { type CommonOptions, directoriesOf, invocationOf, type QuerySession, withCommonOptions } from '../session.ts';
import { statusText } from './status-text.ts';

const exitCodesHelp = `\nExit codes: 0 healthy, 190 degraded (for example no failover is possible),
7 a resource is not running, 102 heartbeat is not running.
With "status_exit_code zero" in pairbeat.conf, it is 0 whenever heartbeat runs.`;

export function addStatus(program: Command, session: QuerySession): void {
  const command = program
    .command('status')
    .description('show the nodes, links and resources, and whether the pair would survive a failure')
    .option('--watch', 'redraw on every change until Ctrl-C (with --json: one line per change)')
    .addHelpText('after', exitCodesHelp);
  withCommonOptions(command).action(async (options: CommonOptions & { readonly watch?: boolean }) => {
    const invocation = invocationOf(session, 'status', options);
    const directories = directoriesOf(session, options);
    session.finish(options.watch ? await watch(invocation, directories) : await once(invocation, directories));
  });
}

/** Starting the daemon is no remedy on a host that is not set up. */
function explained(problem: Problem, directories: Directories): Problem {
  if (problem.code !== 'daemon-not-running' || switchBegunOn(directories.stateDir) !== undefined) return problem;
  return missingSetup(directories) ?? problem;
}

async function once(invocation: Invocation, directories: Directories): Promise<number> {
  const { runDir, stateDir } = directories;
  const answer = await ask(runDir, 'status', {});
  if (!answer.ok) {
    const code = fail(invocation, answer.problem, exitCodeOf(answer.problem), explained(answer.problem, directories));
    const node = switchBegunOn(stateDir);
    if (node !== undefined && !invocation.json)
      printProblem(invocation.terminal, 'pairbeat status', { code: 'switch-instead-of-start', fields: { node } });
    return code;
  }
  const status = answer.value;
  const isAlwaysZero = status.configuration.statusExitCode === 'zero';
  // `condition.state` is the daemon's summary of the pair's health. `conditionCodes` gives the codes in the help above.
  const code = isAlwaysZero ? exitCodes.ok : conditionCodes[status.condition?.state ?? 'healthy'];
  succeed(invocation, status, () => statusText(invocation.terminal, status), code);
  const missing = missingSetup(directories);
  if (missing?.code === 'init-unfinished') printProblem(invocation.terminal, invocation.request, missing);
  return code;
}

const clearScreen = '\u001b[H\u001b[2J';

/**
 * Follows the status. On a terminal it keeps reconnecting after the daemon stops, so that a restart can be watched. In
 * a pipe it ends with the daemon.
 */
async function watch(invocation: Invocation, directories: Directories): Promise<number> {
  const { terminal, json } = invocation;
  const { interrupted } = terminal;
  for (;;) {
    const problem = await follow(invocation, directories.runDir);
    if (interrupted.aborted) return exitCodes.ok;
    if (problem === undefined) return exitCodes.ok;
    const explanation = explained(problem, directories);
    if (json || !terminal.interactive) return fail(invocation, problem, exitCodeOf(problem), explanation);
    const { what, meaning } = describe(explanation);
    terminal.out(
      clearScreen + wrap(`${what} ${meaning} Retrying every second; press Ctrl-C to quit.`, terminal.columns, ''),
      'redraw',
    );
    await pause(1000, interrupted);
    if (interrupted.aborted) return exitCodes.ok;
  }
}

/**
 * Prints each new status that the daemon streams. Returns the problem that ended the stream, or undefined if none did.
 */
async function follow(invocation: Invocation, runDir: string): Promise<Problem | undefined> {
  const { terminal, json } = invocation;
  // `read` is the class of rights that is needed: the connection only queries the daemon.
  const connection = await connect(runDir, 'read');
  if (!connection.ok) return connection.problem;
  const close = () => connection.value.close();
  terminal.interrupted.addEventListener('abort', close, { once: true });
  if (terminal.interrupted.aborted) close();
  try {
    let last = '';
    for await (const item of connection.value.stream('watch', {})) {
      if (!item.ok) return item.problem;
      const shown = json
        ? `${JSON.stringify({ request: invocation.request, ...item.value })}\n`
        : draw(invocation, item.value);
      // A new status may differ only in fields that the text does not show.
      if (shown !== last) terminal.out(terminal.interactive && !json ? clearScreen + shown : shown, 'redraw');
      last = shown;
    }
    return undefined;
  } finally {
    terminal.interrupted.removeEventListener('abort', close);
    close();
  }
}

function draw({ terminal }: Invocation, status: StatusReport): string {
  const text = statusText(terminal, status);
  return terminal.interactive ? text : `${text}\n`;
}
