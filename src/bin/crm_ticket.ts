#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_ticket`, which lists tickets.
 * The command is implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_ticket');
