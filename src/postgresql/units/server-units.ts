/** Finds the units with which a distribution starts PostgreSQL. */
import { join } from 'node:path';
import { namesIn, type Systemd, showUnit } from './systemctl.ts';

export interface ServerUnit {
  readonly unit: string;
  /** The folder of postgresql.conf. */
  readonly folder: string;
}

export const debianUnit = (version: number | string, cluster: string): string =>
  `postgresql@${version}-${cluster}.service`;

/** Returns Debian's clusters for which other units are enabled. */
export const debianUnitsWithDependents = ({ root }: Systemd): ServerUnit[] =>
  namesIn(join(root, 'etc/systemd/system')).flatMap((name) => {
    const [, version, cluster] = /^postgresql@(\d+)-(.+)\.service\.wants$/.exec(name) ?? [];
    if (version === undefined || cluster === undefined) return [];
    return { unit: debianUnit(version, cluster), folder: `/etc/postgresql/${version}/${cluster}` };
  });

/** Returns the units that name their data directory in PGDATA, as those of the RPM packages do. */
export async function unitsWithPgdata(systemd: Systemd): Promise<ServerUnit[]> {
  const names = ['etc', 'usr/lib']
    .flatMap((parent) => namesIn(join(systemd.root, parent, 'systemd/system')))
    .flatMap((name) => /^(postgres.*(?<!@)\.service)(\.d)?$/.exec(name)?.[1] ?? []);
  const found: ServerUnit[] = [];
  for (const unit of new Set(names)) {
    const { Environment } = await showUnit(systemd, unit, 'Environment');
    const [, plain, quoted] = /(?:^| )(?:PGDATA=(\/\S*)|"PGDATA=(\/[^"\\]*)")/.exec(Environment) ?? [];
    const folder = (plain ?? quoted)?.replace(/\/+$/, '');
    if (folder !== undefined) found.push({ unit, folder });
  }
  return found;
}
