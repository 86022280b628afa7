/** Rejoins real servers whose data, WAL or tablespaces have volumes of their own. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { findInstallation } from '../../../src/postgresql/server/installation.ts';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { areasOf, requireVolumes } from '../../../src/postgresql/server/volumes.ts';
import { mountNamespace, otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { at, manage, moveToVolume, plant, snapshot } from './lived-in.ts';
import { createPair, createPrimary, diverge, Node, never, ownDirectory, versions } from './servers.ts';

/** Returns two stopped nodes. They share a machine, so each has its own directory for the tablespace. */
async function pairWithTablespace(version: number): Promise<[Node, Node]> {
  const [first, second] = [await createPrimary(version), await Node.create(version)];
  await first.sql(`CREATE TABLESPACE extra LOCATION '${ownDirectory(at(first, '../extra'))}'`);
  await first.sql('ALTER TABLE public.notes SET TABLESPACE extra');
  await first.shutDown();
  execFileSync('cp', ['-a', at(first, ''), at(first, '../extra'), second.home]);
  const [oid] = fs.readdirSync(at(second, 'pg_tblspc'));
  execFileSync('ln', ['-sfn', at(second, '../extra'), at(second, `pg_tblspc/${oid}`)]);
  return [first, second];
}

const notMounted = (path: string): object => ({
  problem: { message: expect.stringContaining(`${path} is not mounted`) },
});

