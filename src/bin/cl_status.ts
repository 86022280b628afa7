#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `cl_status`, which answers scripts' queries about the pair. The command is implemented
 * in src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runClStatus } from '../cli/heartbeat/cl-status.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess(runClStatus);
