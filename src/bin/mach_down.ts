#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `mach_down`. */
import { runMachDown } from '../cli/heartbeat/resource-manager.ts';
import { quietPipes } from './quiet-pipes.ts';

quietPipes('go on');
await runAsProcess(runMachDown);
