/** Has the agent host run the program `postgresql-setup` for one step, at the request of root on either node. */
import { randomUUID } from 'node:crypto';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { failure, type Result, success } from '../../core/base/result.ts';
import type { Engine, EngineEvent } from '../../core/engine.ts';
import { readPlainFile } from '../../io/files/plain-file.ts';
import { productFile } from '../../io/system/product-files.ts';
import { type AgentHost, type HookCall, type HookOutcome, postgresqlSetupQueue } from '../../ports/agents.ts';
import type { Clock } from '../../ports/clock.ts';
import type { Directories } from '../../protocol/directories.ts';
import {
  packedLengthMax,
  type SetupAnswer,
  type SetupRequest,
  stepTimeoutMs,
} from '../../protocol/postgresql-setup.ts';
import { SetupRelay } from './setup-relay.ts';

interface SetupParts {
  readonly engine: Engine;
  readonly clock: Pick<Clock, 'nowUs'>;
  readonly host: Pick<AgentHost, 'runHook'>;
  readonly directories: Directories;
  readonly crm?: object;
}

export function createSetupRelay(parts: SetupParts, feed: (event: EngineEvent) => void): SetupRelay {
  const { engine, clock } = parts;
  const dest = engine.node.options.peer;
  return new SetupRelay({
    peerName: dest,
    peer: () =>
      engine.node.peer.presence === 'up'
        ? {
            generation: engine.node.peer.generation,
            capabilities: engine.transport.peer?.capabilities.split(',') ?? [],
          }
        : undefined,
    authentication: () => engine.transport.authentication,
    send: (message) => feed({ to: 'transport', event: { type: 'send', nowUs: clock.nowUs(), message, dest } }),
    perform: (request) => perform(parts, request),
  });
}

async function perform(parts: SetupParts, { step, packed }: SetupRequest): Promise<Result<SetupAnswer>> {
  if (parts.crm === undefined) return failure('postgresql-needs-crm');
  const { runDir, stateDir } = parts.directories;
  const node = parts.engine.node.options.self;
  const resultFile = join(runDir, `postgresql-setup-${randomUUID()}`);
  const call: HookCall = {
    file: process.execPath,
    args: [productFile('dist/bin/postgresql-setup.js'), step, node, runDir, stateDir, resultFile],
    environment: { PAIRBEAT_SETUP_INPUT: packed },
    timeoutMs: stepTimeoutMs,
    queue: postgresqlSetupQueue,
    isQuiet: true,
  };
  const outcome = await new Promise<HookOutcome | undefined>((resolve) => parts.host.runHook(call, resolve));
  try {
    const result = readPlainFile(resultFile, packedLengthMax);
    rmSync(resultFile, { force: true });
    if (result !== undefined) return success({ packed: result.toString() });
    const reason = `${outcome?.said ?? outcome?.how ?? 'The agent host was lost'}.`;
    return failure('postgresql-step-failed', { node, reason });
  } catch (error) {
    return failure('postgresql-step-failed', { node, reason: `${(error as Error).message}.` });
  }
}
