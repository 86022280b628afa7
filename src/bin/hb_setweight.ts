#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `hb_setweight`, which sets the weight of a node. The command is implemented in
 * src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runNodeCommand } from '../cli/heartbeat/node-tools.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runNodeCommand('hb_setweight', argv, terminal));
