#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `hb_addnode`. */
import { runNodeCommand } from '../cli/heartbeat/node-tools.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runNodeCommand('hb_addnode', argv, terminal));
