#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `req_resource`, which fetches a group from the peer. The command is implemented in
 * src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runReqResource } from '../cli/heartbeat/resource-manager.ts';
import { handleOutputErrors } from './output-errors.ts';
import { resourceServices } from './resource-services.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess(async (argv, terminal) => runReqResource(argv, terminal, await resourceServices()));
