/** Follows symbolic links. Unlike realpath, it also follows one whose target is missing, and does not enter the given mounts. */
import { lstatSync, readlinkSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { orElse } from '../io/health/kernel-files.ts';

const linksMax = 40;

/** Each mount ends with a slash. */
export const isBelow = (path: string, mounts: readonly string[]): boolean =>
  mounts.some((mount) => `${path}/`.startsWith(mount));

const linkTarget = (path: string): string | undefined =>
  orElse(undefined, () => (lstatSync(path).isSymbolicLink() ? readlinkSync(path) : undefined));

/** Returns the path, and then its form after each link on the way. */
export function throughLinks(path: string, mounts: readonly string[] = [], links: number = 0): string[] {
  const whole = resolve('/', path);
  const names = whole.split('/');
  let reached = '/';
  for (const [at, name] of names.entries()) {
    reached = join(reached, name);
    const target = links < linksMax && !isBelow(reached, mounts) ? linkTarget(reached) : undefined;
    if (target !== undefined)
      return [whole, ...throughLinks(resolve(dirname(reached), target, ...names.slice(at + 1)), mounts, links + 1)];
  }
  return [whole];
}

export const afterLinks = (path: string, mounts: readonly string[]): string => throughLinks(path, mounts).at(-1)!;
