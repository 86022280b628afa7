/**
 * Lists and finds the OCF agents of this machine, both installed and built in, each with the command line that runs it.
 * The `pairbeat ra` commands use it to show and test agents outside the cluster.
 *
 * A built-in agent is Pairbeat's own implementation of an agent such as IPaddr2. In the registry, `builtInAgent`
 * returns the address agents, and `fallbackAgent` the others, which stand in for agents that are not installed.
 */
import { readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { agentOfProvider, builtInAgent, typesOfProvider } from '../../../resource-agents/registry.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';

export interface CallableAgent {
  /** A name such as `ocf:heartbeat:IPaddr2`, or the path as the user gave it. */
  readonly name: string;
  readonly provider: string;
  readonly type: string;
  /** The command line, to which the action is appended. */
  readonly command: readonly [file: string, ...args: string[]];
}

export interface AgentSearch {
  readonly ocfRoot: string;
  /** The program in `dist/bin` that runs a built-in agent as an executable. */
  readonly builtInProgram: string;
}

export const defaultAgentSearch: AgentSearch = {
  ocfRoot: '/usr/lib/ocf',
  builtInProgram: fileURLToPath(new URL('./agent-face.js', import.meta.url)),
};

const builtInProvider = 'pairbeat';

export function listAgents(search: AgentSearch): CallableAgent[] {
  const builtIn = typesOfProvider(builtInProvider).map((type) => builtInCall(type, search));
  const root = join(search.ocfRoot, 'resource.d');
  const installed = namesIn(root).flatMap((provider) =>
    namesIn(join(root, provider))
      .filter((type) => isProgram(join(root, provider, type)))
      .map((type) => installedCall(provider, type, search)),
  );
  const pacemakerFallbacks = typesOfProvider('pacemaker')
    .filter((type) => !isProgram(join(root, 'pacemaker', type)))
    .map((type) => pacemakerCall(type, search));
  return [...builtIn, ...installed, ...pacemakerFallbacks];
}

/**
 * Finds an agent by path, `TYPE`, `PROVIDER:TYPE` or `ocf:PROVIDER:TYPE`. A bare type means the agent that the cluster
 * would run.
 */
export function findAgent(wanted: string, search: AgentSearch): Result<CallableAgent> {
  if (wanted.includes('/')) {
    const file = resolve(wanted);
    if (!isProgram(file)) return failure('ra-unknown', { agent: wanted });
    // A path names no provider, so the agent is told the usual one.
    return success({ name: wanted, provider: 'heartbeat', type: basename(file), command: [file] });
  }
  const all = listAgents(search);
  const matches = ({ name, type }: CallableAgent): boolean => [name, name.replace(/^ocf:/, ''), type].includes(wanted);
  const found = all.filter(matches);
  // The cluster always uses its built-in address agents. Its other agents are fallbacks for ones not installed.
  const addressAgent = found.find(
    ({ provider, type }) => provider === builtInProvider && builtInAgent(type) !== undefined,
  );
  const installed = found.find(({ command }) => !command.includes(search.builtInProgram));
  const agent = addressAgent ?? installed ?? found[0];
  if (agent !== undefined) return success(agent);
  // The error suggests the most similar known name, in case of a typing mistake.
  const nearest = nearestWord(
    wanted,
    all.flatMap(({ name, type }) => [type, name]),
  );
  return failure('ra-unknown', { agent: wanted, ...(nearest === undefined ? {} : { nearest }) });
}

/**
 * Returns the agent that runs under this provider and type. Built-in agents also serve the providers `heartbeat` and
 * `pacemaker` if no agent of that name is installed.
 */
export function agentNamed(provider: string, type: string, search: AgentSearch): CallableAgent | undefined {
  // Both names become parts of a path, which must stay inside the OCF root.
  if (!isName(provider) || !isName(type)) return undefined;
  if (isProgram(join(search.ocfRoot, 'resource.d', provider, type))) return installedCall(provider, type, search);
  if (agentOfProvider(provider, type) === undefined) return undefined;
  return provider === 'pacemaker' ? pacemakerCall(type, search) : builtInCall(type, search);
}

const isName = (name: string): boolean => /^[\w-][\w.-]*$/.test(name);

const builtInCall = (type: string, { builtInProgram }: AgentSearch): CallableAgent => ({
  name: `ocf:${builtInProvider}:${type}`,
  provider: builtInProvider,
  // Heartbeat's other names for the address agent are aliases of one built-in agent.
  type: agentOfProvider(builtInProvider, type)!.description.name,
  command: [process.execPath, '--no-warnings', builtInProgram, type],
});

const pacemakerCall = (type: string, { builtInProgram }: AgentSearch): CallableAgent => ({
  name: `ocf:pacemaker:${type}`,
  provider: 'pacemaker',
  type,
  command: [process.execPath, '--no-warnings', builtInProgram, `pacemaker:${type}`],
});

const installedCall = (provider: string, type: string, { ocfRoot }: AgentSearch): CallableAgent => ({
  name: `ocf:${provider}:${type}`,
  provider,
  type,
  command: [join(ocfRoot, 'resource.d', provider, type)],
});

function namesIn(directory: string): string[] {
  try {
    return readdirSync(directory)
      .filter((name) => !name.startsWith('.'))
      .sort();
  } catch {
    return [];
  }
}

function isProgram(path: string): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  return status?.isFile() === true && (status.mode & 0o111) !== 0;
}
