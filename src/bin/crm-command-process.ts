/** The commands of crm mode, dispatched by name: what scripts/bundle.mjs makes one file of. */

import { runAsProcess } from '../cli/common/terminal.ts';
import { crmCommands } from '../cli/pacemaker/all-crm-commands.ts';
import { runCrmCommand } from '../cli/pacemaker/commands/command.ts';
import { quietPipes } from './quiet-pipes.ts';

const agents = async () => (await import('./agents-here.ts')).agentsHere(process.env['OCF_ROOT'] || undefined);

quietPipes('end');
export const finished = runAsProcess(([name = '', ...argv], terminal) =>
  runCrmCommand(name, crmCommands[name]!, argv, { ...terminal, agents }),
);
