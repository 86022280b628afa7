/** Rejoins real servers whose data directories also hold files of the administrator. */
import { execFileSync } from 'node:child_process';
import * as fs from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { writeMarker } from '../../../src/postgresql/server/data-state.ts';
import { openssl, otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { at, findings, manage, plant, snapshot } from './lived-in.ts';
import { createPair, createPrimary, diverge, Node, ownDirectory, versions } from './servers.ts';

function link(node: Node, path: string, target: string): string {
  fs.rmSync(at(node, path), { force: true, recursive: true });
  fs.symlinkSync(target, at(node, path));
  return path;
}

/** The key belongs to root, and the certificate is a link. */
function enableTls(node: Node): string[] {
  const [key, certificate] = [at(node, 'server.key'), join(node.home, 'certificate')];
  const request = 'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=node'.split(' ');
  execFileSync('openssl', [...request, '-keyout', key, '-out', certificate], { stdio: 'ignore' });
  fs.chownSync(key, 0, node.installation.user.gid);
  fs.chmodSync(key, 0o640);
  fs.appendFileSync(node.installation.config, 'ssl = on\n');
  return ['server.key', link(node, 'server.crt', certificate)];
}

const clutter: Readonly<Record<string, (node: Node) => string[]>> = {
  'unreadable files of root': (node) =>
    ['postgresql.auto.conf.bak', 'global/pg_control.bak', 'pg_wal/100% full'].map((path) => plant(node, path)),
  'read-only files and a folder of root': (node) => {
    fs.chmodSync(at(node, 'global/pg_filenode.map'), 0o400);
    fs.rmSync(at(node, 'standby.signal'), { force: true });
    plant(node, 'standby.signal', 0o644);
    return [plant(node, 'notes', 0o444), plant(node, 'scripts/vacuum', 0o755), plant(node, 'x'.repeat(120), 0o644)];
  },
  'a TLS key of root and a linked certificate': enableTls,
  'symbolic links': (node) => [
    link(node, 'log', ownDirectory(join(node.home, 'logs'))),
    link(node, 'base/pgsql_tmp', ownDirectory(join(node.home, 'temporary'))),
    link(node, 'pg_stat_tmp', ownDirectory(join(node.home, 'statistics'))),
    link(node, 'postgresql.auto.conf', '/dev/null'),
    link(node, 'dangling', '../nowhere'),
    link(node, 'secret', plant(node, '../secret')),
  ],
  'a socket and a FIFO': (node) => {
    const server = createServer().listen(at(node, 'agent.sock'));
    onTestFinished(() => void server.close());
    execFileSync('mkfifo', [at(node, 'pipe')]);
    return ['agent.sock', 'pipe'];
  },
};

const interruptRewind = (node: Node, primary: Node): Promise<unknown> => {
  const controller = new AbortController();
  let reports = 0;
  return node.tryJoin(primary, {
    signal: controller.signal,
    onProgress: ({ phase }) => phase === 'rewinding' && ++reports === 2 && controller.abort(),
  });
};

async function markInterrupted(node: Node, primary: Node): Promise<void> {
  const systemIdentifier = await primary.sql('SELECT system_identifier FROM pg_control_system()');
  await writeMarker(node.options, { step: 'rewind', systemIdentifier });
}

describe.each(versions)("the administrator's files on PostgreSQL %i", (version) => {
  needs(otherUsers);
  needs(openssl);

  it.each(Object.entries(clutter))('a rewind and a copy keep %s on both nodes', async (_, create) => {
    const [first, second] = await createPair(version);
    const paths = create(first);
    create(second);
    const both = (): unknown => [snapshot(first, paths), snapshot(second, paths)];
    const before = both();
    await diverge(first, second);
    manage(second);
    expect(await first.join(second)).toBe('rewind');
    expect(await findings(second)).not.toContainEqual(expect.objectContaining({ level: 'warning' }));
    expect(both()).toEqual(before);
    await first.crash();
    await markInterrupted(first, second);
    expect(await first.join(second)).toBe('copy');
    await soon(() => expect(both()).toEqual(before));
  });

  it('a rewind keeps the log of the crash, and a private folder of root', async () => {
    const [first, second] = await createPair(version, { isSelfContained: true });
    for (const { installation } of [first, second])
      fs.appendFileSync(installation.config, "logging_collector = on\nlog_filename = 'server.log'\n");
    await first.shutDown().then(() => first.becomePrimary());
    await second.join(first);
    await first.sql("DO $$ BEGIN RAISE LOG 'the cause'; END $$");
    const log = (): string => fs.readFileSync(at(first, 'log/server.log'), 'utf8');
    await soon(() => expect(log()).toContain('the cause'));
    await diverge(first, second);
    expect(await first.join(second)).toBe('rewind');
    expect(log()).toContain('the cause');
    const before = snapshot(second, [plant(second, 'private/key', 0o600, 0o700)]);
    await diverge(second, first);
    expect(await second.join(first)).toBe('rewind');
    expect(snapshot(second, ['private/key'])).toEqual(before);
  });

  it("a first copy starts with the primary's key and linked certificate", async () => {
    const primary = await createPrimary(version);
    enableTls(primary);
    plant(primary, 'frozen/file', 0o444, 0o555);
    fs.mkdirSync(at(primary, 'lost+found'), 0o700);
    manage(primary);
    const replica = await Node.create(version);
    fs.appendFileSync(replica.installation.config, 'ssl = on\n');
    plant(replica, '.keep');
    expect(await replica.join(primary)).toBe('copy');
    expect(await replica.sql('SHOW ssl')).toBe('on');
  });

  it('a linked archive on the primary does not fill the disk, and a dated folder in pg_wal stays', async () => {
    const [first, second] = await createPair(version, { diskMb: 300 });
    const saved = plant(first, 'pg_wal/20261231/segment');
    fs.truncateSync(at(second, plant(second, '../archive/large', 0o644, 0o755)), 2 ** 30);
    link(second, 'archive', at(second, '../archive'));
    await diverge(first, second);
    manage(second);
    expect(await first.join(second)).toBe('copy');
    expect(fs.existsSync(at(first, saved))).toBe(true);
  });

  it('the files survive when both nodes crash during the rewind', async () => {
    const [first, second] = await createPair(version);
    const paths = ['backup', 'global/backup'];
    for (const node of [first, second]) for (const path of paths) plant(node, path);
    const both = (): unknown => [snapshot(first, paths), snapshot(second, paths)];
    const before = both();
    await diverge(first, second);
    const stopManager = manage(second);
    await interruptRewind(first, second);
    await stopManager();
    await second.crash();
    await second.becomePrimary();
    manage(second);
    await first.join(second);
    await soon(() => expect(both()).toEqual(before));
  });

  it('a folder that the primary cannot list is a finding, and leads to a copy', async () => {
    const [first, second] = await createPair(version);
    const before = snapshot(second, [plant(second, 'lost+found/#12', 0o600, 0o700)]);
    expect(await findings(second)).toEqual([
      { level: 'warning', text: expect.stringMatching(/full copy.*cannot read .*lost\+found\. Move it/) },
    ]);
    await diverge(first, second);
    manage(second);
    expect(await first.join(second)).toBe('copy');
    expect(first.kept('diverged-wal')).toHaveLength(1);
    await soon(() => expect(snapshot(second, ['lost+found/#12'])).toEqual(before));
  });

  it.each([
    ['cannot set it aside', true],
    ['does not answer', false],
  ])("a file is named before any change if the primary's manager %s", async (_, isManaged) => {
    const [first, second] = await createPair(version);
    fs.appendFileSync(second.installation.config, `include '${at(second, plant(second, 'conf/own.conf', 0o644))}'\n`);
    plant(second, 'conf/own.bak');
    expect(await findings(second)).toMatchObject([{ text: expect.stringMatching(/unable to rejoin.*own\.bak/) }]);
    await diverge(first, second);
    if (isManaged) manage(second);
    const refused = await first.tryJoin(second, {
      onProgress: (progress) => expect(progress).not.toHaveProperty('percent'),
    });
    expect(refused).toMatchObject({ problem: { message: expect.stringMatching(/own\.bak.*Move it/) } });
    fs.rmSync(at(second, 'conf/own.bak'));
    expect(await first.join(second)).toBe('rewind');
  });

  it('a link into a closed folder, and a file of the database that belongs to root, are findings', async () => {
    const node = await createPrimary(version);
    expect(await findings(node)).toEqual([]);
    link(node, 'closed', plant(node, '../closed/file', 0o644, 0o700));
    expect(await findings(node)).toMatchObject([{ text: expect.stringMatching(/full copy.*data\/closed/) }]);
    fs.rmSync(at(node, 'closed'));
    plant(node, 'pg_wal/00000001.history', 0o644);
    expect(await findings(node)).toMatchObject([{ text: expect.stringMatching(/cannot change .*1\.history/) }]);
  });

  it('the configuration that release 1.1.0 saved before an interrupted rewind is restored', async () => {
    const [first, second] = await createPair(version, { isSelfContained: true, diskMb: 200 });
    await diverge(first, second);
    const { config, workDirectory } = first.installation;
    execFileSync('cp', ['-a', config, ownDirectory(join(workDirectory, 'configuration'))]);
    fs.writeFileSync(config, 'port = 1\n');
    await markInterrupted(first, second);
    expect(await first.join(second)).toBe('copy');
    expect(await first.sql('SHOW port')).toBe(String(first.port));
  });
});
