/**
 * Keeps the distribution's units from starting a server of `ocf:pairbeat:PostgreSQL`. A unit that never starts cannot
 * stop the server either. The agent's settings file marks such a server, so its removal frees the unit at once.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { dropInPath } from '../../../io/agents/unit-drop-in.ts';
import { managedFileName } from '../../../postgresql/server/configuration.ts';
import { backupUnitsOf, startInactive } from '../../../postgresql/units/backup-units.ts';
import { debianUnitsWithDependents, unitsWithPgdata } from '../../../postgresql/units/server-units.ts';
import type { Systemd } from '../../../postgresql/units/systemctl.ts';
import { databaseDropIn, escaped, type GuardPlaces } from './guard-files.ts';

export interface DatabaseGuard {
  /** The text of each drop-in by its path. */
  readonly files: ReadonlyMap<string, string>;
  /** Backup units pull in the server's unit, so systemd must have loaded the drop-ins first. */
  startBackupUnits(): Promise<void>;
}

const serverText = (folder: string, pgdata: string, { haDir, program }: GuardPlaces): string =>
  `# Written by Pairbeat. Only the cluster starts a server that has ${managedFileName}, except to recover a backup.
[Unit]
ConditionPathExists=|!${folder}/${managedFileName}
ConditionPathExists=|${pgdata}/recovery.signal
ConditionPathExists=|!${escaped(join(haDir, 'ha.cf'))}
ConditionPathExists=|!${escaped(program)}
`;

const backupText = `# Written by Pairbeat. With this file, a server from pg_restorecluster would wait for the pair's replica.
[Service]
Environment=TAR_OPTIONS=--exclude=${managedFileName}
`;

export async function databaseGuard(systemd: Systemd, places: GuardPlaces): Promise<DatabaseGuard> {
  const exists = (...path: string[]): boolean => existsSync(join(systemd.root, ...path));
  const others = await unitsWithPgdata(systemd);
  const texts = new Map(others.map(({ unit, folder }) => [unit, serverText(escaped(folder), escaped(folder), places)]));
  if (exists('usr/bin/pg_ctlcluster'))
    texts
      .set('postgresql@.service', serverText('/etc/postgresql/%I', '/var/lib/postgresql/%I', places))
      .set('pg_dump@.service', backupText)
      .set('pg_basebackup@.service', backupText);
  return {
    files: new Map([...texts].map(([unit, text]) => [dropInPath(places.unitDir, unit, databaseDropIn), text])),
    async startBackupUnits() {
      for (const { unit, folder } of [...debianUnitsWithDependents(systemd), ...others])
        if (exists(folder, managedFileName)) await startInactive(systemd, backupUnitsOf(systemd, unit));
    },
  };
}
