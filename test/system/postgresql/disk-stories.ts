/** Interrupted repairs, missing WAL and full disks. */
import assert from 'node:assert/strict';
import { readdirSync, statSync } from 'node:fs';
import type { Host } from '../hosts/host.ts';
import { until } from './database.ts';
import { cutReplication, cutReplicationAfter, pidsOn, restoreReplication, useWal } from './faults.ts';
import { dataDirectoryOf, sql } from './pair.ts';
import { patient, type Story } from './story.ts';

const segmentsOf = (host: Host): string[] =>
  readdirSync(host.path(`${dataDirectoryOf(host)}/pg_wal`)).filter((name) => /^[0-9A-F]{24}$/.test(name));

const sizeOf = (host: Host, file: string): number =>
  statSync(host.path(`${dataDirectoryOf(host)}/${file}`), { throwIfNoEntry: false })?.size ?? 0;

/** The server uses its spare segments before it needs space. */
const exhaustWal = (primary: Host, full: Host): Promise<void> => useWal(primary, segmentsOf(full).length + 2);

export const diskStories: readonly Story[] = [
  {
    name: 'power is lost during a rewind',
    parameters: patient,
    async play(database, { primary, replica }) {
      // WAL that the replica never gets makes the rewind necessary.
      await sql(primary, 'create table diverged (n integer)');
      await cutReplication();
      await sql(primary, 'set synchronous_commit = local; insert into diverged values (1)');
      await database.survivesLossOf(primary);
      const create = 'create table bulk as select n, repeat(md5(n::text), 30) from generate_series(1, 30000) n';
      const file = await sql(replica, create, 'checkpoint', "select pg_relation_filepath('bulk')");
      await cutReplicationAfter(15);
      await primary.powerOn();
      const rewound = `pgsql_tmp.rewind/${file}`;
      await until('the rewind has written a part of the new table', () => sizeOf(primary, rewound) > 0);
      assert.notDeepEqual(await pidsOn(primary, '-x', 'pg_rewind'), [], 'pg_rewind does not run.');
      const { orders } = database.site.strip;
      const before = orders.length;
      primary.freeze();
      assert(sizeOf(primary, rewound) < sizeOf(replica, file), 'The rewind had copied the whole table.');
      await primary.powerOff();
      await restoreReplication();
      await until(`${primary.name} is fenced`, () => orders.length > before);
      await database.serves(replica);
      await primary.powerOn();
      await database.recovers();
      assert.equal(await sql(primary, 'select count(*), (select count(*) from diverged) from bulk'), '30000|0');
    },
  },
  {
    name: 'a tablespace is rewound, and copied to an emptied node',
    async play(database, { primary, replica }) {
      const folder = '/var/lib/postgresql/extra';
      await database.site.both((host) => host.must(['install', '-d', '-o', 'postgres', folder]));
      await sql(
        primary,
        `create tablespace extra location '${folder}'`,
        'create table spaced tablespace extra as select 1 n',
      );
      await cutReplication();
      await sql(primary, 'set synchronous_commit = local; insert into spaced values (2)', 'checkpoint');
      await database.survivesLossOf(primary);
      await restoreReplication();
      await primary.powerOn();
      await database.recovers();
      assert.equal(await sql(primary, 'select sum(n) from spaced'), '1');
      await replica.must(['pairbeat', 'standby', primary.name]);
      await primary.must(['find', folder, dataDirectoryOf(primary), '-mindepth', '1', '-delete']);
      await replica.must(['pairbeat', 'online', primary.name]);
      await database.recovers();
      assert.equal(await sql(primary, 'select sum(n) from spaced'), '1');
      await sql(replica, 'drop table spaced', 'drop tablespace extra');
    },
    parameters: patient,
  },
  {
    name: 'missing WAL: the old primary has lost its own',
    async play(database, { primary }) {
      await database.survivesLossOf(primary);
      for (const name of segmentsOf(primary)) primary.remove(`${dataDirectoryOf(primary)}/pg_wal/${name}`);
      await primary.powerOn();
    },
  },
  ...(['replica', 'primary'] as const).map(
    (role): Story => ({
      name: `missing WAL: the ${role} is away for longer than WAL is retained`,
      parameters: { max_retained_wal: '64MB' },
      async play(database, roles) {
        const [absent, survivor] = [roles[role], database.site.peerOf(roles[role])];
        await database.survivesLossOf(absent);
        const needed = await sql(survivor, 'select pg_walfile_name(pg_current_wal_insert_lsn())');
        await useWal(survivor, 8);
        await sql(survivor, 'checkpoint', 'checkpoint');
        assert(!segmentsOf(survivor).includes(needed), 'More WAL than max_retained_wal is retained.');
        await absent.powerOn();
        await database.recovers();
        const controlFiles = await absent.must(['find', '/var/lib/postgresql', '-path', '*/global/pg_control']);
        assert(controlFiles.trim().split('\n').length > 1, 'The old data directory was not kept.');
      },
    }),
  ),
  {
    name: 'a full disk on the replica',
    async play(database, { primary, replica }) {
      await replica.fillDisk();
      await exhaustWal(primary, replica);
      await database.serves(primary);
      await database.cannotFailOver(primary);
      await replica.freeDisk();
    },
  },
  {
    name: 'a full disk on the primary',
    async play(database, { primary, replica }) {
      await primary.fillDisk();
      await assert.rejects(exhaustWal(primary, primary));
      await database.serves(replica);
      await database.judge(replica);
      await primary.freeDisk();
    },
  },
];
