/**
 * Applies the peer's copy of the configuration to a simulated pair, when `pairbeat prove` finds that it differs from
 * the local files. The peer's daemon has sent its active directives to the local daemon. Its timing directives and
 * `auto_failback` are simulated as they are; other differences are only listed in the report.
 */
import { readTime } from '../core/config/syntax/values.ts';
import type { PeerConfiguration } from '../protocol/prove-report.ts';
import type { Setup } from '../simulator/world/setup.ts';
import type { UserPair } from './user-pair.ts';

const timingFields = {
  keepalive: 'keepaliveMs',
  deadtime: 'deadtimeMs',
  warntime: 'warntimeMs',
  initdead: 'initdeadMs',
} as const;

/**
 * Returns `pair` with `peerOverrides`: the settings (`files`) that replace the local ones on the simulated machine with
 * that `index`. `node` is the peer's name, and `meaning` holds its normalized configuration lines, such as `deadtime
 * 30`. The pair is returned unchanged if the local files do not name that node.
 */
export function withPeerCopy(pair: UserPair, { node, meaning }: PeerConfiguration): UserPair {
  const index = (pair.names as readonly string[]).indexOf(node);
  const directives = new Map(
    meaning.map((line) => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]),
  );
  const files: { -readonly [Name in keyof Setup]?: Setup[Name] } = {
    autoFailback: directives.get('auto_failback') !== 'off',
  };
  for (const [directive, name] of Object.entries(timingFields)) {
    const time = readTime(directives.get(directive) ?? '');
    if (time.ok) files[name] = time.value;
  }
  return index < 0 ? pair : { ...pair, peerOverrides: { index, files } };
}
