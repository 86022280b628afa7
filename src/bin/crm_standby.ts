#!/usr/bin/env node
/** `crm_standby`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_standby');
