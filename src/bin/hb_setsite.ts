#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/**
 * The entry point of Heartbeat's `hb_setsite`, which sets the site of a node. The command is implemented in
 * src/cli/heartbeat.
 */
import { runNodeCommand } from '../cli/heartbeat/node-tools.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runNodeCommand('hb_setsite', argv, terminal));
