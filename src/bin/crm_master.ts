#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_master`, which manages promotion scores. The command is implemented
 * in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_master');
