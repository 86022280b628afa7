/** The WAL archive of a pair of real servers. */

import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { ReplicaArchiveCheck } from '../../../src/postgresql/findings/archive/replica-check.ts';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { runProgram } from '../../../src/postgresql/server/programs.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { alterSystem, check, configure, joinSynchronously, pairWith } from './checks.ts';
import { createPrimary, Node, never, ownDirectory, versions } from './servers.ts';

/** The command is that of PostgreSQL's manual, which refuses a file that the archive already has. */
async function archivingPair(version: number) {
  const path = ownDirectory(temporaryDirectory());
  const settings = ['archive_mode = on', `archive_command = 'test ! -f ${path}/%f && cp %p ${path}/%f'`];
  const [first, second] = await pairWith(version, ...settings);
  const contents = new Map<string, Buffer>();
  const archive = {
    path,
    fail: () => chmodSync(path, 0),
    repair: () => chmodSync(path, 0o700),
    async segment(node: Node) {
      await node.write('in-segment');
      // Before version 17, the name at the end of a segment is that segment's.
      const name = await node.sql(
        `SELECT pg_walfile_name(pg_switch_wal()${node.installation.version >= 17 ? ' - 1' : ''})`,
      );
      contents.set(name, readFileSync(join(node.installation.pgdata, 'pg_wal', name)));
      await node.write('after-segment');
      return name;
    },
    has: (name: string) => existsSync(join(path, name)) && readFileSync(join(path, name)).equals(contents.get(name)!),
    async becomesComplete(primary: Node) {
      await archive.segment(primary);
      await soon(async () => {
        expect(await check(primary)).not.toMatch(/warning.*archiv/);
        expect([...contents.keys()].filter((name) => !archive.has(name))).toEqual([]);
      });
    },
  };
  await archive.becomesComplete(first);
  await check(second, first);
  return { first, second, archive, settings };
}

async function removeOldWal(primary: Node, replica: Node, name: string) {
  await soon(async () => {
    await primary.writeSegments(1);
    await replica.sql('CHECKPOINT');
    await replica.observe(60_000);
    expect(readdirSync(join(replica.installation.pgdata, 'pg_wal'))).not.toContain(name);
  });
}

