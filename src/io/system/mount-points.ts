/** Reads the tables of mounted file systems. */
import { readFileSync, realpathSync } from 'node:fs';
import { resolve } from 'node:path';

export const mountPointsIn = (table: string): string[] =>
  [...table.matchAll(/^[ \t]*[^#\s]\S*[ \t]+(\/\S*)/gm)].map(([, path = '']) => resolve(path.replaceAll('\\040', ' ')));
export const mounted = (): string[] => mountPointsIn(readFileSync('/proc/self/mounts', 'utf8'));

export function mountPointOf(path: string): string {
  const real = `${realpathSync.native(path)}/`;
  const above = mounted().filter((point) => real.startsWith(`${point}/`));
  return above.sort().at(-1) ?? '/';
}
