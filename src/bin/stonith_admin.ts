#!/usr/bin/env node
/** `stonith_admin`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('stonith_admin');
