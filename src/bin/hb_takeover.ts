#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `hb_takeover`, which fetches resources from the peer. The command is implemented in
 * src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runHandover } from '../cli/heartbeat/handover.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess((argv, terminal) => runHandover('hb_takeover', argv, terminal));
