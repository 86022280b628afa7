/**
 * Provides the private directories of the lab's hosts, on a tmpfs in the lab's mount namespace. It is invisible from
 * outside and disappears with the lab.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { currentLabMode } from './enter.ts';

let mountPoint: string | undefined;

/** Creates a new directory for one machine of a lab. */
export function storageDirectory(...parts: string[]): string {
  const directory = join(storageRoot(), ...parts);
  mkdirSync(directory, { recursive: true });
  return directory;
}

function storageRoot(): string {
  if (currentLabMode() === undefined) throw new Error('lab storage exists only inside the lab (see enterLab)');
  if (mountPoint !== undefined) return mountPoint;
  const inUse = [process.execPath, process.cwd(), import.meta.dirname];
  const usable = ['/mnt', '/media', '/srv', '/opt'].find(
    (candidate) => existsSync(candidate) && !inUse.some((path) => path.startsWith(`${candidate}/`)),
  );
  if (usable === undefined) throw new Error('the lab found no directory to mount its memory file system on');
  execFileSync('mount', ['-t', 'tmpfs', '-o', 'mode=0755,size=4g', 'pairbeat-lab', usable]);
  mountPoint = usable;
  return usable;
}