describe.each(versions)('the WAL archive of PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('gets the backlog of a primary that never returns (patroni#2384)', async () => {
    const { first, second, archive } = await archivingPair(version);
    archive.fail();
    await archive.segment(first);
    await archive.segment(first);
    await first.crash();
    archive.repair();
    await second.becomePrimary();
    await archive.becomesComplete(second);
  });

  it('gets an old backlog after restartpoints, a rewind and a move back (cloudnative-pg#5969)', async () => {
    const { first, second, archive } = await archivingPair(version);
    archive.fail();
    const old = await archive.segment(first);
    for (const _ of [1, 2]) await check(second, first);
    await removeOldWal(first, second, old);
    for (const _ of [1, 2]) await check(second, first);
    await second.becomePrimary();
    await first.sql("SET synchronous_commit = local; INSERT INTO public.notes VALUES ('diverged')");
    await first.crash();
    await check(second);
    expect(await joinSynchronously(first, second)).toBe('rewind');
    await archive.segment(second);
    await second.shutDown();
    archive.repair();
    await first.becomePrimary();
    await archive.becomesComplete(first);
  });

  it('gets a segment that a restartpoint removes during the promotion', async () => {
    const { first, second, archive } = await archivingPair(version);
    archive.fail();
    const name = await archive.segment(first);
    for (const _ of [1, 2]) await check(second, first);
    await first.crash();
    await second.becomePrimary();
    for (const file of [name, `archive_status/${name}.ready`]) rmSync(join(second.installation.pgdata, 'pg_wal', file));
    archive.repair();
    await archive.becomesComplete(second);
  });

  it('is not offered an archived segment whose mark the replica has lost', async () => {
    const { first, second, archive } = await archivingPair(version);
    const old = await archive.segment(first);
    await archive.becomesComplete(first);
    await second.shutDown();
    const marks = join(second.installation.pgdata, 'pg_wal/archive_status');
    await second.join(first);
    rmSync(join(marks, `${old}.done`));
    await first.crash();
    await second.becomePrimary();
    await second.sql('SELECT pg_drop_replication_slot(slot_name) FROM pg_replication_slots');
    await second.writeSegments(2);
    expect(readdirSync(marks)).not.toContain(`${old}.ready`);
  });

  it('gets a backlog that is older than the full copy of the replica', async () => {
    const { first, second, archive, settings } = await archivingPair(version);
    archive.fail();
    await archive.segment(first);
    await second.shutDown();
    unwrap(await first.releaseSynchronous());
    const fresh = await Node.create(version);
    configure(fresh, ...settings);
    await joinSynchronously(fresh, first);
    for (const _ of [1, 2]) await check(fresh, first);
    await first.crash();
    archive.repair();
    await fresh.becomePrimary();
    await archive.becomesComplete(fresh);
  });

  it('is not blocked by a segment that both nodes archive (pgbackrest#1915)', async () => {
    const { first, second, archive } = await archivingPair(version);
    await first.shutDown();
    await second.becomePrimary();
    await first.join(second);
    await soon(async () => {
      await archive.becomesComplete(second);
      const [, name, folder] = /note: The archive accepts .* refuses (\w+).* copies in (\S+)\. /.exec(
        await check(second),
      )!;
      expect(readFileSync(join(folder!, name!)).equals(readFileSync(join(archive.path, name!)))).toBe(true);
    });
  });

  it('names a segment that the crash has left incomplete, and keeps a whole copy', async () => {
    const { first, second, archive } = await archivingPair(version);
    archive.fail();
    const name = await archive.segment(first);
    await first.crash();
    archive.repair();
    writeFileSync(join(archive.path, name), 'cut off');
    await second.becomePrimary();
    await first.join(second);
    const copy = await soon(async () => {
      const later = await archive.segment(second);
      await soon(() => check(second).then(() => expect(archive.has(later)).toBe(true)));
      return /may be incomplete. Replace it with (\S+),/.exec(await check(first, second))![1]!;
    });
    writeFileSync(join(archive.path, name), readFileSync(copy));
    expect(archive.has(name)).toBe(true);
  });

  it("does not block the replica's manager while its disk hangs", async () => {
    const { first, second, archive } = await archivingPair(version);
    await second.shutDown();
    const [image, disk, wal] = [join(second.home, 'image'), temporaryDirectory(), join(second.home, 'data/pg_wal')];
    execFileSync('mkfs.ext4', ['-q', image, '64M']);
    execFileSync('mount', ['-o', 'loop', image, disk]);
    // A blocked test could not thaw the disk itself.
    const rescue = spawn(process.execPath, [
      '-e',
      "setTimeout(() => child_process.execFile('fsfreeze', ['-u', process.argv[1]]), 280_000)",
      disk,
    ]);
    onTestFinished(() => {
      rescue.kill();
      spawnSync('fsfreeze', ['-u', disk]);
      execFileSync('umount', ['-l', disk]);
    });
    execFileSync('mv', [wal, disk]);
    symlinkSync(join(disk, 'pg_wal'), wal);
    await second.join(first);
    await archive.segment(first);
    const context = { ...second.request(first), server: second, seen: await second.observe(60_000), isManaged: true };
    execFileSync('fsfreeze', ['-f', disk]);
    const checked = new ReplicaArchiveCheck().run(context);
    await soon(() => execFileSync('pgrep', ['--runstates', 'D', '-f', wal]));
    execFileSync('fsfreeze', ['-u', disk]);
    expect(await checked).toEqual([]);
  });

  it('is a finding if only the primary would write to it', async () => {
    const { first, second } = await archivingPair(version);
    expect(await check(second, first)).not.toContain('would not');
    await second.shutDown();
    configure(second, 'archive_mode = off');
    await second.join(first);
    expect(await check(second, first)).toContain('warning: The primary archives its WAL, but this server would not');
  });

  it('names a gap until the next backup', async () => {
    const { first, second, archive } = await archivingPair(version);
    archive.fail();
    const lost = await archive.segment(first);
    await removeOldWal(first, second, lost);
    await first.crash();
    archive.repair();
    await second.becomePrimary();
    expect(await check(second)).toMatch(new RegExp(`warning: The WAL archive may lack .*${lost}`));
    await (await Node.create(version)).join(second);
    expect(await check(second)).toContain('may lack');
    await second.sql(
      version >= 15
        ? "SELECT pg_backup_start('nightly', true); SELECT pg_backup_stop(false)"
        : "SELECT pg_start_backup('nightly', true, false); SELECT pg_stop_backup(false, false)",
    );
    expect(await check(second)).not.toContain('may lack');
  });

  it('is a finding while it fails, and no longer (cloudnative-pg#3674)', async () => {
    const { first, archive } = await archivingPair(version);
    archive.fail();
    const name = await archive.segment(first);
    await soon(async () =>
      expect(await check(first)).toContain(`warning: The WAL archiver fails, so backups lack the writes since ${name}`),
    );
    archive.repair();
    await archive.becomesComplete(first);
  });

  it('neither delays a move nor loses a segment while its command hangs (patroni#1905)', async () => {
    const { first, second, archive } = await archivingPair(version);
    await alterSystem(first, "archive_command = 'exec sleep 3600'");
    await archive.segment(first);
    unwrap(await first.stop({ fastMs: 3_600_000 }));
    await second.becomePrimary();
    expect(await first.join(second)).toBe('follow');
    await archive.becomesComplete(second);
  });

  it.each(['exec sleep 3600', 'exit 255'])(
    'is not read by a promotion or a start, whose command would be "%s" (patroni#3603)',
    async (command) => {
      const [first, second] = await pairWith(version);
      for (const node of [first, second])
        for (const name of ['restore_command', 'recovery_end_command'])
          await alterSystem(node, `${name} = '${command}'`);
      await first.write('acknowledged');
      await first.crash();
      unwrap(await second.promote({ synchronous: false }, never));
      await first.join(second);
      expect(await first.rows()).toContain('acknowledged');
    },
  );

  it("does not lead a start onto a test restore's timeline (pgbackrest#2239)", async () => {
    const { first, second, archive } = await archivingPair(version);
    await second.becomePrimary();
    unwrap(await first.releaseSynchronous());
    await second.write('from-the-test');
    await archive.becomesComplete(second);
    await first.write('acknowledged');
    await first.crash();
    configure(first, `restore_command = 'cp ${archive.path}/%f %p'`);
    await first.becomePrimary();
    expect((await first.rows()).match(/acknowledged|from-the-test/g)).toEqual(['acknowledged']);
  });

  it('can be recovered by hand to a target in postgresql.conf, which the managed file leaves alone', async () => {
    const node = await createPrimary(version);
    const { config, pgdata } = node.installation;
    await node.shutDown();
    writeFileSync(config, `recovery_target_name = 'before'\n${readFileSync(config, 'utf8')}`);
    const shown = await runProgram(node.installation, 'postgres', [
      '-D',
      pgdata,
      '-c',
      `config_file=${config}`,
      '-C',
      'recovery_target_name',
    ]);
    expect(shown.stdout).toBe('before\n');
  });

  it('is needed by a restored backup, which the agent therefore does not start', async () => {
    const node = await createPrimary(version);
    await node.shutDown();
    for (const name of ['recovery.signal', 'backup_label']) writeFileSync(join(node.installation.pgdata, name), '');
    expect(await node.startStandby(never)).toMatchObject({
      problem: { message: expect.stringContaining('restored backup') },
    });
  });
});
