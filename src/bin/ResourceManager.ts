#!/usr/bin/env node
/**
 * The entry point of Heartbeat's `ResourceManager`, which queries and moves single haresources groups. The command is
 * implemented in src/cli/heartbeat.
 */

import { runAsProcess } from '../cli/common/terminal.ts';
import { runResourceManager } from '../cli/heartbeat/resource-manager.ts';
import { handleOutputErrors } from './output-errors.ts';
import { resourceServices } from './resource-services.ts';

// Finish the command even if its output cannot be written, as after a closed pipe.
handleOutputErrors('go on');
await runAsProcess(async (argv, terminal) => runResourceManager(argv, terminal, await resourceServices()));
