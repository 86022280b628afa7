/** Tests that each way of failing to reach etcd has its own problem, and that corrected credentials need no restart. */
import { once } from 'node:events';
import { copyFileSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createHttpsServer } from 'node:https';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { WitnessConfiguration } from '../../../../../src/core/config/runtime/witness.ts';
import { connectionProblem } from '../../../../../src/io/witness/connection-problem.ts';
import { inspectEtcd } from '../../../../../src/io/witness/etcd/administration.ts';
import { openEtcd } from '../../../../../src/io/witness/etcd/etcd-witness.ts';
import { describeLine } from '../../../../../src/messages/catalogue.ts';
import { needs } from '../../../../support/needs.ts';
import { soon } from '../../../../support/soon.ts';
import { type CertificateFiles, createAuthority } from './certificates.ts';
import { base64, type EtcdServer, etcdPrograms, startEtcd } from './etcd-server.ts';

const longMs = 60_000;
const identity = { self: 'alpha', peer: 'beta' };

/** Returns the code and the text of the problem, or "works". */
async function diagnose(configuration: WitnessConfiguration, timeoutMs = longMs): Promise<string> {
  const result = await inspectEtcd(configuration, identity, timeoutMs);
  return result.ok ? 'works' : `${result.problem.code}: ${describeLine(result.problem)}`;
}

