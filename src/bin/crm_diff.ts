#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_diff`, which compares two CIBs. The command is implemented in
 * src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_diff');
