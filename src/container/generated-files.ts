/** Turns the variables and the key into the files of /etc/ha.d. A file that the user has mounted is never replaced. */
import { failure, type Problem, type Result, success } from '../core/base/result.ts';
import { printTime, readBoolean, readTime } from '../core/config/syntax/values.ts';
import type { NetworkView } from '../core/network/view.ts';
import { type Pair, readAddresses, readPair } from './network-settings.ts';
import { checkUrlForms, readCheckUrl } from './service-check.ts';
import { type Environment, invalid, settingOf, type Variable, variables } from './variables.ts';

export interface ContainerFacts {
  readonly environment: Environment;
  readonly network: NetworkView;
  isMounted(file: string): boolean;
  /** Returns the text, or the reason why there is none. */
  readKey(path: string): string | { readonly reason: string };
}

/** The variables from which each file is written. */
const sources = {
  'ha.cf': ['PAIRBEAT_NODES', 'PAIRBEAT_DEADTIME', 'PAIRBEAT_FAILBACK', 'PAIRBEAT_PORT'],
  nodeinfo: [],
  haresources: ['PAIRBEAT_ADDRESSES'],
  'pairbeat.conf': ['PAIRBEAT_CHECK'],
  authkeys: ['PAIRBEAT_KEY_FILE'],
} as const satisfies Record<string, readonly Variable[]>;

type FileName = keyof typeof sources;
const fileNames = Object.keys(sources) as readonly FileName[];

const deadtimeRangeMs = { shortest: 3000, longest: 600_000 } as const;
const shortestSecret = 16;

/** Returns the mounted file because of which `file` is not written. With its own ha.cf, a container gets only a key. */
const overriding = (file: FileName, { isMounted }: ContainerFacts): string | undefined =>
  (file === 'authkeys' ? [file] : [file, 'ha.cf']).find(isMounted);

export function unusedVariables(facts: ContainerFacts): Problem[] {
  return fileNames.flatMap((file) => {
    const mounted = overriding(file, facts);
    return sources[file]
      .filter((name) => mounted !== undefined && settingOf(facts.environment, name) !== undefined)
      .map((name) => ({ code: 'container-variable-unused', fields: { name, reason: `${mounted} is mounted` } }));
  });
}

export function generateFiles(facts: ContainerFacts): Result<ReadonlyMap<string, string>> {
  const { environment, network } = facts;
  const pair = readPair(environment, network);
  const texts: Record<FileName, () => Result<string>> = {
    'ha.cf': () => (pair.ok ? haCf(environment, pair.value) : pair),
    nodeinfo: () => (pair.ok ? success(pair.value.self.name) : pair),
    haresources: () => (pair.ok ? haresources(facts, pair.value) : pair),
    'pairbeat.conf': () => checkLine(environment),
    authkeys: () => authkeys(facts),
  };
  const files = new Map<string, string>();
  for (const file of fileNames.filter((name) => overriding(name, facts) === undefined)) {
    const text = texts[file]();
    if (!text.ok) return text;
    files.set(file, `${text.value}\n`);
  }
  return success(files);
}

function haCf(environment: Environment, { self, peer, device }: Pair): Result<string> {
  const { shortest, longest } = deadtimeRangeMs;
  const deadtime = readTime(
    settingOf(environment, 'PAIRBEAT_DEADTIME')?.replace(/(?<=\d)s$/, '') ?? printTime(shortest),
  );
  if (!deadtime.ok || deadtime.isIrregular || deadtime.value > longest)
    return invalid('PAIRBEAT_DEADTIME', `it must be a time from ${printTime(shortest)}s to ${printTime(longest)}s`);
  if (deadtime.value < shortest)
    return invalid(
      'PAIRBEAT_DEADTIME',
      `below ${printTime(shortest)}s, the addresses of a killed container would outlast the takeover`,
    );
  const failsBack = readBoolean(settingOf(environment, 'PAIRBEAT_FAILBACK') ?? 'off');
  if (failsBack === undefined) return invalid('PAIRBEAT_FAILBACK', 'it must be on or off');
  const port = settingOf(environment, 'PAIRBEAT_PORT') ?? '694';
  if (!/^[1-9]\d*$/.test(port) || Number(port) > 65_535)
    return invalid('PAIRBEAT_PORT', 'it must be a number from 1 to 65535');
  return success(
    [
      `node ${[self.name, peer.name].sort().join(' ')}`,
      `udpport ${port}`,
      `${peer.address.includes(':') ? 'ucast6' : 'ucast'} ${device} ${peer.address}`,
      'keepalive 300ms',
      `deadtime ${printTime(deadtime.value)}`,
      `auto_failback ${failsBack ? 'on' : 'off'}`,
      'logfacility none',
    ].join('\n'),
  );
}

function haresources({ environment, network }: ContainerFacts, pair: Pair): Result<string> {
  const addresses = readAddresses(environment, pair, network);
  return addresses.ok ? success([pair.preferred.name, ...addresses.value].join(' ')) : addresses;
}

function checkLine(environment: Environment): Result<string> {
  const text = settingOf(environment, 'PAIRBEAT_CHECK');
  if (text === undefined) return success('');
  if (/[\r\n]/.test(text)) return invalid('PAIRBEAT_CHECK', 'it has more than one line');
  const [, options = '', target = ''] = /^((?:[a-z]+=\S+\s+)*)(.*)$/.exec(text) ?? [];
  const start = `check service ${/\bfall=/.test(options) ? '' : 'fall=2 '}${options}`;
  if (/^(\/|interface=)/.test(target)) return success(`${start}${target}`);
  if (readCheckUrl(target) !== undefined) return success(`${start}/usr/local/bin/pairbeat-check "${target}"`);
  return invalid('PAIRBEAT_CHECK', `it must be a program with its full path, ${checkUrlForms}`);
}

/** The key is copied, because a mounted secret seldom has the owner and mode that authkeys must have. */
function authkeys({ environment, readKey }: ContainerFacts): Result<string> {
  const path = settingOf(environment, 'PAIRBEAT_KEY_FILE') ?? variables.PAIRBEAT_KEY_FILE;
  // The value is not shown, because it may be the key itself.
  if (!path.startsWith('/')) return invalid('PAIRBEAT_KEY_FILE', 'it must be the full path of a file');
  const refuse = (reason: string): Result<never> => failure('container-key-unusable', { path, reason });
  const content = readKey(path);
  if (typeof content !== 'string') return refuse(content.reason);
  const text = content.trim();
  if (/^auth\s+\d/m.test(text)) return success(text);
  if (text.length < shortestSecret) return refuse(`the key has fewer than ${shortestSecret} characters`);
  if (!/^[!-~]+$/.test(text)) return refuse('it is neither one word of printable characters nor an authkeys file');
  return success(`auth 1\n1 sha256 ${text}`);
}
