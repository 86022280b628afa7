/**
 * The other node's copy of the files, where it is not the same: what it runs with, as it has told the daemon here. Its times
 * and its `auto_failback` are tried as they are; whatever else differs is only named.
 */
import { readTime } from '../core/config/syntax/values.ts';
import type { PeerConfiguration } from '../protocol/prove-report.ts';
import type { Setup } from '../simulator/world/setup.ts';
import type { UserPair } from './user-pair.ts';

const times = {
  keepalive: 'keepaliveMs',
  deadtime: 'deadtimeMs',
  warntime: 'warntimeMs',
  initdead: 'initdeadMs',
} as const;

export function withPeerCopy(pair: UserPair, { node, meaning }: PeerConfiguration): UserPair {
  const index = (pair.names as readonly string[]).indexOf(node);
  const words = new Map(meaning.map((line) => [line.slice(0, line.indexOf(' ')), line.slice(line.indexOf(' ') + 1)]));
  const files: { -readonly [Name in keyof Setup]?: Setup[Name] } = {
    autoFailback: words.get('auto_failback') !== 'off',
  };
  for (const [word, name] of Object.entries(times)) {
    const time = readTime(words.get(word) ?? '');
    if (time.ok) files[name] = time.value;
  }
  return index < 0 ? pair : { ...pair, own: { index, files } };
}
