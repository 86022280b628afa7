/** Rejoins real servers after each kind of accident. `join` also compares the rows of both nodes. */
import { execFileSync, spawnSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { Primary } from '../../../src/postgresql/rejoin/primary.ts';
import { rejoin } from '../../../src/postgresql/rejoin/rejoin.ts';
import type { RejoinProgress, RejoinRequest } from '../../../src/postgresql/rejoin/types.ts';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { toolProcesses } from '../../../src/postgresql/server/processes.ts';
import { runProgram } from '../../../src/postgresql/server/programs.ts';
import { LocalServer } from '../../../src/postgresql/server/server.ts';
import { maintainSlots } from '../../../src/postgresql/server/slots.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import {
  createPair,
  createPrimary,
  diverge,
  Node,
  never,
  ownDirectory,
  password,
  patienceMs,
  versions,
} from './servers.ts';

const contains = (paths: readonly string[], text: string): boolean =>
  spawnSync('grep', ['-rqF', text, '/dev/null', ...paths]).status === 0;

/** Aborts at the first progress that the program itself reports. */
function abortWhile(phase: 'rewinding' | 'copying'): Partial<RejoinRequest> {
  const controller = new AbortController();
  let reports = 0;
  return {
    signal: controller.signal,
    onProgress: (progress) => progress.phase === phase && ++reports === 2 && controller.abort(),
  };
}

/** Lets both nodes leave the same position for a timeline with the same number. The second stays primary. */
async function promoteBoth(first: Node, second: Node): Promise<void> {
  await first.shutDown();
  await second.shutDown();
  await first.becomePrimary();
  await first.write('only-on-old-primary');
  await first.crash();
  await second.becomePrimary();
  await second.writeSegments(2);
}

