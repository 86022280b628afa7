/**
 * Syncs the configuration files that the daemon applies. Most editors, `cp` and `scp` sync nothing, so a power cut after
 * a reload could bring back the former file, or an empty one.
 */

import { constants } from 'node:fs';
import { open, realpath } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { credentialNames } from '../../core/config/runtime/witness.ts';
import { withinMs } from '../../io/system/within.ts';
import type { Directories } from '../../protocol/directories.ts';

const names: readonly string[] = [
  ...['ha.cf', 'haresources', 'authkeys', 'pairbeat.conf', 'nodeinfo'],
  ...credentialNames.map((name) => join('witness', name)),
];
const waitMs = 3000;

/** The returned function never fails, because a sick disk must not prevent a reload. */
export function configurationSyncer(directories: Directories): () => Promise<void> {
  let last = Promise.resolve();
  let isQueued = false;
  return () => {
    // One run at a time, so that a hung disk blocks only one thread of Node's pool.
    if (!isQueued)
      last = last.then(() => {
        isQueued = false;
        return syncAll(directories);
      });
    isQueued = true;
    return withinMs(waitMs, last);
  };
}

async function syncAll({ haDir, stateDir }: Directories): Promise<void> {
  const files: string[] = [];
  // A CIB is restored by copying it into place.
  const named = [...names.map((name) => join(haDir, name)), join(stateDir, 'crm/cib.xml')];
  for (const file of named) await realpath(file).then((path) => files.push(path), ignore);
  for (const path of new Set([...files, ...files.map((file) => dirname(file)), haDir])) await sync(path).catch(ignore);
}

async function sync(path: string): Promise<void> {
  const file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK);
  await file.sync().finally(() => file.close());
}

function ignore(): void {}
