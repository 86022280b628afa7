/** The checks of whether a real server could serve clients, and the list by which the nodes are compared. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { join } from 'node:path';
import pg from 'pg';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Check, InstanceState } from '../../../src/postgresql/findings/check.ts';
import { servingChecks } from '../../../src/postgresql/findings/checks.ts';
import { queryOnce } from '../../../src/postgresql/server/connection.ts';
import { unwrap } from '../../../src/postgresql/server/outcome.ts';
import { findPostmaster } from '../../../src/postgresql/server/processes.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { alterSystem, configure, joinSynchronously, pairWith } from './checks.ts';
import { createPrimary, diverge, type Node, never, ownDirectory, patienceMs, versions } from './servers.ts';

const checksOf = new WeakMap<Node, Check[]>();
const comparedFile = (node: Node) => join(node.options.stateDirectory, 'compared/db');
const hbaOf = (node: Node) => join(node.home, 'pg_hba.conf');
const addRule = (node: Node, rule: string) => fs.appendFileSync(hbaOf(node), `\n${rule}\n`);
const clients = 'host all all 192.0.2.0/24 scram-sha-256';

/** Returns the findings of the last of several rounds. */
async function findings(node: Node, state: Partial<InstanceState> = {}, rounds = 3): Promise<string[]> {
  if (!checksOf.has(node)) checksOf.set(node, servingChecks(comparedFile(node)));
  const seen = await node.observe(patienceMs);
  const context = {
    server: node,
    seen,
    upstream: node.request(node).upstream,
    isManaged: true,
    signal: never,
    ...state,
  };
  const found = [];
  for (const check of checksOf.get(node)!) found.push(...(await check.run(context)));
  return rounds > 1 ? findings(node, state, rounds - 1) : found.map(({ level, text }) => `${level}: ${text}`);
}

const only = (pattern: RegExp) => [expect.stringMatching(pattern)];

async function reload(node: Node) {
  const loaded = async () => unwrap(await node.connection.query('SELECT pg_conf_load_time()', patienceMs));
  const before = await loaded();
  node.reload();
  await soon(async () => expect(await loaded()).not.toEqual(before));
}

async function restart(node: Node) {
  await node.shutDown();
  await node.becomePrimary();
}

async function differences(...nodes: Node[]) {
  for (const node of nodes) await findings(node);
  const lines = nodes.flatMap((node) => fs.readFileSync(comparedFile(node), 'utf8').split('\n'));
  return [
    ...new Set(lines.filter((it) => lines.indexOf(it) === lines.lastIndexOf(it)).map((it) => it.split('\t')[0])),
  ].filter((name) => name !== 'the setting unix_socket_directories');
}

function certify(node: Node, name: string, days: number) {
  const openssl = (line: string) =>
    execFileSync('openssl', line.split(' '), { ...node.installation.user, cwd: node.home, stdio: 'pipe' });
  openssl(`req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout ${name}.key -out request`);
  openssl(`x509 -req -in request -key ${name}.key -days ${days} -out ${name}.crt`);
}

