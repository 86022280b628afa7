#!/usr/bin/env node
/** `crm_error`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_error');