describe.each(versions)('a rejoin on PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('follows directly after planned moves, and rewinds after crashes', async () => {
    let [primary, replica] = await createPair(version);
    for (const method of ['follow', 'follow', 'rewind', 'rewind', 'follow', 'rewind']) {
      if (method === 'rewind') await diverge(primary, replica);
      else await primary.shutDown().then(() => replica.becomePrimary());
      [primary, replica] = [replica, primary];
      await primary.writeSegments(3);
      expect(await replica.join(primary)).toBe(method);
    }
    expect(contains(replica.kept('diverged-wal'), 'only-on-old-primary')).toBe(true);
    expect(await primary.sql("SELECT rolsuper FROM pg_roles WHERE rolname = 'replicator'")).toBe('f');
    expect(primary.logs() + replica.logs() + (await replica.sql('SHOW primary_conninfo'))).not.toContain('secret');
  });

  it('copies and rewinds with the password from a passfile', async () => {
    const first = await createPrimary(version);
    const passfile = join(first.home, 'own passwords');
    const second = await Node.create(version, { passfile });
    expect(await second.tryJoin(first)).toMatchObject({ ok: false });
    fs.writeFileSync(passfile, `*:*:*:replicator:${password.replace(/[:\\]/g, '\\$&')}\n`, { mode: 0o600 });
    fs.chownSync(passfile, first.installation.user.uid, first.installation.user.gid);
    expect(await second.join(first)).toBe('copy');
    await diverge(first, second);
    await first.join(second);
    await diverge(second, first);
    expect(await second.join(first)).toBe('rewind');
  });

  it('rewinds past later checkpoints, and keeps the configuration in the data directory', async () => {
    const [first, second] = await createPair(version, { isSelfContained: true });
    await first.sql("ALTER SYSTEM SET work_mem = '7MB'");
    fs.writeFileSync(join(second.home, 'data/postgresql.conf'), 'port = 1\n');
    await first.sql('SELECT pg_switch_wal()');
    await first.write('after-the-checkpoint');
    await second.join(first);
    await diverge(first, second, () => first.writeSegments(4));
    expect(await first.join(second)).toBe('rewind');
    expect([await first.sql('SHOW port'), await first.sql('SHOW work_mem')]).toEqual([String(first.port), '7MB']);
  });

  it('rewinds a standby that is ahead of the promoted node, and has already seen its timeline', async () => {
    const [first, second] = await createPair(version);
    await diverge(first, second);
    const history = 'data/pg_wal/00000003.history';
    unwrap(await first.startStandby(never));
    execFileSync('cp', ['-p', join(second.home, history), join(first.home, history)]);
    expect(await first.join(second)).toBe('rewind');
  });

  it('crosses several timelines, also after an attempt that stopped between two of them', async () => {
    const [primary, replica] = await createPair(version);
    await replica.shutDown();
    for (let restarts = 0; restarts < 6; restarts++) await primary.shutDown().then(() => primary.becomePrimary());
    unwrap(await replica.startStandby(never));
    const conninfo = new Primary(replica.options, replica.request(primary).upstream, never).conninfo('replica');
    replica.apply({ role: 'standby', conninfo });
    // Earlier versions do not log the wait.
    const stalled = `End of WAL reached on timeline 3${version >= 15 ? '.*waiting for WAL' : ''}`;
    await soon(() => expect(replica.logs()).toMatch(new RegExp(stalled, 's')));
    expect(await replica.join(primary)).toBe('follow');
  });

  it('releases WAL on both nodes while the replica streams', async () => {
    const [primary, replica] = await createPair(version);
    const position = await primary.sql('SELECT pg_current_wal_lsn()');
    await primary.writeSegments(2);
    for (const node of [primary, replica])
      await soon(async () => {
        await replica.checkpoint(patienceMs);
        await node.observe(patienceMs);
        expect(await node.sql(`SELECT count(*) FROM pg_replication_slots WHERE restart_lsn > '${position}'`)).toBe('2');
      });
  });

  it('never starts a half-rewound directory, and replaces it with a copy', async () => {
    const [first, second] = await createPair(version, { isSelfContained: true });
    await diverge(first, second);
    expect(await first.tryJoin(second, abortWhile('rewinding'))).toMatchObject({ problem: { code: 'aborted' } });
    const restarted = new LocalServer(first.options);
    const refusal = { problem: { code: 'unfinished-data' } };
    expect(await restarted.startStandby(never)).toMatchObject(refusal);
    expect(await restarted.promote({ synchronous: false }, never)).toMatchObject(refusal);
    expect(await first.join(second)).toBe('copy');
    expect(await first.sql('SHOW port')).toBe(String(first.port));
  });

  it('retries instead of copying when the primary disappears just before the rewind', async () => {
    const [first, second] = await createPair(version);
    await diverge(first, second);
    const problems: string[] = [];
    const onProgress = (progress: RejoinProgress): void => {
      if (progress.phase === 'rewinding' && problems.length === 0) second.signalAll('SIGKILL');
      if (progress.phase === 'waiting') problems.push(progress.problem.code);
    };
    const joined = rejoin(first, first.request(second, { onProgress }));
    await soon(() => expect(problems.slice(0, 2)).toEqual(['rewind-failed', 'primary-unavailable']));
    await second.becomePrimary();
    expect(unwrap(await joined)).toBe('rewind');
    await first.join(second);
    expect([first.kept('old-data').length, first.kept('diverged-wal').length]).toEqual([0, 1]);
  });

  it('copies when the retained WAL has exceeded its bound, and keeps one outdated directory', async () => {
    const [primary, replica] = await createPair(version, { maxRetainedWalMb: 4 });
    for (let round = 0; round < 2; round++) {
      await replica.shutDown();
      await primary.writeSegments(8);
      expect(await replica.tryJoin(primary, abortWhile('copying'))).toMatchObject({ problem: { code: 'aborted' } });
      expect(toolProcesses(replica.installation)).toEqual([]);
      expect(await replica.rows()).toContain('joined');
      expect(await replica.join(primary)).toBe('copy');
      expect(replica.kept('old-data')).toEqual([expect.stringMatching(/outdated$/)]);
    }
  });

  it('recreates a dropped slot, and adopts the higher limits of the primary', async () => {
    const [primary, replica] = await createPair(version);
    await replica.shutDown();
    await soon(() => primary.sql("SELECT pg_drop_replication_slot('pairbeat_replica')"));
    await primary.sql('ALTER SYSTEM SET max_connections = 150');
    await primary.shutDown();
    await primary.becomePrimary();
    unwrap(await replica.startStandby(never));
    expect(await replica.join(primary)).toBe('follow');
  });

  it('does not count a standby as streaming while higher limits have paused its replay', async () => {
    const [primary, replica] = await createPair(version);
    await primary.sql('ALTER SYSTEM SET max_connections = 150');
    await primary.shutDown();
    await primary.becomePrimary();
    if (version >= 14) {
      await soon(async () => expect(await replica.sql('SELECT pg_is_wal_replay_paused(), pg_reload_conf()')).toBe('t'));
      expect(await replica.observe(patienceMs)).toMatchObject({ isStreaming: false });
    } else
      await soon(async () => {
        // Version 13 ends the server instead.
        await replica.sql('SELECT pg_reload_conf()').catch(() => {});
        expect(await replica.observe(patienceMs)).toEqual({ kind: 'stopped', hasOrphans: false });
      });
    expect(await replica.join(primary)).toBe('follow');
  });

  it('notices different WAL behind identical timeline histories, and keeps the old data', async () => {
    const [first, second] = await createPair(version);
    await promoteBoth(first, second);
    expect(await first.tryJoin(second, { beforeChange: () => false })).toMatchObject({ ok: false });
    expect(await first.join(second)).toBe('copy');
    expect(first.kept('old-data')).toEqual([expect.stringMatching(/diverged$/)]);
    expect(contains(first.kept('old-data'), 'only-on-old-primary')).toBe(true);
  });

  it('copies into a mount point whose pg_wal is a link, once there is space, and resumes the exchange', async () => {
    const [first, second] = await createPair(version, { diskMb: 160 });
    await promoteBoth(first, second);
    const [link, filler] = [join(first.home, 'data/pg_wal'), join(first.home, 'data/filler')];
    execFileSync('mv', [link, join(first.home, 'wal')]);
    fs.symlinkSync(join(first.home, 'wal'), link);
    execFileSync('fallocate', ['-l', '100M', filler]);
    expect(await first.tryJoin(second)).toMatchObject({ problem: { code: 'no-space' } });
    fs.rmSync(filler);
    const controller = new AbortController();
    const interrupted = new LocalServer({
      ...first.options,
      log: (_, text) => /is kept in/.test(text) && controller.abort(),
    });
    await rejoin(interrupted, first.request(second, { signal: controller.signal }));
    expect(await first.inspectData()).toMatchObject({ kind: 'unfinished' });
    expect(await first.join(second)).toBe('copy');
    expect(fs.lstatSync(link).isSymbolicLink()).toBe(true);
    expect(
      contains(
        first.kept('old-data').map((path) => join(path, 'pg_wal')),
        'only-on-old-primary',
      ),
    ).toBe(true);
  });

  it('needs no copy when it is interrupted just after a rewind from a busy primary', async () => {
    const [first, second] = await createPair(version, { initdb: [] });
    await diverge(first, second);
    const writes = "LOOP PERFORM pg_logical_emit_message(true, 'load', ''), pg_sleep(0.001); COMMIT; END LOOP";
    void second.sql(`DO $$ BEGIN ${writes}; END $$`).catch(() => {});
    const controller = new AbortController();
    await first.tryJoin(second, {
      signal: controller.signal,
      onProgress: ({ phase }) => phase === 'starting' && controller.abort(),
    });
    expect(await first.join(second)).toBe('follow');
  });

  it('discards the history file of its own interrupted promotion', async () => {
    const [first, second] = await createPair(version);
    await first.shutDown();
    const end = await first.startStandby(never).then(() => first.sql('SELECT pg_last_wal_replay_lsn()'));
    await second.shutDown();
    const history = (timeline: number): string => join(second.home, `data/pg_wal/0000000${timeline}.history`);
    fs.writeFileSync(history(3), `${fs.readFileSync(history(2), 'utf8')}\n2\t${end}\tinterrupted\n`);
    await first.shutDown();
    // Single-user mode extends the old timeline, so that the peer's new one begins at another position.
    fs.rmSync(join(first.home, 'data/standby.signal'));
    const { pgdata, config } = first.installation;
    await runProgram(first.installation, 'postgres', [
      '--single',
      '-D',
      pgdata,
      '-c',
      `config_file=${config}`,
      'postgres',
    ]);
    await first.becomePrimary();
    expect(await second.join(first)).toBe('follow');
    await first.shutDown();
    await second.becomePrimary();
    expect(await first.join(second)).toBe('follow');
  });

  it('does not transfer the WAL files of an earlier bulk load in a rewind', async () => {
    const [first, second] = await createPair(version);
    await first.sql('ALTER SYSTEM SET wal_recycle = on');
    await first.sql("ALTER SYSTEM SET min_wal_size = '80MB'");
    await first.sql("SELECT pg_reload_conf(), pg_logical_emit_message(true, 'load', repeat('x', 30000000))");
    await first.writeSegments(1);
    await second.join(first);
    await soon(async () => unwrap(await maintainSlots(first.installation)));
    await first.sql('ALTER SYSTEM RESET wal_recycle');
    await first.shutDown();
    await second.becomePrimary();
    await first.join(second);
    await second.writeSegments(1);
    await first.join(second);
    await diverge(second, first);
    expect(await second.join(first)).toBe('rewind');
    expect(Number(await second.sql('SELECT sum(size) FROM pg_ls_waldir()'))).toBeLessThan(10_000_000);
  });

  it('copies when its own WAL is gone, also if the server logs in German', async () => {
    const [first, second] = await createPair(version);
    Object.assign(first.installation, { debianCluster: 'main' });
    fs.writeFileSync(join(first.home, 'environment'), "LANGUAGE = 'de'\n");
    fs.appendFileSync(first.installation.config, "lc_messages = 'C.UTF-8'\n");
    await diverge(first, second);
    execFileSync('find', [join(first.home, 'data/pg_wal'), '-type', 'f', '-delete']);
    expect(await first.join(second)).toBe('copy');
  });

  it('overwrites neither another database, nor a running primary, nor a tablespace', async () => {
    const [primary, other] = [await createPrimary(version), await createPrimary(version)];
    await other.write('precious');
    expect(await other.tryJoin(primary)).toMatchObject({ problem: { code: 'wrong-role' } });
    await other.shutDown();
    expect(await other.tryJoin(primary)).toMatchObject({ problem: { code: 'different-database' } });
    unwrap(await other.startStandby(never));
    expect(await other.rows()).toBe('precious');
    await primary.sql(`CREATE TABLESPACE extra LOCATION '${ownDirectory(join(primary.home, 'extra'))}'`);
    expect(await (await Node.create(version)).tryJoin(primary)).toMatchObject({ problem: { code: 'copy-refused' } });
  });
});
