/** The replica authenticates the primary, and its role works only from the nodes. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, chownSync, linkSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { encryptionSteps } from '../../../src/admin/procedures/postgresql/node/encryption.ts';
import { setUpNote } from '../../../src/postgresql/access/role-rules.ts';
import { accessCheck } from '../../../src/postgresql/findings/access.ts';
import { runProgram } from '../../../src/postgresql/server/programs.ts';
import { accessRules } from '../../../src/postgresql/server/replication-role.ts';
import { otherUsers } from '../../support/abilities.ts';
import { needs } from '../../support/needs.ts';
import { soon } from '../../support/soon.ts';
import { createPrimary, Node, never, ownDirectory, password, patienceMs, versions } from './servers.ts';

const hbaOf = (node: Node): string => join(node.home, 'pg_hba.conf');
const ofRelease110 = (address: string): string[] =>
  [...accessRules('replicator', [address]), 'host all all 0.0.0.0/0 scram-sha-256'].map((rule) => rule + setUpNote);
const ofClients = /^note: The rule for clients [^\n]*$/;

function configure(node: Node, rules: readonly string[], hasTls = false): void {
  const { config, user } = node.installation;
  writeFileSync(hbaOf(node), `${['local all all peer', ...rules].join('\n')}\n`);
  chownSync(hbaOf(node), user.uid, user.gid);
  if (!hasTls) return;
  const files = ['-keyout', 'key.pem', '-out', 'cert.pem'];
  execFileSync('openssl', ['req', '-x509', '-nodes', '-subj', '/CN=replicator', '-newkey', 'rsa:2048', ...files], {
    cwd: node.home,
    uid: user.uid,
    stdio: 'ignore',
  });
  appendFileSync(config, `ssl = on\nssl_cert_file = '${node.home}/cert.pem'\nssl_key_file = '${node.home}/key.pem'\n`);
}

function libpqFolder({ installation, home }: Node): string {
  Object.assign(installation.user, { home });
  return ownDirectory(join(home, '.postgresql'));
}

async function restart(primary: Node): Promise<void> {
  await primary.shutDown();
  await primary.becomePrimary();
}

async function pairWith(version: number, rules: readonly string[], hasTls = false): Promise<[Node, Node]> {
  const pair: [Node, Node] = [await createPrimary(version), await Node.create(version)];
  for (const node of pair) configure(node, rules, hasTls);
  await restart(pair[0]);
  return pair;
}

async function findings(server: Node, host = '127.0.0.1', isManaged = true): Promise<string> {
  const seen = await server.observe(patienceMs);
  const found = await accessCheck.run({ server, seen, upstream: { hosts: [host] }, isManaged, signal: never });
  return found.map(({ level, text }) => `${level}: ${text}`).join('\n');
}

async function listen(serve: (socket: Socket) => void): Promise<number> {
  const server = createServer((socket) => serve(socket.on('error', () => {})));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  onTestFinished(() => void server.close());
  return (server.address() as AddressInfo).port;
}

/** Returns psql's error. libpq cannot choose its own address, so a relay does. */
async function logIn(node: Node, localAddress: string, sslmode: string, user = 'replicator'): Promise<string> {
  const port = await listen((socket) =>
    socket
      .pipe(connect({ host: '127.0.0.1', port: node.port, localAddress }).on('error', () => socket.end()))
      .pipe(socket),
  );
  const url = `postgres://${user}:${encodeURIComponent(password)}@127.0.0.1:${port}/postgres?sslmode=${sslmode}`;
  return (await runProgram(node.installation, 'psql', ['-Xw', url, '-c', 'SELECT'])).stderr;
}

