#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `attrd_updater`, which manages transient node attributes. The command is
 * implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('attrd_updater');
