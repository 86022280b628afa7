#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `hb_standby`. */
import { runHandover } from '../cli/heartbeat/handover.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runHandover('hb_standby', argv, terminal));
