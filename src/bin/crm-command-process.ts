/**
 * Runs the Pacemaker-compatible command that the first argument names. The build makes one bundle of this file for all
 * of them, which crm-command.ts starts.
 */

import { crmCommands } from '../cli/pacemaker/all-crm-commands.ts';
import { runNamedCommand } from './run-crm-command.ts';

const agents = async () =>
  (await import('./installed-agents.ts')).agentsOfThisMachine(process.env['OCF_ROOT'] || undefined);

/** cached-bundle.ts awaits this when it runs the bundle. */
export const finished = runNamedCommand(crmCommands, { agents });
