#!/usr/bin/env node
/** `crm_attribute`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('crm_attribute');
