#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `crm_resource`, which queries and manages resources. The command is
 * implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_resource');
