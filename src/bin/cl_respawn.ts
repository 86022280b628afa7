#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `cl_respawn`, which keeps a program running. The command is implemented in
 * src/cli/heartbeat.
 */

import { processTerminal } from '../cli/common/terminal.ts';
import { runClRespawn } from '../cli/heartbeat/cl-respawn.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
process.exit(await runClRespawn(process.argv.slice(2), processTerminal()));