describe.each(versions)('PostgreSQL %i', { timeout: 300_000 }, (version) => {
  needs(otherUsers);

  it.each([
    ['a plain password', '520000000800000003'],
    ['an MD5 hash', '520000000c0000000501020304'],
    ['nothing', '5200000008000000005a0000000549'],
  ])('sends nothing to a listener that asks for %s', async (_, request) => {
    const replica = await Node.create(version);
    configure(replica, ofRelease110('127.0.0.1'), version <= 15);
    const received: string[] = [];
    const port = await listen((socket) =>
      socket.on('data', (bytes: Buffer) => {
        if (bytes[0] === 0) return void socket.write(bytes.length === 8 ? 'N' : Buffer.from(request, 'hex'));
        received.push(bytes.toString());
        socket.destroy();
      }),
    );
    const outcome = await replica.tryJoin(replica, { upstream: { hosts: ['127.0.0.1'], port } });
    expect(received).toEqual([]);
    expect(outcome).toMatchObject({ problem: { message: expect.stringContaining('no other program') } });
  });

  it('confines the role of release 1.1.0 to the nodes and to TLS, and follows a new address', async () => {
    const [primary, replica] = await pairWith(version, ofRelease110('127.0.0.1'), true);
    expect(await findings(primary, '127.0.0.1', false)).toContain('can cross the network unencrypted');
    expect(await logIn(primary, '127.0.0.9', 'disable')).toBe('');
    expect(await findings(primary)).toMatch(ofClients);
    await soon(async () => expect(await logIn(primary, '127.0.0.9', 'require')).toContain('rejects'));
    expect(await logIn(primary, '127.0.0.1', 'disable')).toContain('rejects');
    await replica.join(primary);
    await findings(replica);
    await replica.shutDown();
    await replica.join(primary);
    expect(await replica.sql('SHOW primary_conninfo')).toContain('channel_binding=require');
    await findings(primary, '127.0.0.9');
    await soon(async () => expect(await logIn(primary, '127.0.0.9', 'require')).toBe(''));
    await primary.shutDown();
    await replica.becomePrimary();
    await findings(replica);
    expect(await primary.join(replica)).toBe('follow');
  });

  it('does not require TLS that is configured, but that the server does not offer', async () => {
    const [primary, replica] = await pairWith(version, ofRelease110('127.0.0.1'));
    configure(primary, ofRelease110('127.0.0.1'), true);
    appendFileSync(primary.installation.config, "ssl_key_file = 'missing.pem'\n");
    await findings(primary);
    await soon(async () => expect(await logIn(primary, '127.0.0.9', 'disable')).toContain('rejects'));
    await replica.join(primary);
  });

  it('keeps replicating with a root.crt that is meant for another server', async () => {
    const [primary, replica] = await pairWith(version, ofRelease110('127.0.0.1'), true);
    for (const node of [primary, replica])
      linkSync(join(replica.home, 'cert.pem'), join(libpqFolder(node), 'root.crt'));
    expect((await findings(primary)).includes('libpq 16')).toBe(!primary.installation.hasRequireAuth);
    await replica.join(primary);
  });

  it("keeps replicating under the administrator's rules, and only reports them", async () => {
    const [primary, replica] = await pairWith(version, [], true);
    await primary.sql(`SET password_encryption = md5; ALTER ROLE replicator PASSWORD $$${password}$$`);
    for (const [from, to] of [
      ['cert.pem', 'postgresql.crt'],
      ['key.pem', 'postgresql.key'],
    ] as const)
      linkSync(join(replica.home, from), join(libpqFolder(replica), to));
    appendFileSync(primary.installation.config, `ssl_ca_file = '${replica.home}/cert.pem'\n`);
    // An earlier libpq ignores HOME, by which this test gives it the client's certificate.
    for (const method of ['md5', 'trust', 'password', ...(version >= 15 ? ['cert'] : [])]) {
      for (const node of [primary, replica]) configure(node, [`hostssl all,replication all 0.0.0.0/0 ${method}`]);
      await replica.shutDown();
      await restart(primary);
      const found = await findings(primary);
      expect(found).toMatch(/^note: Line 2 .* whole network/);
      expect(found.includes('Use scram-sha-256')).toBe(method !== 'cert');
      expect(readFileSync(hbaOf(primary), 'utf8')).not.toContain('reject');
      await replica.join(primary);
    }
  });

  describe('the upgrade of a pair without TLS', () => {
    const steps = encryptionSteps.on({ node: 'node1' } as never);
    const inputOf = ({ installation: { pgdata, config, bindir } }: Node) => ({
      hints: { pgdata, config, bindir, systemUser: 'nobody' },
      role: 'replicator',
    });

    it('encrypts the running stream, also with a root.crt for another server', async () => {
      const [primary, replica] = await pairWith(version, ofRelease110('127.0.0.1'));
      await replica.join(primary);
      expect(await findings(primary)).toContain('can cross the network unencrypted');
      expect(await steps.test(inputOf(primary))).toMatchObject({ problem: { code: 'postgresql-tls-failed' } });
      for (const node of [primary, replica]) await steps.encrypt(inputOf(node));
      linkSync(join(replica.home, 'pairbeat-tls.pem'), join(libpqFolder(replica), 'root.crt'));
      const streams = 'SELECT ssl FROM pg_stat_replication JOIN pg_stat_ssl USING (pid)';
      await soon(() => steps.test(inputOf(primary)).then(async () => expect(await primary.sql(streams)).not.toBe('f')));
      // A libpq that reads this root.crt reconnects only with the parameters of a rejoin.
      await replica.shutDown();
      await replica.join(primary);
      expect(await steps.test(inputOf(primary))).toMatchObject({ ok: true });
      expect(await logIn(primary, '127.0.0.1', 'disable')).toContain('rejects');
      expect(await findings(primary)).toMatch(ofClients);
    });

    it("keeps the administrator's certificate, and can restore the former files", async () => {
      const primary = await createPrimary(version);
      configure(primary, ofRelease110('127.0.0.1'), true);
      await primary.sql('ALTER SYSTEM SET ssl = off');
      const files = [
        primary.installation.config,
        hbaOf(primary),
        `${primary.installation.pgdata}/postgresql.auto.conf`,
      ];
      const read = (): string[] => files.map((file) => readFileSync(file, 'utf8'));
      const before = read();
      const former = await steps.encrypt(inputOf(primary));
      await soon(async () => expect(await primary.sql('SHOW ssl')).toBe('on'));
      expect(await primary.sql('SHOW ssl_cert_file')).toBe(join(primary.home, 'cert.pem'));
      await steps.restore({ ...inputOf(primary), texts: former.ok ? former.value : {} });
      expect(read()).toEqual(before);
    });

    it("names the clients that the new rule would refuse, and then refuses every superuser without the administrator's rule", async () => {
      const primary = await createPrimary(version);
      configure(primary, ['host all legacy 127.0.0.1/32 trust', ...ofRelease110('127.0.0.1')]);
      const roles = { app: '', safe: '', legacy: 'SUPERUSER', admin: 'SUPERUSER', '"o""dd, $1 é"': 'SUPERUSER' };
      for (const [name, right] of Object.entries(roles))
        await primary.sql(
          `SET password_encryption = 'scram-sha-256'; CREATE ROLE ${name} LOGIN ${right} PASSWORD $$${password}$$`,
        );
      await steps.encrypt(inputOf(primary));
      await soon(async () => expect(await logIn(primary, '127.0.0.1', 'require', 'app')).toBe(''));
      for (const [user, mode] of Object.entries({
        app: 'disable',
        safe: 'require',
        legacy: 'disable',
        admin: 'require',
      })) {
        const url = `postgres://${user}:${encodeURIComponent(password)}@127.0.0.1:${primary.port}/postgres?sslmode=${mode}`;
        void runProgram(primary.installation, 'psql', ['-Xw', url, '-c', 'SELECT pg_sleep(300)']);
      }
      const sleepers = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
      await soon(async () => expect(await primary.sql(`SELECT count(*) ${sleepers}`)).toBe('4'));
      const refusal = await steps.checkClients({ ...inputOf(primary), watchMs: 0 });
      expect(refusal.ok || String(refusal.problem.fields['clients']).split(', ').sort()).toEqual([
        'admin from 127.0.0.1 (a superuser)',
        'app from 127.0.0.1 (no TLS)',
      ]);
      await primary.sql(`SELECT pg_terminate_backend(pid) ${sleepers} AND usename IN ('app', 'admin')`);
      await soon(async () =>
        expect(await steps.checkClients({ ...inputOf(primary), watchMs: 0 })).toMatchObject({ ok: true }),
      );
      let isWatching = true;
      const watched = steps.checkClients({ ...inputOf(primary), watchMs: 5000 }).finally(() => (isWatching = false));
      const brief = `postgres://app:${encodeURIComponent(password)}@127.0.0.1:${primary.port}/postgres?sslmode=disable`;
      while (isWatching) await runProgram(primary.installation, 'psql', ['-Xw', brief, '-c', 'SELECT pg_sleep(0.2)']);
      expect(await watched).toMatchObject({ problem: { fields: { clients: 'app from 127.0.0.1 (no TLS)' } } });
      await steps.restrictClients(inputOf(primary));
      expect(await findings(primary)).toBe('');
      for (const user of ['admin', encodeURIComponent('o"dd, $1 é')])
        await soon(async () => expect(await logIn(primary, '127.0.0.1', 'require', user)).toContain('rejects'));
      expect(await logIn(primary, '127.0.0.1', 'disable', 'app')).toContain('no pg_hba.conf entry');
      expect(await logIn(primary, '127.0.0.1', 'require', 'app')).toBe('');
      expect(await logIn(primary, '127.0.0.1', 'disable', 'legacy')).toBe('');
    });
  });

  it("names the command for rules in a file of root's", async () => {
    const primary = await createPrimary(version);
    configure(primary, ofRelease110('127.0.0.1'));
    chownSync(hbaOf(primary), 0, 0);
    expect(await findings(primary)).toContain(`chown -h nobody ${hbaOf(primary)}`);
  });
});
