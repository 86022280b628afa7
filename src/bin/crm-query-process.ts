/**
 * Runs `crm_mon` or `cibadmin`, as the first argument says. pcs calls these two most often, so the build makes a bundle
 * without the other commands, which crm-command.ts starts.
 */
import { cibadmin } from '../cli/pacemaker/commands/cibadmin.ts';
import { crmMon } from '../cli/pacemaker/crm-mon/crm-mon.ts';
import { runNamedCommand } from './run-crm-command.ts';

/** cached-bundle.ts awaits this when it runs the bundle. */
export const finished = runNamedCommand({ cibadmin, crm_mon: crmMon });
