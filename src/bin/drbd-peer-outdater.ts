#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `drbd-peer-outdater`, DRBD's fence-peer handler. The command is implemented in
 * src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runDrbdPeerOutdater } from '../cli/heartbeat/drbd-peer-outdater.ts';
import { handleOutputErrors } from './output-errors.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess(runDrbdPeerOutdater);
