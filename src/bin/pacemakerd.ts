#!/usr/bin/env node
/** `pacemakerd`. */
import { runPacemakerCommand } from './crm-command.ts';

await runPacemakerCommand('pacemakerd');
