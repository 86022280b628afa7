#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `pacemaker-fenced`, which only describes the parameters of fence devices.
 * The command is implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('pacemaker-fenced');
