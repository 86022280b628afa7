#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `ResourceManager`. */
import { runResourceManager } from '../cli/heartbeat/resource-manager.ts';
import { handleOutputErrors } from './output-errors.ts';
import { resourceServices } from './resource-services.ts';

handleOutputErrors('go on');
await runAsProcess(async (argv, terminal) => runResourceManager(argv, terminal, await resourceServices()));
