#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/**
 * The entry point of Heartbeat's `mach_down`, which reports the takeover of a dead node's groups. The command is
 * implemented in src/cli/heartbeat.
 */
import { runMachDown } from '../cli/heartbeat/resource-manager.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess(runMachDown);
