#!/usr/bin/env node
/** `crmadmin`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crmadmin');
