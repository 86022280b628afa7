#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `cl_status`. */
import { runClStatus } from '../cli/heartbeat/cl-status.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess(runClStatus);
