/** Has the agent host run the program `procedure-step` or `postgresql-setup` for one step, at the request of root on either node. */

import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Engine } from '../../core/engine.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import { productFile } from '../../io/system/product-files.ts';
import {
  type AgentHost,
  type HookCall,
  type HookOutcome,
  postgresqlSetupQueue,
  procedureQueuePrefix,
} from '../../ports/agents.ts';
import type { Directories } from '../../protocol/directories.ts';
import { packedLengthMax, type SetupAnswer, stepTimeoutMs } from '../../protocol/postgresql-setup.ts';
import type { PeerChannel } from '../peer/channel.ts';
import { namesFor, type RelayedRequest, SetupRelay } from './setup-relay.ts';

interface SetupParts {
  readonly engine: Engine;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly directories: Directories;
  readonly crm?: object;
}

export const createSetupRelay = (parts: SetupParts, channel: PeerChannel): SetupRelay =>
  new SetupRelay({
    channel,
    ownGeneration: () => parts.engine.node.generation,
    perform: (request) => perform(parts, request),
  });

async function perform(parts: SetupParts, request: RelayedRequest): Promise<Result<SetupAnswer>> {
  const names = namesFor(request);
  // A command that needs crm mode refuses before it asks for a step.
  if (parts.crm === undefined && !('table' in request)) return failure(names.needsCrm);
  const { runDir, stateDir, haDir, logDir } = parts.directories;
  const node = parts.engine.node.options.self;
  const resultFile = join(runDir, `step-result-${randomUUID()}`);
  const common = [request.step, node, runDir, stateDir, resultFile];
  const call: HookCall = {
    file: process.execPath,
    ...('table' in request
      ? {
          args: [productFile('dist/bin/procedure-step.js'), ...common, haDir, logDir, request.table],
          queue: procedureQueuePrefix + request.table,
        }
      : { args: [productFile('dist/bin/postgresql-setup.js'), ...common], queue: postgresqlSetupQueue }),
    environment: { PAIRBEAT_SETUP_INPUT: request.packed },
    timeoutMs: stepTimeoutMs,
    isQuiet: true,
  };
  const outcome = await new Promise<HookOutcome | undefined>((resolve) => parts.host.runHook(call, resolve));
  try {
    const result = readPlainFile(resultFile, packedLengthMax);
    rmSync(resultFile, { force: true });
    if (result !== undefined) return success({ packed: result.toString() });
    const reason = `${outcome?.said ?? outcome?.how ?? 'The agent host was lost'}.`;
    return failure(names.failed, { node, reason });
  } catch (error) {
    return failure(names.failed, { node, reason: `${(error as Error).message}.` });
  }
}
