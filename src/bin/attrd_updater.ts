#!/usr/bin/env node
/** `attrd_updater`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('attrd_updater');
