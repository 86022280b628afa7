/**
 * Decides whether a built-in agent serves a resource, and with which parameters. In haresources mode the built-in
 * address agents always serve their names. The other built-in agents are fallbacks, used only if no script or agent of
 * that name is installed. In crm mode (`kind: 'call'`), `ocf:pairbeat:*` is always built in, and `ocf:heartbeat:*` or
 * `ocf:pacemaker:*` only if it is not installed.
 *
 * A built-in agent is Pairbeat's own implementation of an agent such as IPaddr2. A resource of the kind `script` is an
 * ordinary haresources entry, and one of the kind `ocf` is written `OCF::type::instance`. For a `call`, the first
 * argument names its agent and parameters in the table `calls`. The daemon manages the Promoted role of a clone
 * instance as a resource of its own, which is a `call` with a second argument.
 *
 * In the registry, `builtInAgent` returns only the address agents, and `fallbackAgent` the others.
 */

import { statSync } from 'node:fs';
import { join } from 'node:path';
import type { BuiltInAgent } from '../../../../resource-agents/context.ts';
import { agentOfProvider, builtInAgent, fallbackAgent } from '../../../../resource-agents/registry.ts';
import { failure, type Result, success } from '../../../core/base/result.ts';
import type { ResourceConfiguration } from '../../../core/config/configuration.ts';
import { instanceOf as instanceOfRole, promotedRole } from '../../../core/config/crm-configuration.ts';
import type { Operation } from '../../../ports/agents.ts';
import type { HostSettings } from '../host-settings.ts';
import { readOcfParameters } from '../ocf-parameters.ts';
import { findAgentFile } from '../script-lookup.ts';

export type AgentLookupSettings = Pick<HostSettings, 'haDir' | 'initDir' | 'ocfRoot' | 'calls'>;

export function builtInAgentFor(
  { kind, type }: ResourceConfiguration,
  settings: AgentLookupSettings,
): BuiltInAgent | undefined {
  const { haDir, initDir, ocfRoot } = settings;
  if (kind === 'call') {
    // The type of a `call` is the agent's full name, such as `ocf:heartbeat:IPaddr2`.
    const [standard, provider = '', name = ''] = type.split(':');
    const agent = standard === 'ocf' ? agentOfProvider(provider, name) : undefined;
    if (agent === undefined || provider === 'pairbeat') return agent;
    return isProgram(join(ocfRoot, 'resource.d', provider, name)) ? undefined : agent;
  }
  const addressAgent = builtInAgent(type);
  const fallback = addressAgent === undefined ? fallbackAgent(type) : undefined;
  if (fallback === undefined) return addressAgent;
  const installedPaths =
    kind === 'ocf'
      ? [join(ocfRoot, 'resource.d', 'heartbeat', type)]
      : [join(haDir, 'resource.d', type), join(initDir, type)];
  return installedPaths.some(isProgram) ? undefined : fallback;
}

/**
 * Returns whether a fallback serves the resource, because the script or agent that its configuration names is missing.
 */
export function usesFallbackAgent(resource: ResourceConfiguration, settings: AgentLookupSettings): boolean {
  const builtIn = builtInAgentFor(resource, settings);
  if (builtIn !== undefined) {
    // The configuration asks for the built-in agent itself, so it does not stand in for anything.
    const isNamed =
      resource.kind === 'call' ? resource.type.startsWith('ocf:pairbeat:') : builtInAgent(resource.type) === builtIn;
    return !isNamed;
  }
  // A missing script can also be replaced by an installed OCF agent or systemd unit of the same purpose.
  if (resource.kind !== 'script') return false;
  const found = findAgentFile(resource, settings);
  return found.ok && found.value.isFallback === true;
}

/**
 * Returns the agent's parameters. They come from the arguments in haresources for a `script`, from
 * `<ha-dir>/conf/OCF/TYPE/INSTANCE` for an `ocf` entry, and from the CIB for a `call`.
 */
export function parametersOf(
  resource: ResourceConfiguration,
  agent: BuiltInAgent,
  { haDir, calls }: AgentLookupSettings,
): Result<Readonly<Record<string, string>>> {
  const { kind, type, args } = resource;
  if (kind === 'script') return agent.parametersFromArguments(args);
  if (kind === 'ocf') return readOcfParameters(haDir, type, args[0] ?? '');
  const call = calls?.[args[0] ?? ''];
  return call === undefined ? failure('agent-call-unknown', { resource: resource.written }) : success(call.parameters);
}

/** Returns the name under which an agent keeps its state file. The Promoted role shares that of its instance. */
export function instanceOf({ kind, written, args, type }: ResourceConfiguration): string {
  // `written` is the resource as it is spelt in haresources, or its name in crm mode.
  if (kind === 'call') return instanceOfRole(written);
  return kind === 'ocf' ? `${type}-${args[0]}` : written;
}

/** Returns whether the operation concerns the Promoted role of an instance, and not the instance itself. */
export const isRole = ({ resource }: Pick<Operation, 'resource'>): boolean =>
  resource.kind === 'call' && resource.args[1] === promotedRole;

function isProgram(path: string): boolean {
  const status = statSync(path, { throwIfNoEntry: false });
  return status?.isFile() === true && (status.mode & 0o111) !== 0;
}
