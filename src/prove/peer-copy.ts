/**
 * The other node's copy of the files, where it is not the same: what it runs with, as it has told the daemon here. Its times
 * and its `auto_failback` are tried as they are; whatever else differs is only named.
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
