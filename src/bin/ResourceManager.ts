#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `ResourceManager`. */
import { runResourceManager } from '../cli/heartbeat/resource-manager.ts';
import { quietPipes } from './quiet-pipes.ts';
import { resourceServices } from './resource-services.ts';

quietPipes('go on');
await runAsProcess(async (argv, terminal) => runResourceManager(argv, terminal, await resourceServices()));
