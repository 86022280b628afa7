/** What an installed OCF agent says of itself: its parameters, and what it advises for its actions. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { metaData } from '../../../resource-agents/meta-data.ts';
import { ownAgent, spareAgent } from '../../../resource-agents/registry.ts';
import { parseDurationMs } from '../../core/cib/values.ts';
import { findCalledAgent } from './script-lookup.ts';
import { loadStateArguments, refusedLoadState } from './systemctl.ts';

export interface AgentMetadata {
  readonly parameters: readonly {
    readonly name: string;
    readonly required: boolean;
    readonly unique?: boolean;
    /** The agent takes in another value while the resource runs. */
    readonly reloadable?: boolean;
  }[];
  readonly actions: readonly { readonly name: string; readonly timeout: string; readonly interval?: string }[];
  /** What an own agent has against these values, in words. */
  readonly faultIn?: (values: Readonly<Record<string, string>>) => string | undefined;
}

const outputBytesMax = 4 << 20;
const timeoutMs = 10_000;
const namePattern = /^[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}$/;

/** `undefined`: there is no such agent, or it does not say. */
export function readAgentMetadata(provider: string, type: string, ocfRoot = '/usr/lib/ocf'): AgentMetadata | undefined {
  if (!namePattern.test(provider) || !namePattern.test(type)) return undefined;
  const file = join(ocfRoot, 'resource.d', provider, type);
  if (!existsSync(file)) return builtInMetadata(provider, type);
  try {
    const text = execFileSync(file, ['meta-data'], {
      env: { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LANG: 'C', OCF_ROOT: ocfRoot },
      encoding: 'utf8',
      stdio: ['ignore', 'pipe', 'ignore'],
      maxBuffer: outputBytesMax,
      timeout: timeoutMs,
    });
    return parseAgentMetadata(text);
  } catch {
    return undefined;
  }
}

/** The agent host serves these where no other one of the name is installed. */
function builtInMetadata(provider: string, type: string): AgentMetadata | undefined {
  const agent = provider === 'pairbeat' || provider === 'heartbeat' ? (ownAgent(type) ?? spareAgent(type)) : undefined;
  return agent === undefined ? undefined : parseAgentMetadata(metaData(agent.description));
}

/** As the agent host looks for them. */
const defaultDirectories = { ocfRoot: '/usr/lib/ocf', initDir: '/etc/init.d', haDir: '/etc/ha.d' };

/** An agent of any class. Those that are no OCF agents are there or not, and tell nothing. Fence devices are looked for elsewhere. */
export function installedAgent(standard: string, provider: string, type: string): Partial<AgentMetadata> | undefined {
  if (standard === 'ocf') return withParameterCheck(readAgentMetadata(provider, type), provider, type);
  if (standard === 'stonith') return {};
  const call = { resource: type, class: standard, type, parameters: {} };
  const found = findCalledAgent({ written: type, kind: 'call', type, args: [] }, call, defaultDirectories);
  if (!found.ok) return undefined;
  const { convention, file } = found.value;
  return convention === 'unit' && isUnknownUnit(file) ? undefined : {};
}

/** Of the own agents that serve their name also where another one is installed. */
function withParameterCheck(
  metadata: AgentMetadata | undefined,
  provider: string,
  type: string,
): AgentMetadata | undefined {
  const agent = provider === 'heartbeat' ? ownAgent(type) : undefined;
  if (metadata === undefined || agent === undefined) return metadata;
  const faultIn = (values: Readonly<Record<string, string>>): string | undefined => {
    const valid = agent.validate(values);
    return valid.ok ? undefined : agent.explain(valid.problem);
  };
  return { ...metadata, faultIn };
}

function isUnknownUnit(unit: string): boolean {
  const { stdout } = spawnSync('systemctl', loadStateArguments(unit), { encoding: 'utf8', timeout: timeoutMs });
  return refusedLoadState(stdout ?? '') !== undefined;
}

/** Descriptions in it are prose with whatever their authors wrote: only the tags of parameters and actions are looked at. */
export function parseAgentMetadata(text: string): AgentMetadata | undefined {
  const uncommented = text.replace(/<!--[\s\S]*?-->/g, '');
  if (!/<resource-agent\b/.test(uncommented)) return undefined;
  const tags = (name: string): readonly Readonly<Record<string, string>>[] =>
    [...uncommented.matchAll(new RegExp(`<${name}\\b([^>]*)>`, 'g'))].map(([, inside = '']) =>
      Object.fromEntries(
        [...inside.matchAll(/([\w-]+)\s*=\s*(?:"([^"]*)"|'([^']*)')/g)].map((pair) => [
          pair[1]!,
          pair[2] ?? pair[3] ?? '',
        ]),
      ),
    );
  return {
    parameters: tags('parameter').map(({ name = '', required = '', unique = '', reloadable = '' }) => ({
      name,
      required: isTrue(required),
      ...(isTrue(unique) ? { unique: true } : {}),
      ...(isTrue(reloadable) ? { reloadable: true } : {}),
    })),
    actions: tags('action').map(({ name = '', timeout = '0', interval }) => ({
      name,
      timeout: inSeconds(timeout),
      ...(interval === undefined ? {} : { interval }),
    })),
  };
}

const isTrue = (text: string): boolean => /^(1|true|yes)$/i.test(text);

/** Old agents leave the unit out. */
const inSeconds = (text: string): string =>
  /^\d+$/.test(text) ? `${text}s` : `${(parseDurationMs(text) ?? 0) / 1000}s`;
