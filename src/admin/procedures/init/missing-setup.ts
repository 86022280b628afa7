/** Tells `pairbeat status` whether this host still needs `pairbeat init`. */
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import type { Problem } from '../../../core/base/result.ts';
import { type Directories, defaultDirectories } from '../../../protocol/directories.ts';
import { readRecord } from './record.ts';

const isThere = (path: string): boolean => lstatSync(path, { throwIfNoEntry: false }) !== undefined;

export function missingSetup(
  { haDir, stateDir, runDir }: Directories,
  unitDir: string = '/etc/systemd/system',
): Problem | undefined {
  // The standard files say nothing about a daemon in another run directory.
  if (runDir !== defaultDirectories.runDir && haDir === defaultDirectories.haDir) return undefined;
  const path = join(haDir, 'ha.cf');
  try {
    const record = readRecord(stateDir);
    if (record === undefined || record.stage === 'done')
      return isThere(path) ? undefined : { code: 'init-no-pair', fields: { path } };
    const startsAtBoot = isThere(path) && isThere(join(unitDir, 'multi-user.target.wants/heartbeat.service'));
    return startsAtBoot ? undefined : { code: 'init-unfinished', fields: { address: record.purpose.ip } };
  } catch {
    // This user may not read the directories.
    return undefined;
  }
}
