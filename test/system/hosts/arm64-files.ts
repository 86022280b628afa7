/** The running version of Node.js for arm64, and an emulator. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { cache, createOnce } from './cache.ts';
import { script } from './commands.ts';
import { baseImage, ensureImage } from './image.ts';

/** Returns the folder that unpack-arm64.sh has filled. The first call needs the machine's network. */
export function arm64Files(): string {
  ensureImage([], 'debian13');
  const version = process.versions.node;
  const target = join(cache, `arm64-${version}`);
  if (!existsSync(target))
    createOnce(target, (folder) => execFileSync(script('unpack-arm64.sh'), [baseImage('debian13'), folder, version]));
  return target;
}
