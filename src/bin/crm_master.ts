#!/usr/bin/env node
/** `crm_master`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_master');
