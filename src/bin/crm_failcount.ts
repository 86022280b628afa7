#!/usr/bin/env node
/** `crm_failcount`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_failcount');
