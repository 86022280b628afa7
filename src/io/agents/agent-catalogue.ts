/**
 * Lists the agents that are available on this machine by class and provider, and fetches their XML metadata. Commands
 * such as `crm ra list` and `crm_resource --list-agents` use it. The lists include Pairbeat's own implementations: the
 * address agents, and others that stand in for agents that are not installed.
 */

import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execaSync } from 'execa';
import { metaData } from '../../../resource-agents/meta-data.ts';
import { agentOfProvider, builtInProviders, typesOfProvider } from '../../../resource-agents/registry.ts';
import { findService, serviceMetadata } from './service-metadata.ts';

const defaultOcfRoot = '/usr/lib/ocf';
const fenceAgentDirectories = ['/usr/sbin', '/etc/ha.d/stonith'];
const timeoutMs = 10_000;
const outputBytesMax = 4 << 20;
const namePattern = /^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,127}$/;

const namesIn = (folder: string): string[] =>
  existsSync(folder)
    ? readdirSync(folder)
        .filter((name) => namePattern.test(name))
        .sort()
    : [];

/**
 * Returns the names of the agents of a class (`standard`). For the class `ocf` without a provider, returns the names of
 * the providers.
 */
export function installedAgents(standard: string, provider?: string, ocfRoot = defaultOcfRoot): readonly string[] {
  switch (standard) {
    case 'ocf': {
      const directory = join(ocfRoot, 'resource.d', provider ?? '');
      // A provider is a directory and an agent is a file. A dangling symbolic link is neither.
      const hasExpectedType = (name: string): boolean =>
        statSync(join(directory, name), { throwIfNoEntry: false })?.isDirectory() === (provider === undefined);
      const installed = namesIn(directory).filter(hasExpectedType);
      const builtIn = provider === undefined ? builtInProviders : typesOfProvider(provider);
      return [...new Set([...installed, ...builtIn])].sort();
    }
    case 'lsb':
      return installedScripts();
    // This class is Heartbeat's own resource scripts. It is unrelated to the OCF provider of the same name.
    case 'heartbeat':
      return namesIn('/etc/ha.d/resource.d');
    case 'stonith':
      return fenceAgentDirectories.flatMap((directory) =>
        namesIn(directory).filter((name) => name.startsWith('fence_')),
      );
    case 'systemd':
      return installedUnits();
    // As in Pacemaker, this class stands for an init script or a systemd unit, whichever exists.
    case 'service':
      return [...new Set([...installedScripts(), ...installedUnits()])].sort();
    default:
      return [];
  }
}

/** Lists the init scripts, without other files such as README. */
const installedScripts = (): string[] =>
  namesIn('/etc/init.d').filter((name) => findService('lsb', name) !== undefined);

/** Lists the services of systemd. A template such as `getty@` is left out, because only its instances can run. */
function installedUnits(): string[] {
  const { stdout } = execaSync(
    'systemctl',
    ['list-unit-files', '--type=service', '--no-legend', '--no-pager', '--plain'],
    { timeout: timeoutMs, reject: false },
  );
  return [...(stdout ?? '').matchAll(/^(\S*[^\s@])\.service\s/gm)].map((match) => match[1]!);
}

/** Returns the path of a `fence_*` program, or undefined if it is not installed. */
export const fenceAgentFile = (type: string): string | undefined =>
  namePattern.test(type) && type.startsWith('fence_')
    ? fenceAgentDirectories.map((directory) => join(directory, type)).find((path) => existsSync(path))
    : undefined;

/** Returns the XML metadata of an agent of any class, or undefined if the agent is missing or fails. */
export function agentMetadata(
  standard: string,
  provider: string,
  type: string,
  ocfRoot = defaultOcfRoot,
): string | undefined {
  if (standard !== 'ocf' && standard !== 'stonith') return serviceMetadata(standard, type);
  if (!namePattern.test(type) || (provider !== '' && !namePattern.test(provider))) return undefined;
  const isFence = standard === 'stonith';
  const file = isFence
    ? fenceAgentFile(type)
    : [join(ocfRoot, 'resource.d', provider, type)].find((path) => existsSync(path));
  if (file === undefined && standard === 'ocf') {
    const builtIn = agentOfProvider(provider, type);
    return builtIn === undefined ? undefined : metaData(builtIn.description);
  }
  if (file === undefined) return undefined;
  try {
    return execFileSync(file, isFence ? ['-o', 'metadata'] : ['meta-data'], {
      env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C', OCF_ROOT: ocfRoot },
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      maxBuffer: outputBytesMax,
      timeout: timeoutMs,
    });
  } catch {
    return undefined;
  }
}
