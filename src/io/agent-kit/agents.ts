/** Resource agents of this machine, own and installed ones, as programs that can be called. */
import { readdirSync, statSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ownAgent, ownAgentTypes, spareAgent, spareAgentTypes } from '../../../resource-agents/registry.ts';
import { failure, type Result, success } from '../../core/base/result.ts';
import { nearestWord } from '../../core/config/syntax/nearest.ts';

export interface CallableAgent {
  /** `ocf:heartbeat:IPaddr2`, or the path as it was given. */
  readonly name: string;
  readonly provider: string;
  readonly type: string;
  /** Before the action. */
  readonly command: readonly [file: string, ...args: string[]];
}

export interface AgentSearch {
  readonly ocfRoot: string;
  /** The program that own agents are called through; it lies in `dist/bin`, as all programs do. */
  readonly face: string;
}

export const usualSearch: AgentSearch = {
  ocfRoot: '/usr/lib/ocf',
  face: fileURLToPath(new URL('./agent-face.js', import.meta.url)),
};

const ownProvider = 'pairbeat';

export function listAgents(search: AgentSearch): CallableAgent[] {
  const own = [...ownAgentTypes, ...spareAgentTypes].map((type) => ownCall(type, search));
  const root = join(search.ocfRoot, 'resource.d');
  const installed = namesIn(root).flatMap((provider) =>
    namesIn(join(root, provider))
      .filter((type) => isProgram(join(root, provider, type)))
      .map((type) => installedCall(provider, type, search)),
  );
  return [...own, ...installed];
}

/** By path, `TYPE`, `PROVIDER:TYPE` or `ocf:PROVIDER:TYPE`. A bare name is the agent that a cluster would run. */
export function findAgent(word: string, search: AgentSearch): Result<CallableAgent> {
  if (word.includes('/')) {
    const file = resolve(word);
    if (!isProgram(file)) return failure('ra-unknown', { agent: word });
    return success({ name: word, provider: 'heartbeat', type: basename(file), command: [file] });
  }
  const all = listAgents(search);
  const isMeant = ({ name, type }: CallableAgent): boolean => [name, name.replace(/^ocf:/, ''), type].includes(word);
  const found = all.filter(isMeant);
  const always = found.find(({ provider, type }) => provider === ownProvider && ownAgent(type) !== undefined);
  const agent = always ?? found.find(({ provider }) => provider !== ownProvider) ?? found[0];
  if (agent !== undefined) return success(agent);
  const nearest = nearestWord(
    word,
    all.flatMap(({ name, type }) => [type, name]),
  );
  return failure('ra-unknown', { agent: word, ...(nearest === undefined ? {} : { nearest }) });
}

/** What runs under this name: own agents serve `heartbeat` too, where no other one of the name is installed. */
export function agentNamed(provider: string, type: string, search: AgentSearch): CallableAgent | undefined {
  if (!isName(provider) || !isName(type)) return undefined;
  if (isProgram(join(search.ocfRoot, 'resource.d', provider, type))) return installedCall(provider, type, search);
  const isOwn = provider === 'heartbeat' || provider === ownProvider;
  return isOwn && (ownAgent(type) ?? spareAgent(type)) !== undefined ? ownCall(type, search) : undefined;
}

const isName = (word: string): boolean => /^[\w-][\w.-]*$/.test(word);

const ownCall = (type: string, { face }: AgentSearch): CallableAgent => ({
  name: `ocf:${ownProvider}:${type}`,
  provider: ownProvider,
  // Heartbeat's other names for the address agent are the same one.
  type: (ownAgent(type) ?? spareAgent(type))!.description.name,
  command: [process.execPath, '--no-warnings', face, type],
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
