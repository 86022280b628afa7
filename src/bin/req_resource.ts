#!/usr/bin/env node
import { runAsProcess } from '../cli/common/terminal.ts';
/** `req_resource`. */
import { runReqResource } from '../cli/heartbeat/resource-manager.ts';
import { quietPipes } from './quiet-pipes.ts';
import { resourceServices } from './resource-services.ts';

quietPipes('go on');
await runAsProcess(async (argv, terminal) => runReqResource(argv, terminal, await resourceServices()));
