/** Real servers with clients that hold locks and connections, or that change settings. */
import { spawn } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { describe, expect, it, onTestFinished } from 'vitest';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { temporaryDirectory } from '../../support/temporary-directory.ts';
import { alterSystem, check, configure, pairWith } from './checks.ts';
import { createPrimary, diverge, type Node, never, patienceMs, versions } from './servers.ts';

async function admitShop(node: Node, rights = '') {
  appendFileSync(join(node.home, 'pg_hba.conf'), '\nhost all,replication shop 127.0.0.1/32 trust\n');
  await node.sql(`SET synchronous_commit = local; CREATE ROLE shop LOGIN ${rights}; GRANT ALL ON public.notes TO shop`);
  await alterSystem(node, 'work_mem = 4096');
}

async function connect(node: Node) {
  const client = new pg.Client({ host: '127.0.0.1', port: node.port, user: 'shop', database: 'postgres' });
  client.on('error', () => {});
  await client.connect();
  onTestFinished(() => client.end());
  return client;
}

async function takeEveryConnection(node: Node) {
  node.close();
  const clients = [await connect(node)];
  const others = "SELECT FROM pg_stat_activity WHERE application_name = 'pairbeat'";
  await soon(async () => expect((await clients[0]!.query(others)).rowCount).toBe(0));
  await expect(async () => {
    for (;;) clients.push(await connect(node));
  }).rejects.toMatchObject({ code: '53300' });
  return clients;
}

async function receiveWal(node: Node, name: string) {
  const target = `host=127.0.0.1 port=${node.port} user=shop application_name=${name}`;
  const child = spawn(join(node.installation.bindir, 'pg_receivewal'), [
    '-n',
    '--synchronous',
    '-D',
    temporaryDirectory(),
    '-d',
    target,
  ]);
  onTestFinished(() => void child.kill('SIGKILL'));
  await soon(async () =>
    expect(await node.sql("SELECT state FROM pg_stat_replication WHERE usename = 'shop'")).toBe('streaming'),
  );
  return child;
}

describe.each(versions)('the clients of PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('disturb neither the observation nor a move by locking system views', async () => {
    const [first, second] = await pairWith(version);
    await admitShop(first, version >= 14 ? 'IN ROLE pg_write_all_data' : 'SUPERUSER');
    await (await connect(first)).query('BEGIN; LOCK pg_settings, pg_stat_wal_receiver, pg_file_settings');
    await first.write('replicates-the-locks');
    expect(await first.observe(patienceMs)).toMatchObject({ kind: 'primary', isSynchronousConfigured: true });
    expect(await second.observe(patienceMs)).toMatchObject({ kind: 'standby', isStreaming: true });
    await first.crash();
    unwrap(await second.promote({ synchronous: false }, never));
  });

  it('do not make the server count as hung by locking a catalog', async () => {
    const node = await createPrimary(version);
    await admitShop(node, 'SUPERUSER');
    await (await connect(node)).query('BEGIN; LOCK pg_authid');
    node.close();
    await soon(async () =>
      expect(await node.observe(1000)).toMatchObject({ kind: 'refusing', reason: expect.stringContaining('lock') }),
    );
  });

  it.each(['NOSUPERUSER', 'SUPERUSER'])(
    'do not lock the replica out with waiting commits of a %s role',
    async (rights) => {
      const [first, second] = await pairWith(version);
      await second.shutDown();
      await admitShop(first, rights);
      const commits = (await takeEveryConnection(first)).map((client) =>
        client.query("INSERT INTO notes VALUES ('waits')"),
      );
      expect(await first.observe(patienceMs)).toMatchObject({ kind: 'primary' });
      expect(await second.join(first)).toBe('follow');
      await Promise.all(commits);
      unwrap(await first.requireSynchronous(never));
    },
  );

  it('do not keep a diverged node out by taking every connection', async () => {
    const [first, second] = await pairWith(version);
    unwrap(await first.releaseSynchronous());
    await diverge(first, second);
    await check(second);
    await admitShop(second);
    expect(await takeEveryConnection(second)).toHaveLength(97);
    expect(await first.join(second)).toBe(version >= 16 ? 'rewind' : 'copy');
    expect(first.kept('diverged-wal')).toHaveLength(1);
  });

  it('do not delay a move as a receiver of WAL that has stopped answering (patroni#3522)', async () => {
    const [first, second] = await pairWith(version);
    await admitShop(first, 'REPLICATION');
    (await receiveWal(first, 'backup')).kill('SIGSTOP');
    await first.writeSegments(12);
    unwrap(await first.stop({ fastMs: 3_600_000 }));
    await second.becomePrimary();
    expect(await first.join(second)).toBe('follow');
  });

  it('do not delay a stop with a session that ignores it', async () => {
    const node = await createPrimary(version);
    const program = `trap "" TERM; touch ${node.home}/runs; exec sleep 3600`;
    const ended = expect(node.sql(`COPY (SELECT) TO PROGRAM '${program}'`)).rejects.toThrow();
    await soon(() => readFileSync(join(node.home, 'runs')));
    unwrap(await node.stop({ fastMs: 3_600_000 }));
    await ended;
  });

  it("are a finding if one confirms commits under the replica's name", async () => {
    const [first] = await pairWith(version);
    await admitShop(first, 'REPLICATION');
    expect(await check(first)).not.toContain('in place of');
    await receiveWal(first, 'pairbeat_replica');
    expect(await check(first)).toContain('warning: A client of the role shop confirms commits in place of the replica');
  });
});

