#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `hb_setsite`. */
import { runNodeCommand } from '../cli/heartbeat/node-tools.ts';
import { quietPipes } from './quiet-pipes.ts';

quietPipes('go on');
await runAsProcess((argv, terminal) => runNodeCommand('hb_setsite', argv, terminal));
