#!/usr/bin/env node
import { processTerminal } from '../cli/common/terminal.ts';
/** `cl_respawn`. */
import { runClRespawn } from '../cli/heartbeat/cl-respawn.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
process.exit(await runClRespawn(process.argv.slice(2), processTerminal()));
