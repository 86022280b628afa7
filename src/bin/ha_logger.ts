#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `ha_logger`, which writes a script's message to the daemon's log. The command is
 * implemented in src/cli/heartbeat.
 */
import { writeScriptLog } from '../admin/local/script-log.ts';
import { runAsProcess } from '../cli/common/terminal.ts';
import { runHaLogger } from '../cli/heartbeat/ha-logger.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runHaLogger(argv, terminal, writeScriptLog));
