#!/usr/bin/env node
/** `crm_mon`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_mon');
