/**
 * The places where the product would start a process or use a socket. mocks.ts replaces their modules by
 * the functions here, which pass each call to the virtual node that it is meant for. A node is known by its run directory.
 */
import { PassThrough } from 'node:stream';
import { plannerCibSource } from '../../../../src/client/cib-request.ts';
import type { CibSource } from '../../../../src/client/cib-source.ts';
import { failure, type Result, success } from '../../../../src/core/base/result.ts';
import type { AgentCommand, AgentProcess } from '../../../../src/io/process/agent-process.ts';
import type { CibHandler } from '../../../../src/planner/cib-server.ts';
import { readCibQuestion } from '../../../../src/protocol/cib-messages.ts';

export interface Endpoints {
  agent?: (command: AgentCommand) => AgentProcess;
  cib?: CibHandler;
  control?: (verb: string, args: unknown) => Promise<Result<unknown>>;
}

export const endpoints = new Map<string, Endpoints>();

export function runAgentProcess(command: AgentCommand): AgentProcess {
  return endpoints.get(command.environment['PAIRBEAT_RUN_DIR']!)!.agent!(command);
}

export async function serveCib(runDir: string, _access: unknown, handle: CibHandler): Promise<Result<void>> {
  endpoints.get(runDir)!.cib = handle;
  return success(undefined);
}

export async function ask(runDir: string, verb: string, args: unknown): Promise<Result<unknown>> {
  return endpoints.get(runDir)?.control?.(verb, args) ?? failure('daemon-not-running', { directory: runDir });
}

/** Returns the CIB of the node's planner, as root reaches it through `cib.sock`. */
export function cibOf(runDir: string): CibSource {
  return plannerCibSource('the cluster', true, async () => {
    const handle = endpoints.get(runDir)?.cib;
    if (handle === undefined) return failure('planner-gone');
    const [input, output] = [new PassThrough(), new PassThrough()];
    output.once('data', async (line) => {
      const answer = await handle(readCibQuestion(String(line))!, { name: 'root', isRoot: true });
      input.write(`${JSON.stringify(answer)}\n`);
    });
    return success({ input, output, close: () => undefined });
  });
}

/** Only a running planner serves a CIB here: the virtual disk cannot be read from outside. */
export async function openCib(place: {
  directories?: { runDir: string };
  environment?: NodeJS.ProcessEnv;
}): Promise<Result<CibSource>> {
  const runDir = place.directories?.runDir ?? place.environment!['PAIRBEAT_RUN_DIR']!;
  if (endpoints.get(runDir)?.cib === undefined) return failure('daemon-not-running', { directory: runDir });
  return success(cibOf(runDir));
}
