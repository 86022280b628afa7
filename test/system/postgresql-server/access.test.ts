/** The replica authenticates the primary, and its role works only from the nodes. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, chownSync, linkSync, readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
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
async function logIn(node: Node, localAddress: string, sslmode: string): Promise<string> {
  const port = await listen((socket) =>
    socket
      .pipe(connect({ host: '127.0.0.1', port: node.port, localAddress }).on('error', () => socket.end()))
      .pipe(socket),
  );
  const url = `postgres://replicator:${encodeURIComponent(password)}@127.0.0.1:${port}/postgres?sslmode=${sslmode}`;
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
    expect(await findings(primary, '127.0.0.1', false)).toBe('');
    expect(await logIn(primary, '127.0.0.9', 'disable')).toBe('');
    expect(await findings(primary)).toBe('');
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

  it("names the command for rules in a file of root's", async () => {
    const primary = await createPrimary(version);
    configure(primary, ofRelease110('127.0.0.1'));
    chownSync(hbaOf(primary), 0, 0);
    expect(await findings(primary)).toContain(`chown -h nobody ${hbaOf(primary)}`);
  });
});
