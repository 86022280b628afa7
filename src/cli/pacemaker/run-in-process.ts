/**
 * Runs `crm_mon -1` or `cibadmin -Q` inside the planner, which already has the CIB, and returns the output. Resource
 * agents reach this through src/commands/quick.sh, so that their monitors start no Node.js process. The result is
 * undefined for any other command line and after any error, and the script then runs the full program.
 *
 * The planner is the process in crm mode that stores the CIB and runs the scheduler.
 */
import type { CibReading, CibSource } from '../../client/cib-source.ts';
import { failure, type Result } from '../../core/base/result.ts';
import { exitCodes } from '../../protocol/exit-codes.ts';
import { runCrmCommand } from '../common/pacemaker/command.ts';
import type { Terminal } from '../common/terminal.ts';
import { cibadmin } from './commands/cibadmin.ts';
import { crmMon } from './crm-mon/crm-mon.ts';

/** The options allowed here. Each only prints once to standard output. */
const allowedOptions: Readonly<Record<string, RegExp>> = {
  crm_mon: /^(?:-1|--one-shot|--output-as=xml|--as-xml|-[XnrfA])$/,
  cibadmin: /^(?:-Q|--query)$/,
};
const commands = { crm_mon: crmMon, cibadmin } as const;

/** `read` returns the planner's CIB. `file` is the caller's `CIB_file`, which is read instead if it is set. */
export async function runInProcess(
  [name = '', ...argv]: readonly string[],
  read: () => Promise<Result<CibReading>>,
  file: string | undefined,
): Promise<string | undefined> {
  const allowed = Object.hasOwn(allowedOptions, name) ? allowedOptions[name] : undefined;
  if (allowed === undefined || argv.length === 0 || !argv.every((word) => allowed.test(word))) return undefined;
  if (name === 'crm_mon' && !argv.includes('-1') && !argv.includes('--one-shot')) return undefined;
  let text = '';
  let hasFailed = false;
  const cluster: CibSource = {
    name: 'the cluster',
    isLive: true,
    read,
    commit: async () => failure('usage', { reason: 'the CIB cannot be changed here' }),
  };
  const terminal: Terminal = {
    out(part) {
      text += part;
    },
    error() {
      hasFailed = true;
    },
    interactive: false,
    columns: 80,
    environment: file === undefined ? {} : { CIB_file: file },
    interrupted: new AbortController().signal,
    cluster,
  };
  const code = await runCrmCommand(name, commands[name as keyof typeof commands], argv, terminal);
  return code === exitCodes.ok && !hasFailed ? text : undefined;
}
