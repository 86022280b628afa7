/** The tests of all recipes. A unit test requires one for each folder of docs/recipes. */
import { cloud } from './cloud.ts';
import { drbd, lvs } from './kernel-modules.ts';
import { mariadb } from './mariadb.ts';
import { paf } from './paf.ts';
import { pgsql } from './pgsql.ts';
import { podman } from './podman.ts';
import { postgresql } from './postgresql.ts';
import { postgresqlConversions } from './postgresql-conversion.ts';
import { postgresqlSetUps } from './postgresql-set-up.ts';
import type { Recipe } from './recipe.ts';
import { redis } from './redis.ts';
import { sharedDisk } from './shared-disk.ts';
import { addressAndNginx, haproxy, oneAddressTwoServers, sourceAddress, stockAgent } from './web-servers.ts';

export const recipes: readonly Recipe[] = [
  // Each runs on hosts of its own, so the order does not matter.
  addressAndNginx,
  haproxy,
  oneAddressTwoServers,
  sourceAddress,
  stockAgent,
  sharedDisk,
  lvs,
  drbd('crm'),
  drbd('haresources'),
  pgsql,
  paf,
  redis,
  mariadb,
  postgresql,
  ...postgresqlSetUps,
  ...postgresqlConversions,
  podman('crm'),
  podman('haresources'),
  cloud('crm'),
  cloud('haresources'),
];

export const nameOf = ({ folder, mode, variant }: Recipe): string => `${folder}:${variant ?? mode}`;