describe.each(versions)('volumes on PostgreSQL %i', (version) => {
  needs(otherUsers);
  needs(mountNamespace);

  it.each(['.', 'pg_wal', '../extra'])('%s is awaited, rewound, and copied to a new disk', async (folder) => {
    const [first, second] = await pairWithTablespace(version);
    const path = at(first, folder);
    const volume = moveToVolume(first, path);
    moveToVolume(second, at(second, folder));
    const own = [plant(first, `${folder}/lost+found/#12`), plant(first, `${folder}/PG_12_201909212/1`)];
    const before = snapshot(first, own);
    await first.becomePrimary();
    await second.join(first);
    await diverge(first, second);
    manage(second);

    volume.unmount();
    expect(await first.tryJoin(second)).toMatchObject(notMounted(path));
    expect(await first.startStandby(never)).toMatchObject(notMounted(path));
    expect(fs.readdirSync(path)).toEqual([]);
    volume.mount();
    expect(await first.join(second)).toBe('rewind');
    expect(snapshot(first, own)).toEqual(before);

    // Without its link, this node would share the primary's directory.
    if (folder === '.') {
      await second.sql('ALTER TABLE public.notes SET TABLESPACE pg_default');
      await second.sql('DROP TABLESPACE extra');
    }
    await first.shutDown();
    volume.erase();
    if (folder !== 'pg_wal') expect(await first.startStandby(never)).toMatchObject({ ok: false });
    expect(await first.join(second)).toBe('copy');
  });

  it('a tablespace may lose its files only if it has held no table', async () => {
    const node = await createPrimary(version);
    for (const name of ['scratch', 'tables'])
      await node.sql(`CREATE TABLESPACE ${name} LOCATION '${ownDirectory(join(node.home, name))}'`);
    await node.sql('ALTER TABLE public.notes SET TABLESPACE tables');
    await node.shutDown();
    for (const [name, kind] of [
      ['scratch', 'present'],
      ['tables', 'unreadable'],
    ] as const) {
      await node.inspectData();
      fs.rmSync(join(node.home, name), { recursive: true });
      ownDirectory(join(node.home, name));
      expect(await node.inspectData()).toMatchObject({ kind });
    }
  });

  it('a tablespace is copied after an interrupted rewind and an interrupted copy', async () => {
    const [first, second] = await pairWithTablespace(version);
    await first.becomePrimary();
    await second.join(first);
    await diverge(first, second);
    for (const interrupted of ['rewinding', 'copying']) {
      const controller = new AbortController();
      let reports = 0;
      await first.tryJoin(second, {
        signal: controller.signal,
        onProgress: ({ phase }) => phase === interrupted && ++reports === 2 && controller.abort(),
      });
    }
    expect(await first.join(second)).toBe('copy');
    expect(fs.readdirSync(at(first, '../extra'))).toEqual([expect.stringMatching(/^PG_/)]);
    const [[kept], [oid]] = [first.kept('old-data'), fs.readdirSync(at(first, 'pg_tblspc'))];
    expect(fs.realpathSync(`${kept}/pg_tblspc/${oid}`)).toBe(`${kept}/tablespace-${oid}`);
  });

  it('a directory whose base is a mount point is rewound, and copied after it was emptied', async () => {
    const [first, second] = await createPair(version, { isSelfContained: true });
    await diverge(first, second);
    const volume = moveToVolume(first, at(first, 'base'));
    const before = snapshot(first, [plant(first, 'notes')]);
    expect(await first.join(second)).toBe('rewind');
    await first.shutDown();
    volume.erase();
    for (const name of ['global', 'PG_VERSION']) fs.rmSync(at(first, name), { recursive: true });
    expect(await first.join(second)).toBe('copy');
    expect(snapshot(first, ['notes'])).toEqual(before);
  });

  it('the missing directory of the WAL or of a new tablespace is named', async () => {
    const [primary, replica] = await createPair(version);
    await replica.shutDown();
    const [extra, wal] = [ownDirectory(join(primary.home, 'extra')), join(replica.home, 'wal')];
    const advice = (path: string): object => ({
      problem: { message: expect.stringContaining(`install -d -o nobody -m 700 ${path}`) },
    });
    await primary.sql(`CREATE TABLESPACE extra LOCATION '${extra}'`);
    fs.rmSync(extra, { recursive: true });
    fs.renameSync(at(replica, 'pg_wal'), `${wal}.away`);
    fs.symlinkSync(wal, at(replica, 'pg_wal'));
    expect(await replica.tryJoin(primary)).toMatchObject(advice(wal));
    fs.renameSync(`${wal}.away`, wal);
    await soon(async () => expect(await replica.tryJoin(primary)).toMatchObject({ ok: false }));
    expect(await replica.tryJoin(primary)).toMatchObject(advice(extra));
    ownDirectory(extra);
    expect(await replica.join(primary)).toBe('follow');
  });

  it('an old copy under the mount point is not used, but a database that has left its volume is', async () => {
    const node = await createPrimary(version);
    await node.shutDown();
    const [pgdata, old] = [at(node, ''), at(node, '../old')];
    execFileSync('cp', ['-a', pgdata, old]);
    const volume = moveToVolume(node, pgdata);
    expect(await node.inspectData()).toMatchObject({ kind: 'present' });
    volume.unmount();
    fs.renameSync(old, pgdata);
    expect(await node.startStandby(never)).toMatchObject(notMounted(pgdata));
    fs.renameSync(pgdata, old);
    execFileSync('cp', ['-a', old, pgdata]);
    unwrap(await node.startStandby(never));
  });

  it('a volume that was never seen is known from fstab or a mount unit, also behind a link', async () => {
    const node = await Node.create(version);
    const [volume, pgdata] = [join(node.home, 'data volume'), join(node.home, 'link')];
    fs.symlinkSync(join(volume, 'main'), pgdata);
    const installation = unwrap(await findInstallation({ ...node.installation, pgdata, systemUser: 'nobody' }));
    expect(installation.pgdata).toBe(join(volume, 'main'));
    const check = (): Promise<void> =>
      requireVolumes({ ...node.options, installation }, areasOf(installation), node.home);
    const line = `LABEL=data ${volume.replace(' ', '\\040')}/ ext4 nofail 0 2\n`;
    fs.writeFileSync(join(node.home, 'fstab'), line);
    await expect(check()).rejects.toThrow(/data volume is not mounted.*fstab/);
    fs.writeFileSync(join(node.home, 'fstab'), `#${line}LABEL=other ${node.home}/data ext4\n`);
    await check();
    fs.writeFileSync(join(ownDirectory(join(node.home, 'systemd/system')), 'data.mount'), `[Mount]\nWhere=${volume}\n`);
    await expect(check()).rejects.toThrow(/data\.mount/);
  });
});
