#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `mach_down`, which reports the takeover of a dead node's groups. The command is
 * implemented in src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runMachDown } from '../cli/heartbeat/resource-manager.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess(runMachDown);
