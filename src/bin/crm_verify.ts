#!/usr/bin/env node
/** `crm_verify`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_verify');
