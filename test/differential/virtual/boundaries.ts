/**
 * The three places where the product would start a process or use a socket. recorded.test.ts replaces their modules by
 * the functions here, which pass each call to the virtual node that it is meant for. A node is known by its run directory.
 */
import { failure, type Result, success } from '../../../src/core/base/result.ts';
import type { AgentCommand, AgentProcess } from '../../../src/io/process/agent-process.ts';
import type { CibHandler } from '../../../src/planner/cib-server.ts';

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
