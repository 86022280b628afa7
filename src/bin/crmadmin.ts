#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crmadmin`, which prints the DC and the nodes. The command is implemented
 * in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crmadmin');
