#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `cl_status`. */
import { runClStatus } from '../cli/heartbeat/cl-status.ts';
import { quietPipes } from './quiet-pipes.ts';

quietPipes('go on');
await runAsProcess(runClStatus);