describe.each(versions)('PostgreSQL %i', (version) => {
  needs(otherUsers);

  it('has no finding and no difference after harmless changes, a failover and a rejoin', async () => {
    const [first, second] = await pairWith(version, 'wal_level = logical', 'wal_buffers = -1');
    await first.sql("CREATE EXTENSION hstore SCHEMA public; ALTER ROLE nobody SET work_mem = '9MB'");
    configure(first, 'work_mem = 8MB', 'statement_timeout = 1h', "datestyle = 'iso, dmy'", 'jit = false');
    configure(second, 'Work_Mem 8192', "statement_timeout = '60 min'", "datestyle = 'ISO,DMY'", 'jit = off');
    configure(
      second,
      'enable_sort = yes',
      'log_file_mode = 0600',
      'max_connections = 100',
      'recovery_min_apply_delay = 1h',
    );
    addRule(first, `${clients}\nhost replication former 192.0.2.2/32 md5`);
    addRule(
      second,
      '# Shop\nhost  all all 192.0.2.0 255.255.255.0 scram-sha-256\nhost replication former 192.0.2.1/32 md5',
    );
    addRule(second, 'host postgres replicator 192.0.2.9/32 scram-sha-256');
    for (const node of [first, second]) await reload(node);
    const expectNothing = async () => {
      for (const node of [first, second]) expect(await findings(node, { addresses: ['127.0.0.1'] })).toEqual([]);
      expect(await differences(first, second)).toEqual([]);
    };
    await expectNothing();
    expect(await second.sql('SHOW recovery_min_apply_delay')).toBe('0');
    const written = fs.statSync(comparedFile(first));
    configure(first, '# A comment');
    addRule(first, '# A comment');
    expect(await findings(first)).toEqual([]);
    expect(fs.statSync(comparedFile(first))).toMatchObject({ ctimeMs: written.ctimeMs, mode: 0o100600 });
    unwrap(await first.releaseSynchronous());
    await diverge(first, second);
    await joinSynchronously(first, second);
    await expectNothing();
  });

  it('names an edit until its reload, and then the difference', async () => {
    const [first, second] = await pairWith(version);
    configure(first, `include_dir '${ownDirectory(join(first.home, 'conf.d'))}'`);
    await findings(first);
    fs.writeFileSync(join(first.home, 'conf.d/own.conf'), 'statement_timeout = 1h\nshop.key = secret\n');
    expect(await findings(first, {}, 1)).toEqual([]);
    expect(await findings(first)).toEqual(only(/^warning: .* statement_timeout, shop.key that .* not reloaded/));
    addRule(first, clients);
    fs.appendFileSync(await first.sql('SHOW ident_file'), 'shop www shop\n');
    expect(await findings(first)).toEqual(only(/pg_hba.conf, pg_ident.conf/));
    expect(await differences(first, second)).toEqual([]);
    await reload(first);
    expect(await findings(first)).toEqual([]);
    expect(await differences(first, second)).toEqual([
      'the access rules in pg_hba.conf',
      'the user name maps in pg_ident.conf',
      'the setting shop.key',
      'the setting statement_timeout',
    ]);
  });

  it('names a pending restart, but not a limit that the agent has raised', async () => {
    const node = await createPrimary(version);
    await alterSystem(node, "shared_buffers = '17MB'");
    expect(await findings(node)).toEqual(only(/^warning: A change of shared_buffers waits for a restart/));
    await node.sql('ALTER SYSTEM RESET shared_buffers');
    expect(await findings(node)).toEqual([]);
    await alterSystem(node, "shared_buffers = '17MB'");
    configure(node, 'max_connections = 50', 'superuser_reserved_connections = 4');
    await restart(node);
    expect(await findings(node)).toEqual([]);
    await node.sql('ALTER SYSTEM RESET shared_buffers');
    expect(await findings(node)).toEqual(only(/shared_buffers waits/));
  });

  it('names each faulty file once, without a line in the log', async () => {
    const node = await createPrimary(version);
    const { config } = node.installation;
    await findings(node);
    for (const [file, line, expected] of [
      [config, 'work_mem = plenty', /^warning: The value of work_mem in line \d+ .* is invalid/],
      [config, 'shared_buffers = 1', /^warning: The value of shared_buffers/],
      [config, "lc_time = 'xx_XX'", /^warning: The value of lc_time/],
      [config, undefined, /^blocker: The server cannot read its settings/],
      [hbaOf(node), 'host all all 192.0.2.0/24 scram', /^warning: Line \d+ .* method "scram"/],
      [hbaOf(node), 'host all all all md5 hunter2', /^warning: Line (?!.*hunter2)/],
      [hbaOf(node), undefined, /^warning: nobody cannot read .*pg_hba.conf/],
    ] as const) {
      const valid = fs.readFileSync(file);
      if (line === undefined) fs.chmodSync(file, 0);
      else fs.appendFileSync(file, `\n${line}\n`);
      expect(await findings(node)).toEqual(only(expected));
      fs.writeFileSync(file, valid);
      fs.chmodSync(file, 0o644);
      expect(await findings(node)).toEqual([]);
    }
    expect(node.logs()).not.toMatch(/ERROR|plenty|scram/);
  });

  it('is an outage as the primary and a blocker as the replica if the address refuses clients', async () => {
    const [first, second] = await pairWith(version);
    const [bound, other] = [{ addresses: ['127.0.0.1'] }, { addresses: ['127.0.0.9'] }];
    for (const [node, level] of [
      [first, 'outage'],
      [second, 'blocker'],
    ] as const) {
      addRule(node, `host all all 198.51.0.0/16 reject\nhost all all 198.51.100.0/24 md5`);
      await reload(node);
      expect(await findings(node, bound)).toEqual(only(new RegExp(`^${level}: No access rule`)));
      addRule(node, 'hostssl all all all md5');
      await reload(node);
      expect(await findings(node, bound)).toEqual(only(new RegExp(`^${level}: The setting ssl is off`)));
      addRule(node, clients);
      await reload(node);
      expect(await findings(node, other)).toEqual(only(new RegExp(`^${level}: .* not listen on 127.0.0.9`)));
      expect(await findings(node, bound)).toEqual([]);
    }
    await alterSystem(first, "listen_addresses = '127.0.0.2'");
    expect(await findings(first, bound)).toEqual(only(/^warning: After its next start, .* not listen/));
    expect(await findings(second, { primaryPort: first.port })).toEqual(only(/^blocker: .* the primary's port/));
    await second.sql('ALTER SYSTEM SET default_transaction_read_only = on');
    expect(await findings(second, second.request(first))).toEqual(only(/^blocker: default_transaction_read_only/));
    fs.writeFileSync(hbaOf(second), `local all all peer\n${clients}`);
    expect((await findings(second)).join()).toContain("admits the peer's replication");
    const seen = { kind: 'standby', isStreaming: true, received: 2n ** 31n, replayed: 0n } as const;
    expect((await findings(second, { seen })).join()).toContain('WAL to replay');
  });

  it('names a volume without space or inodes, and a folder that it cannot write', async () => {
    const node = await createPrimary(version, { diskMb: 100 });
    const { pgdata } = node.installation;
    const volume = ownDirectory(join(node.home, 'volume'));
    execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=8m,nr_inodes=100,uid=nobody', 'none', volume]);
    onTestFinished(() => void execFileSync('umount', ['-l', volume]));
    await node.sql(`CREATE TABLESPACE extra LOCATION '${volume}'`);
    for (const [freeMb, expected] of [
      [8, /^warning: .* little disk space/],
      [1.5, /^blocker: .*pg_wal is full/],
    ] as const) {
      const { bavail, bsize } = fs.statfsSync(pgdata);
      execFileSync('fallocate', ['-l', String(bavail * bsize - freeMb * 2 ** 20), join(pgdata, 'filler')]);
      expect(await findings(node)).toEqual(only(expected));
      fs.rmSync(join(pgdata, 'filler'));
    }
    for (const [options, expected] of [
      ['nr_inodes=4', /^blocker: .*volume has no free inodes/],
      ['ro', /^blocker: .*EROFS/],
    ] as const) {
      execFileSync('mount', ['-o', `remount,${options}`, volume]);
      expect(await findings(node)).toEqual(only(expected));
    }
    execFileSync('mount', ['-o', 'remount,rw,nr_inodes=100', volume]);
    expect(await findings(node)).toEqual([]);
    fs.chmodSync(node.home, 0o500);
    expect(await findings(node)).toEqual(only(/^blocker: nobody cannot write .*EACCES/));
  });

  it('names the libraries, locales and collations that the replica lacks in any database', async () => {
    const [first, second] = await pairWith(version, 'synchronous_commit = remote_apply');
    const inShop = async (sql: string) =>
      unwrap(await queryOnce(first.installation, sql, { database: 'shop', timeoutMs: patienceMs }));
    await first.sql("CREATE DATABASE shop TEMPLATE template0 ENCODING 'UTF8'");
    expect(await findings(second)).toEqual([]);
    const original = await first.sql("SELECT setting || '/autoinc.so' FROM pg_config WHERE name = 'PKGLIBDIR'");
    const install = (node: Node, bytes = fs.readFileSync(original)) =>
      fs.writeFileSync(join(node.installation.pgdata, 'own.so'), bytes);
    install(first);
    await inShop("CREATE FUNCTION public.autoinc() RETURNS trigger AS './own' LANGUAGE c");
    expect(await findings(second)).toEqual(only(/^warning: .* the library .\/own for the database shop/));
    const linked = fs.readFileSync(original.replace('autoinc', 'pgcrypto'), 'latin1');
    install(second, Buffer.from(linked.replace('libz.so', 'libq.so'), 'latin1'));
    expect(await findings(second)).toEqual(only(/it needs libq.so/));
    install(second);
    expect(await findings(second)).toEqual([]);
    await inShop(`CREATE COLLATION public.own (locale = 'C'); CREATE TABLE public.words (word text COLLATE public.own);
      UPDATE pg_collation SET collctype = 'xx_XX.UTF-8' WHERE collname = 'own'`);
    expect(await findings(second)).toEqual(only(/the locale xx_XX.UTF-8 for the database shop/));
    // conda-forge builds some versions without ICU.
    if (await first.sql("SELECT 1 FROM pg_collation WHERE collname = 'de-x-icu'")) {
      await inShop(`CREATE COLLATION public.old (provider = icu, locale = 'de', version = '1');
        ALTER TABLE public.words ALTER word TYPE text COLLATE public.old`);
      expect(await findings(second)).toEqual(only(/^warning: .* another version .*: old in shop/));
    }
    await first.sql("UPDATE pg_database SET datctype = 'xx_XX.UTF-8' WHERE datname = 'shop'");
    expect(await findings(second)).toEqual(only(/^blocker: .* cannot open the database shop.* xx_XX.UTF-8/));
    expect(second.logs().match(/FATAL.*locale/g)).toHaveLength(1);
  });

  it('ignores logging and statistics, unless the server depends on them', async () => {
    const [first, second] = await pairWith(version);
    await findings(first);
    configure(
      first,
      'log_lock_waits = on',
      'track_io_timing = on',
      'track_activity_query_size = 4096',
      'auto_explain.log_analyze = on',
    );
    expect(await findings(first)).toEqual([]);
    await alterSystem(first, 'track_counts = off');
    expect(await differences(first, second)).toEqual(['the setting track_counts']);
  });

  it('names ssl once if the access rules need it', async () => {
    const node = await createPrimary(version);
    for (const [rule, level] of [
      [clients, 'warning'],
      ['hostssl all all all md5', 'outage'],
    ]) {
      fs.writeFileSync(hbaOf(node), `local all all peer\nhostssl replication all all md5\n${rule}\n`);
      await reload(node);
      expect(await findings(node, { addresses: ['127.0.0.1'] })).toEqual(only(new RegExp(`^${level}: .*Set ssl = on`)));
    }
  });

  it('lists an unlogged table once its data has stayed', async () => {
    const [first, second] = await pairWith(version);
    await findings(first);
    vi.useFakeTimers({ toFake: ['Date'] });
    onTestFinished(() => void vi.useRealTimers());
    await first.sql(
      'CREATE UNLOGGED TABLE public.empty (id serial PRIMARY KEY); CREATE UNLOGGED TABLE public."pri\nces" AS SELECT 1',
    );
    expect(await differences(first, second)).toEqual([]);
    vi.setSystemTime(vi.getRealSystemTime() + 9000);
    const listed = ['data in the unlogged table postgres.public.pri_ces'];
    expect(await differences(first, second)).toEqual(listed);
    await first.sql('TRUNCATE public."pri\nces"');
    expect(await differences(first, second)).toEqual(listed);
    await first.sql('ALTER TABLE public."pri\nces" SET LOGGED');
    expect(await differences(first, second)).toEqual([]);
  });

  it('names missing files of dictionaries and extensions, and lists the content of the others', async () => {
    const [first, second] = await pairWith(version, 'synchronous_commit = remote_apply');
    await first.sql(`SET search_path = public; CREATE EXTENSION unaccent;
      CREATE TEXT SEARCH DICTIONARY a (template = synonym, synonyms = synonym_sample);
      CREATE TEXT SEARCH DICTIONARY b (template = ispell, DictFile = ispell_sample, AffFile = ispell_sample, StopWords = english);
      CREATE TEXT SEARCH DICTIONARY c (template = thesaurus, DictFile = thesaurus_sample, Dictionary = english_stem)`);
    expect(await findings(second)).toEqual([]);
    expect(await differences(first, second)).toEqual([]);
    expect(
      new Set(fs.readFileSync(comparedFile(second), 'utf8').match(/(?<=^\?the text search file .*\t).+/gm)).size,
    ).toBe(6);
    await first.sql(`UPDATE pg_ts_dict SET dictinitoption = $$synonyms = 'drinks'$$ WHERE dictname = 'a';
      UPDATE pg_extension SET extname = 'absent' WHERE extname = 'unaccent'`);
    expect(await findings(second)).toEqual(only(/^warning: .*tsearch_data\/drinks.syn for .*absent.control for/));
  });

  it('lists what the host names in the access rules resolve to', async () => {
    const node = await createPrimary(version);
    addRule(node, `${clients}\nhost all all samenet md5\nhost all all .shop.test md5\nhost all all localhost md5`);
    await reload(node);
    await soon(async () => {
      await findings(node);
      expect(fs.readFileSync(comparedFile(node), 'utf8').match(/host name \S+/g)).toEqual(['host name .shop.test']);
    });
  });

  it('names missing programs and preloaded libraries', async () => {
    const node = await createPrimary(version);
    configure(
      node,
      "shared_preload_libraries = 'auto_explain, absent'",
      'archive_mode = on',
      "archive_command = '/absent/push %p'",
    );
    expect((await findings(node)).at(-1)).toMatch(
      /: the program \/absent\/push for archive_command, the library absent for shared_\w+\./,
    );
    Object.assign(node.installation, { bindir: node.home });
    expect((await findings(node)).at(-1)).toContain('the program postgres for a start');
  });

  it('names TLS files that are unusable, not reloaded or expired', async () => {
    const node = await createPrimary(version);
    const key = join(node.home, 'db.key');
    certify(node, 'db', 100);
    configure(node, 'ssl = on', `ssl_cert_file = '${node.home}/db.crt'`, `ssl_key_file = '${key}'`);
    await reload(node);
    expect(await findings(node)).toEqual([]);
    expect(fs.readFileSync(comparedFile(node), 'utf8')).toContain('the content of ssl_cert_file\t');
    fs.chmodSync(key, 0o644);
    expect(await findings(node)).toEqual(only(/^warning: .*db.key must belong/));
    fs.rmSync(key);
    expect(await findings(node)).toEqual(only(/db.key is missing/));
    certify(node, 'other', 100);
    fs.renameSync(join(node.home, 'other.key'), key);
    expect(await findings(node)).toEqual(only(/db.key is not the key/));
    certify(node, 'db', 100);
    expect(await findings(node)).toEqual(only(/ssl_cert_file that the server has not reloaded/));
    certify(node, 'db', 0);
    await reload(node);
    expect(await findings(node)).toEqual(only(/^warning: .*db.crt expired/));
  });

  it.each(['nproc', 'as'])('is an outage while the limit %s prevents new sessions', async (limit) => {
    const node = await createPrimary(version);
    await findings(node);
    const prlimit = (...args: string[]) =>
      execFileSync('prlimit', [`--pid=${findPostmaster(node.installation)!.pid}`, ...args], {
        ...node.installation.user,
      });
    const former = String(prlimit(`--${limit}`, '--output=SOFT', '--noheadings')).trim();
    prlimit(`--${limit}=1:`);
    await soon(async () => expect(await findings(node, {}, 1)).toEqual(only(/^outage: .* cannot create sessions/)));
    if (limit === 'nproc') {
      await restart(node);
      expect(await findings(node, {}, 1)).toEqual([]);
    }
    prlimit(`--${limit}=${former}:`);
    await soon(async () => expect(await findings(node, {}, 1)).toEqual([]));
  });

  it('is an outage while all connections stay taken', async () => {
    const node = await createPrimary(version);
    configure(node, 'superuser_reserved_connections = 97');
    addRule(node, 'host all shop 127.0.0.1/32 trust');
    await node.sql('CREATE ROLE shop LOGIN');
    await restart(node);
    const connect = () =>
      new pg.Client({ host: '127.0.0.1', port: node.port, user: 'shop', database: 'postgres' })
        .on('error', () => {})
        .connect();
    await soon(connect);
    expect(await findings(node)).toEqual([]);
    await soon(connect);
    await expect(connect()).rejects.toThrow('reserved');
    expect(await findings(node, {}, 1)).toEqual([]);
    expect(await findings(node)).toEqual(only(/^outage: All connections are taken/));
    expect(await node.observe(patienceMs)).not.toHaveProperty('shortage');
  });
});
