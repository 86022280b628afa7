#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_standby`, which manages a node's standby attribute. The command is
 * implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_standby');
