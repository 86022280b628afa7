#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `drbd-peer-outdater`. */
import { runDrbdPeerOutdater } from '../cli/heartbeat/drbd-peer-outdater.ts';
import { handleOutputErrors } from './output-errors.ts';

handleOutputErrors('go on');
await runAsProcess(runDrbdPeerOutdater);
