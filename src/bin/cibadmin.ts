#!/usr/bin/env node
/** `cibadmin`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('cibadmin');
