#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `pacemakerd`, which only prints a version for resource agents. The
 * command is implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('pacemakerd');
