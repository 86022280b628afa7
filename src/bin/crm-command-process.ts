/**
 * Runs the Pacemaker-compatible command that the first argument names. The build makes one bundle of this file for all
 * of them, which crm-command.ts starts.
 */

import { runCrmCommand } from '../cli/common/pacemaker/command.ts';
import { runAsProcess } from '../cli/common/terminal.ts';
import { crmCommands } from '../cli/pacemaker/all-crm-commands.ts';
import { handleOutputErrors } from './output-errors.ts';

const agents = async () =>
  (await import('./installed-agents.ts')).agentsOfThisMachine(process.env['OCF_ROOT'] || undefined);

// Exit if the output cannot be written, as after a closed pipe.
handleOutputErrors('end');
/** cached-bundle.ts awaits this when it runs the bundle. */
export const finished = runAsProcess(([name = '', ...argv], terminal) =>
  runCrmCommand(name, crmCommands[name]!, argv, { ...terminal, agents }),
);
