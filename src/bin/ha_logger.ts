#!/usr/bin/env node
/** `ha_logger`. */
import { writeScriptLog } from '../admin/local/script-log.ts';
import { runAsProcess } from '../cli/common/terminal.ts';
import { runHaLogger } from '../cli/heartbeat/ha-logger.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runHaLogger(argv, terminal, writeScriptLog));
