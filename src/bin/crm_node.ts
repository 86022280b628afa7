#!/usr/bin/env node
/** `crm_node`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_node');
