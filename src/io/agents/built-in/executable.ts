/**
 * Runs a built-in agent as a standard OCF executable, for other cluster managers and for manual use
 * (`src/bin/agent-face.ts`). Parameters come from the `OCF_RESKEY_*` variables, the action is the only argument, and
 * the result is the exit code. The process exits right after the action, so an address is announced only once and
 * conflicts are not monitored.
 *
 * A built-in agent is Pairbeat's own implementation of an agent such as IPaddr2. Normally it runs inside a long-lived
 * process of the cluster.
 */
import {
  type AgentContext,
  type AgentResult,
  type BuiltInAgent,
  type MachineTools,
  type NetworkTools,
  type OcfExitCode,
  ocf,
  type PacketFilter,
} from '../../../../resource-agents/context.ts';
import { metaData } from '../../../../resource-agents/meta-data.ts';
import type { Clock } from '../../../ports/clock.ts';
import { createPacketFilter } from '../../netfilter/packet-filter.ts';
import { createMachineTools } from './machine-tools.ts';

export interface ExecutableSystem {
  readonly net: () => NetworkTools;
  readonly filter?: PacketFilter;
  readonly clock: Clock;
  readonly environment: Readonly<Record<string, string | undefined>>;
  output(text: string): void;
  errorOutput(text: string): void;
}

const parameterPrefix = 'OCF_RESKEY_';

export async function runAsExecutable(
  agent: BuiltInAgent,
  action: string,
  system: ExecutableSystem,
): Promise<OcfExitCode> {
  if (action === 'meta-data') {
    system.output(metaData(agent.description));
    return ocf.success;
  }
  if (action === 'usage' || action === 'help') {
    system.output(`usage: ${agent.description.name} ${actionNames(agent)}\n`);
    return ocf.success;
  }
  const parameters = parametersFrom(system.environment);
  const valid = agent.validate(parameters);
  if (!valid.ok) {
    // Pacemaker shows a line with this prefix as the reason for the failure.
    system.errorOutput(`ocf-exit-reason:${agent.explain(valid.problem)}\n`);
    // OCF_ERR_CONFIGURED: the parameters are invalid.
    return ocf.configured;
  }
  const answer = await performAction(agent, action, () => contextFor(parameters, system));
  if (answer === undefined) {
    system.errorOutput(`usage: ${agent.description.name} ${actionNames(agent)}\n`);
    return ocf.unimplemented;
  }
  if (answer.reason !== undefined) system.errorOutput(`ocf-exit-reason:${answer.reason}\n`);
  return answer.exitCode;
}

async function performAction(
  agent: BuiltInAgent,
  action: string,
  context: () => AgentContext,
): Promise<AgentResult | undefined> {
  switch (action) {
    case 'start':
      return agent.start(context());
    case 'stop':
      return agent.stop(context());
    case 'status':
    case 'monitor':
      return agent.monitor(context());
    case 'validate-all':
      // The caller has already validated the parameters.
      return { exitCode: ocf.success };
    default:
      // These are actions that only some agents have, such as `promote` and `demote`.
      return agent.extraActions?.[action]?.(context());
  }
}

function parametersFrom(environment: ExecutableSystem['environment']): Record<string, string> {
  const entries = Object.entries(environment).filter(
    ([name, value]) => name.startsWith(parameterPrefix) && value !== undefined,
  );
  return Object.fromEntries(entries.map(([name, value]) => [name.slice(parameterPrefix.length), value ?? '']));
}

/**
 * Builds the context for one action in a process of its own. It knows no other resources and no peer, needs no locks,
 * and drops background tasks.
 */
function contextFor(parameters: Readonly<Record<string, string>>, system: ExecutableSystem): AgentContext {
  return {
    parameters,
    machine: machineFor(system),
    // A task that would normally run after the result is awaited here, because the process is about to exit.
    async detach(task) {
      const problem = await task();
      if (problem !== undefined) system.errorOutput(`${problemText(problem)}\n`);
    },
    // A start does not check whether another machine uses the address, neither before adding it nor afterwards.
    careful: false,
    conflictCheck: false,
    // This process has started nothing that it keeps watching, and no stop has to skip a graceful shutdown.
    isStartedHere: false,
    urgent: false,
    // The parameters of the running resources of the same type, of which this process knows none.
    held: () => [],
    peerAddresses: () => [],
    pingAddresses: () => [],
    // Values that an agent would keep between operations are created afresh.
    memory: (_name, create) => create(),
    beforeExit: () => undefined,
    net: system.net(),
    filter: system.filter ?? createPacketFilter(),
    exclusive: (work) => work(),
    withLock: (_name, work) => work(),
    nowUs: system.clock.nowUs,
    sleep: (milliseconds) => new Promise((resolve) => setTimeout(resolve, milliseconds)),
    background: () => undefined,
    log: (_level, problem) => system.errorOutput(`${problemText(problem)}\n`),
    conflict: () => undefined,
  };
}

/**
 * Commands that the agent runs inherit the caller's environment, because another cluster manager sets its own
 * variables.
 */
function machineFor({ environment }: ExecutableSystem): MachineTools {
  const variables = Object.entries(environment).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, value]],
  );
  const type = environment['OCF_RESOURCE_TYPE'] ?? '';
  return createMachineTools({
    directory: environment['HA_RSCTMP'] || '/run/resource-agents',
    instance: `${type}-${environment['OCF_RESOURCE_INSTANCE'] ?? 'default'}`,
    resource: environment['OCF_RESOURCE_INSTANCE'] ?? 'default',
    environment: Object.fromEntries(variables),
  });
}

function problemText(problem: { readonly code: string; readonly fields: Readonly<Record<string, unknown>> }): string {
  return [problem.code, ...Object.entries(problem.fields).map(([name, value]) => `${name}=${value}`)].join(' ');
}

function actionNames(agent: BuiltInAgent): string {
  return `{${agent.description.actions.map((action) => action.name).join('|')}}`;
}
