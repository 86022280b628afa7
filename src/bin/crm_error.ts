#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_error`, which explains exit codes. The command is implemented in
 * src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_error');
