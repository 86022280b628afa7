#!/usr/bin/env node
/** `crm_resource`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_resource');
