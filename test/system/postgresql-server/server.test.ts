/** Starts, observes, promotes and stops real servers. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, it, onTestFinished } from 'vitest';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { findPostmaster, serverProcesses } from '../../../src/postgresql/server/processes.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { createPair, createPrimary, Node, never, patienceMs, versions } from './servers.ts';

const waitsFor = (node: Node, event: string): Promise<void> =>
  soon(async () =>
    expect(await node.sql(`SELECT count(*) FROM pg_stat_activity WHERE wait_event = '${event}'`)).toBe('1'),
  );

const pidOf = async (node: Node, type: string): Promise<number> =>
  Number.parseInt(await node.sql(`SELECT pid FROM pg_stat_activity WHERE backend_type = '${type}'`), 10);

describe.each(versions)('a server of PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('restarts read-only after a crash, although its lock files name a reused process ID', async () => {
    const node = await createPrimary(version);
    await node.write('kept');
    await node.crash();
    const other = spawn('sleep', ['600'], { uid: node.installation.user.uid, cwd: '/' });
    onTestFinished(() => void other.kill());
    for (const file of ['data/postmaster.pid', `run/.s.PGSQL.${node.port}.lock`].map((name) => join(node.home, name)))
      writeFileSync(file, readFileSync(file, 'utf8').replace(/^\d+/, String(other.pid)));
    expect(await node.observe(patienceMs)).toEqual({ kind: 'stopped', hasOrphans: false });
    unwrap(await node.startStandby(never));
    expect(await node.rows()).toBe('kept');
    await expect(node.write('refused')).rejects.toThrow('read-only');
    expect(other.signalCode).toBeNull();
  });

  it('ignores the recovery target of an earlier restore', async () => {
    const node = await createPrimary(version);
    appendFileSync(node.installation.config, "recovery_target_time = '2020-01-01'\nrecovery_target_action = promote\n");
    await node.sql("ALTER SYSTEM SET recovery_target_time = '2020-01-02'");
    await node.write('kept');
    await node.crash();
    unwrap(await node.startStandby(never));
    expect([await node.rows(), await node.sql('SELECT pg_is_in_recovery()')]).toEqual(['kept', 't']);
  });

  it("leaves a container's process with the same directory alone", async () => {
    const node = await Node.create(version);
    const program = join(node.home, 'postgres');
    symlinkSync('/bin/cat', program);
    const other = spawn('unshare', ['--pid', '--kill-child', program], { cwd: node.installation.pgdata });
    onTestFinished(() => void other.kill('SIGKILL'));
    other.stdin.write('running');
    await once(other.stdout, 'data');
    expect(serverProcesses(node.installation)).toEqual([]);
  });

  it('explains a failed start', async () => {
    const node = await createPrimary(version);
    await node.shutDown();
    appendFileSync(node.installation.config, 'shared_bufers = 1GB\n');
    const problem = { code: 'start-failed', message: expect.stringContaining('shared_bufers') };
    expect(await node.startStandby(never)).toMatchObject({ problem });
  });

  it('writes nothing as root through a symbolic link', async () => {
    const node = await createPrimary(version);
    await node.shutDown();
    const file = join(temporaryDirectory(0o755), 'owned-by-root');
    writeFileSync(file, 'unchanged');
    for (const link of [node.installation.logFile, join(node.home, 'data/standby.signal')]) {
      rmSync(link, { force: true });
      symlinkSync(file, link);
      await node.startStandby(never);
      await node.shutDown();
    }
    expect(readFileSync(file, 'utf8')).toBe('unchanged');
  });

  it('confirms synchronous commits only when the checkpointer has reloaded, whatever the other files say', async () => {
    const node = await createPrimary(version);
    await node.sql("ALTER SYSTEM SET synchronous_standby_names = ''");
    appendFileSync(node.installation.config, 'synchronous_commit = off\n');
    const checkpointer = await pidOf(node, 'checkpointer');
    process.kill(checkpointer, 'SIGSTOP');
    const required = node.requireSynchronous(never);
    await soon(async () => expect(await node.sql('SHOW synchronous_standby_names')).not.toBe(''));
    await node.write('does-not-wait');
    expect(await Promise.race([required, sleep(200, 'pending')])).toBe('pending');
    process.kill(checkpointer, 'SIGCONT');
    unwrap(await required);
    const write = node.write('waits');
    await waitsFor(node, 'SyncRep');
    unwrap(await node.releaseSynchronous());
    await write;
  });

  it('does not acknowledge a waiting commit when it stops', async () => {
    const node = await createPrimary(version);
    await node.shutDown();
    await node.becomePrimary(true);
    const refused = expect(node.write('waits')).rejects.toThrow();
    await waitsFor(node, 'SyncRep');
    await node.shutDown();
    await refused;
  });

  it('releases waiting commits on a full disk', async () => {
    const node = await createPrimary(version, { diskMb: 64, isSelfContained: true });
    unwrap(await node.requireSynchronous(never));
    const write = node.write('waits');
    await waitsFor(node, 'SyncRep');
    expect(String(spawnSync('cp', ['/dev/zero', join(node.home, 'data/filler')]).stderr)).toContain('No space');
    unwrap(await node.releaseSynchronous());
    await write;
  });

  it('is reported and stopped when it hangs, and when only orphans remain', async () => {
    const node = await createPrimary(version);
    for (const expected of [{ kind: 'unresponsive' }, { kind: 'stopped', hasOrphans: true }]) {
      await node.observe(patienceMs);
      node.signalAll('SIGSTOP');
      if (expected.hasOrphans) process.kill(findPostmaster(node.installation)!.pid, 'SIGKILL');
      await soon(async () => expect(await node.observe(100)).toMatchObject(expected));
      await node.shutDown();
      expect(serverProcesses(node.installation)).toEqual([]);
      await node.becomePrimary();
    }
  });

  it('reports that every new login fails, although the kept connection answers', async () => {
    const node = await createPrimary(version);
    const file = join(node.home, 'data/global/pg_filenode.map');
    expect(await node.observe(patienceMs)).not.toHaveProperty('loginFailure');
    renameSync(file, `${file}.away`);
    const broken = { kind: 'primary', loginFailure: expect.stringContaining('pg_filenode.map') };
    await soon(async () => expect(await node.observe(patienceMs)).toMatchObject(broken));
    renameSync(`${file}.away`, file);
    await soon(async () => expect(await node.observe(patienceMs)).not.toHaveProperty('loginFailure'));
  });

  it('names a line that prevents a reload, but not one that only needs a restart', async () => {
    const node = await createPrimary(version);
    appendFileSync(node.installation.config, 'shared_buffers = 17MB\n');
    const valid = readFileSync(node.installation.config, 'utf8');
    for (const line of ['work_mem = 64 MB', 'shared_bufers = 1GB']) {
      writeFileSync(node.installation.config, `${valid}${line}\n`);
      const error = line.startsWith('work') ? 'syntax error' : 'unrecognized configuration parameter';
      const text = `${node.installation.config}, line ${valid.split('\n').length}: ${error}`;
      await soon(async () => expect((await node.observe(patienceMs)).configurationError).toBe(text));
    }
    writeFileSync(node.installation.config, valid);
    await soon(async () => expect(await node.observe(patienceMs)).not.toHaveProperty('configurationError'));
  });

  it('counts as hung while a background process is suspended, although it answers queries', async () => {
    const [primary, replica] = await createPair(version);
    for (const [node, type] of [
      [replica, 'walreceiver'],
      [primary, 'checkpointer'],
    ] as const) {
      process.kill(await pidOf(node, type), 'SIGSTOP');
      await soon(async () =>
        expect(await node.observe(patienceMs)).toMatchObject({ kind: 'unresponsive', isStandby: node === replica }),
      );
    }
  });

  it('counts as hung while its disk accepts no WAL, although it answers queries', async () => {
    const node = await createPrimary(version);
    await node.shutDown();
    const [image, disk, wal] = [join(node.home, 'image'), temporaryDirectory(), join(node.home, 'data/pg_wal')];
    execFileSync('mkfs.ext4', ['-q', image, '32M']);
    execFileSync('mount', ['-o', 'loop', image, disk]);
    onTestFinished(() => {
      spawnSync('fsfreeze', ['-u', disk]);
      execFileSync('umount', ['-l', disk]);
    });
    execFileSync('mv', [wal, disk]);
    symlinkSync(join(disk, 'pg_wal'), wal);
    await node.becomePrimary();
    unwrap(await node.checkpoint(patienceMs));
    execFileSync('fsfreeze', ['-f', disk]);
    const write = node.write('blocked');
    await soon(async () =>
      expect(await node.observe(1000)).toMatchObject({ kind: 'unresponsive', reason: expect.stringContaining('WAL') }),
    );
    execFileSync('fsfreeze', ['-u', disk]);
    await write;
    expect(await node.observe(patienceMs)).toMatchObject({ kind: 'primary' });
  });

  it('is promoted with all received WAL, despite paused replay, a conflicting query and a hung receiver', async () => {
    const [primary, replica] = await createPair(version);
    unwrap(await primary.requireSynchronous(never));
    await soon(async () =>
      expect(await primary.observe(patienceMs)).toMatchObject({ replica: { isSynchronous: true } }),
    );
    await replica.sql('ALTER SYSTEM SET max_standby_streaming_delay = -1');
    await replica.sql('SELECT pg_reload_conf(), pg_wal_replay_pause()');
    const cancelled = expect(replica.sql('SELECT pg_sleep(600) FROM public.notes')).rejects.toThrow('terminat');
    await waitsFor(replica, 'PgSleep');
    await primary.sql('TRUNCATE public.notes');
    await primary.write('acknowledged');
    primary.signalAll('SIGSTOP');
    process.kill(await pidOf(replica, 'walreceiver'), 'SIGSTOP');
    unwrap(await replica.promote({ synchronous: false }, never));
    await replica.write('new');
    expect(await replica.rows()).toBe('acknowledged new');
    await cancelled;
  });

  it('is promoted while its replay already waits for a conflicting query', async () => {
    const [primary, replica] = await createPair(version);
    appendFileSync(replica.installation.config, 'max_standby_streaming_delay = -1\n');
    await replica.sql('SELECT pg_reload_conf()');
    const cancelled = expect(replica.sql('SELECT pg_sleep(600) FROM public.notes')).rejects.toThrow('terminat');
    await waitsFor(replica, 'PgSleep');
    await primary.sql('TRUNCATE public.notes');
    await waitsFor(replica, 'relation');
    await primary.crash();
    unwrap(await replica.promote({ synchronous: false }, never));
    expect(await replica.rows()).toBe('');
    await cancelled;
  });

  it('is promoted after a crash that leaves it unable to accept read-only connections', async () => {
    const node = await createPrimary(version);
    await node.write('kept');
    const subtransactions = "SAVEPOINT s; INSERT INTO public.notes VALUES ('open');".repeat(100);
    const ended = expect(node.sql(`BEGIN; ${subtransactions} SELECT pg_sleep(600)`)).rejects.toThrow();
    await waitsFor(node, 'PgSleep');
    unwrap(await node.checkpoint(patienceMs));
    await node.crash();
    await ended;
    unwrap(await node.startStandby(never));
    expect(await node.observe(patienceMs)).toMatchObject({ kind: 'refusing', isStandby: true });
    unwrap(await node.promote({ synchronous: false }, never));
    expect(await node.rows()).toBe('kept');
  });
});