describe.each(versions)('an override on PostgreSQL %i', (version) => {
  needs(otherUsers);

  it("of synchronous_commit is seen behind the superuser's own value, and stays visible for the rules", async () => {
    const [first] = await pairWith(version);
    await first.sql('ALTER ROLE nobody SET synchronous_commit = on');
    first.close();
    expect(await first.observe(patienceMs)).toMatchObject({ isSynchronousConfigured: true });
    await alterSystem(first, 'synchronous_commit = off');
    await check(first);
    expect(await first.observe(patienceMs)).toMatchObject({ isSynchronousConfigured: false });
    unwrap(await first.requireSynchronous(never));
    expect(await first.observe(patienceMs)).toMatchObject({ isSynchronousConfigured: true });
  });

  it('of fsync never applies, and others are undone on both nodes', async () => {
    const [first, second] = await pairWith(version);
    for (const node of [first, second]) {
      configure(node, 'max_slot_wal_keep_size = 1');
      for (const setting of ['fsync = off', 'wal_sender_timeout = 0']) await alterSystem(node, setting);
      expect(await node.sql('SHOW fsync')).toBe('on');
      await check(node, first);
      await soon(async () =>
        expect([await node.sql('SHOW wal_sender_timeout'), await node.sql('SHOW max_slot_wal_keep_size')]).toEqual([
          '10min',
          '4GB',
        ]),
      );
    }
    await first.write('still-replicated');
  });

  it.each(['DATABASE template1', 'ROLE replicator', 'ROLE ALL', 'ROLE replicator IN DATABASE postgres'])(
    'of synchronous_commit for %s is a finding whose advice ends it',
    async (target) => {
      const node = await createPrimary(version);
      await node.sql(`ALTER ${target} SET synchronous_commit = 'OFF'`);
      await node.sql(/warning: Commits of .* Run "(.*)"/.exec(await check(node))![1]!);
      expect(await check(node)).not.toContain('Commits of');
    },
  );

  it("of the manager's access rule is a finding, although its session lasts", async () => {
    const node = await createPrimary(version);
    await check(node);
    writeFileSync(join(node.home, 'pg_hba.conf'), 'local all all scram-sha-256\n');
    await node.sql('SELECT pg_reload_conf()');
    await soon(async () => expect(await check(node)).toContain('"local all nobody peer"'));
  });
});
