#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
import { runHaLogger } from '../cli/heartbeat/ha-logger.ts';
/** `ha_logger`. */
import { writeScriptLog } from '../daemon/script-log.ts';
import { quietPipes } from './quiet-pipes.ts';

quietPipes('go on');
await runAsProcess((argv, terminal) => runHaLogger(argv, terminal, writeScriptLog));
