#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `stonith_admin`, which fences nodes and queries fence devices. The
 * command is implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('stonith_admin');