async function listen(server: Server): Promise<string> {
  // A client that leaves the server's greeting unread resets the connection.
  server.on('connection', (socket) => socket.on('error', () => undefined));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

it('recognizes a failed name lookup', () => {
  for (const code of ['ENOTFOUND', 'EAI_AGAIN'])
    expect(connectionProblem(Object.assign(new Error(), { code }), 'witness').code).toBe('witness-unknown-host');
});

describe('etcd with TLS and authentication', () => {
  needs(...etcdPrograms);
  let etcd: EtcdServer;
  beforeAll(async () => {
    etcd = await startEtcd({ isSecure: true });
  });
  afterAll(() => etcd.close());

  const at = (address: string): WitnessConfiguration => ({ ...etcd.configurationFor('web'), addresses: [address] });
  const install = (folder: string, { cert, key }: CertificateFiles): void => {
    copyFileSync(cert, join(folder, 'cert.pem'));
    copyFileSync(key, join(folder, 'key.pem'));
  };
  const write = (name: string, content: string) => (folder: string) => writeFileSync(join(folder, name), content);
  const remove =
    (...names: string[]) =>
    (folder: string) => {
      for (const name of names) rmSync(join(folder, name));
    };

  const faults: readonly (readonly [string, (folder: string) => void, RegExp])[] = [
    ['a wrong password', write('user', 'pair:wrong secret'), /^witness-wrong-password/],
    ['no user', remove('user'), /^witness-login-needed/],
    ['a user without permission', write('user', 'stranger:stranger secret'), /^witness-no-permission/],
    ['a password without a name', write('user', 'pair secret'), /^witness-credentials-invalid.*NAME:PASSWORD/],
    ['no authority', remove('ca.pem'), /^witness-certificate-untrusted/],
    ['a damaged authority', write('ca.pem', 'secret'), /^witness-credentials-invalid.*ca.pem.*PEM/],
    ['no client certificate', remove('cert.pem', 'key.pem'), /^witness-certificate-rejected/],
    ['no key', remove('key.pem'), /^witness-credentials-invalid.*key.pem.*missing/],
    [
      'the key of another certificate',
      (folder) => copyFileSync(etcd.authority.issue('/O=other').key, join(folder, 'key.pem')),
      /^witness-credentials-invalid.*key.pem/,
    ],
    [
      'a client certificate of another authority',
      (folder) => install(folder, createAuthority(etcd.directory).issue('/O=pairbeat')),
      /^witness-certificate-rejected/,
    ],
    [
      'an expired client certificate',
      (folder) => install(folder, etcd.authority.issue('/O=pairbeat', { days: -1 })),
      /^witness-credentials-invalid.*cert.pem.*expired/,
    ],
    [
      'a client certificate with a common name',
      (folder) => install(folder, etcd.authority.issue('/CN=pair')),
      /^witness-common-name/,
    ],
  ];

  it.each(faults)('reports %s, and works as soon as the files are corrected', async (_title, damage, expected) => {
    const configuration = etcd.configurationFor('web');
    damage(configuration.credentialsDirectory);
    const diagnosis = await diagnose(configuration);
    expect(diagnosis).toMatch(expected);
    expect(diagnosis).not.toContain('secret');
    const witness = openEtcd(configuration, identity);
    onTestFinished(witness.close);
    expect((await witness.ask('create', longMs)).ok).toBe(false);
    const good = etcd.configurationFor('web').credentialsDirectory;
    for (const name of ['ca.pem', 'cert.pem', 'key.pem', 'user'])
      copyFileSync(join(good, name), join(configuration.credentialsDirectory, name));
    expect(await witness.ask('create', longMs)).toEqual({
      ok: true,
      holder: 'nobody',
      source: expect.objectContaining({ id: expect.any(String) }),
    });
  });

  it('accepts a user file that was saved on Windows', async () => {
    const configuration = etcd.configurationFor('web');
    write('user', '\uFEFFpair:pair secret\r\n\r\n')(configuration.credentialsDirectory);
    expect(await diagnose(configuration)).toBe('works');
  });

  it('finds out that a user may only read', async () => {
    await etcd.call('auth/user/add', { name: 'reader', password: 'a:b' });
    await etcd.call('auth/role/add', { name: 'reader' });
    await etcd.call('auth/role/grant', { name: 'reader', perm: { permType: 'READ', key: base64('/pairbeat/web') } });
    await etcd.call('auth/user/grant', { user: 'reader', role: 'reader' });
    const configuration = etcd.configurationFor('web');
    write('user', 'reader:a:b')(configuration.credentialsDirectory);
    expect(await diagnose(configuration)).toMatch(/^witness-no-permission/);
    // A poll must notice that too, or the pair would count on a vote that it cannot claim.
    const reader = openEtcd(configuration, { self: 'alpha', peer: 'beta' });
    const answers = [await reader.ask('check', longMs), await reader.ask('check', longMs)];
    reader.close();
    expect(answers).toMatchObject(Array(2).fill({ problem: { code: 'witness-no-permission' } }));
  });

  it('reports a server certificate that has expired, or that is for another host', async () => {
    const serve = async ({ cert, key }: CertificateFiles): Promise<WitnessConfiguration> =>
      at(`https://${await listen(createHttpsServer({ cert: readFileSync(cert), key: readFileSync(key) }))}`);
    const expired = etcd.authority.issue('/O=etcd', { ip: '127.0.0.1', days: -1 });
    expect(await diagnose(await serve(expired))).toMatch(/^witness-certificate-expired/);
    const misnamed = etcd.authority.issue('/O=etcd', { ip: '127.0.0.2' });
    expect(await diagnose(await serve(misnamed))).toMatch(/^witness-certificate-untrusted.*127.0.0.2/);
  });

  it.each([
    ['a web page', 'http', () => createHttpServer((_, response) => response.end('<html>')), /HTTP status 200/],
    ['other JSON', 'http', () => createHttpServer((_, response) => response.end('{}')), /HTTP status 200/],
    ['too much', 'http', () => createHttpServer((_, response) => response.write(Buffer.alloc(1 << 20))), /too large/],
    ['another protocol', 'http', () => createServer((socket) => socket.resume().end('SSH-2.0\r\n')), /speak HTTP/],
    ['no TLS', 'https', () => createServer((socket) => socket.resume().end('HTTP/1.1 400 Bad\r\n')), /speak TLS/],
  ])('reports a server that answers with %s', async (_title, scheme, create, reason) => {
    const diagnosis = await diagnose(at(`${scheme}://${await listen(create())}`));
    expect(diagnosis).toMatch(/^witness-not-etcd/);
    expect(diagnosis).toMatch(reason);
  });

  it('reports http in the address of a server that expects https', async () => {
    expect(await diagnose(at(etcd.members[0]?.address.replace('https', 'http') ?? ''))).toMatch(/https|TLS/);
  });

  it('reports a frozen server and a stopped one', async () => {
    await etcd.freeze();
    expect(await diagnose(etcd.configurationFor('web'), 100)).toMatch(/^witness-timeout/);
    await etcd.stop();
    expect(await diagnose(etcd.configurationFor('web'))).toMatch(/^witness-refused/);
    await etcd.start();
  });

  it('follows a revoked token, a new password, and authentication that is turned off or on', async () => {
    const configuration = etcd.configurationFor('renewal');
    const witness = openEtcd(configuration, identity);
    onTestFinished(witness.close);
    await soon(async () => expect((await witness.ask('create', longMs)).ok).toBe(true));
    // Setting a password revokes the user's tokens, even if it stays the same.
    await etcd.call('auth/user/changepw', { name: 'pair', password: 'pair secret' });
    expect(await witness.ask('claim', longMs)).toEqual({
      ok: true,
      holder: 'self',
      source: expect.objectContaining({ id: expect.any(String) }),
    });
    await etcd.call('auth/user/changepw', { name: 'pair', password: 'new secret' });
    write('user', 'pair:new secret')(configuration.credentialsDirectory);
    expect(await witness.ask('claim', longMs)).toEqual({
      ok: true,
      holder: 'self',
      source: expect.objectContaining({ id: expect.any(String) }),
    });
    for (const change of ['auth/disable', 'auth/enable']) {
      await etcd.call(change, {});
      expect(await witness.ask('claim', longMs)).toEqual({
        ok: true,
        holder: 'self',
        source: expect.objectContaining({ id: expect.any(String) }),
      });
    }
  });
});
