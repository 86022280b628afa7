#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `iso8601`, which parses dates and durations.
 * The command is implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('iso8601');
