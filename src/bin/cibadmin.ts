#!/usr/bin/env node
/**
 * The entry point of the Pacemaker-compatible `cibadmin`, which reads and changes the CIB as XML. The command is
 * implemented in src/cli/pacemaker.
 */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('cibadmin');
