#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_failcount`, which reads and resets fail counts. The command is
 * implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_failcount');
