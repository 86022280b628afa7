#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/**
 * The entry point of Heartbeat's `cl_status`, which answers scripts' queries about the pair. The command is implemented
 * in src/cli/heartbeat.
 */
import { runClStatus } from '../cli/heartbeat/cl-status.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess(runClStatus);
