#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_rule`, which checks whether a rule is in effect.
 * The command is implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_rule');
