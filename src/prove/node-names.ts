/**
 * Adapts the simulator's log messages and alarms for the output of `pairbeat prove`. The simulator calls its machines
 * node1 and node2, so those names are replaced by the user's own. Numbers are rounded.
 */
import type { Problem } from '../core/base/result.ts';
import { nodeNames } from '../simulator/world/setup.ts';
import type { UserPair } from './user-pair.ts';

export function withRealNodeNames({ names }: UserPair, { code, fields }: Problem): Problem {
  // The pattern replaces only a whole word, not a part of a resource or path such as `/srv/node1`.
  const convert = (value: string | number | boolean): string | number | boolean =>
    typeof value === 'number'
      ? Math.round(value)
      : typeof value === 'string'
        ? value.replace(
            /(?<![\w./:-])node[12](?![\w./:-])/g,
            (node) => names[(nodeNames as readonly string[]).indexOf(node)]!,
          )
        : value;
  // Simulated scripts have no exit code.
  const shown = Object.entries(fields).filter(([name, value]) => name !== 'exitCode' || value !== -1);
  return { code, fields: Object.fromEntries(shown.map(([name, value]) => [name, convert(value)])) };
}
