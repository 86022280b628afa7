#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `mach_down`. */
import { runMachDown } from '../cli/heartbeat/resource-manager.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess(runMachDown);
